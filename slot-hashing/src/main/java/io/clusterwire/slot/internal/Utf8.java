package io.clusterwire.slot.internal;

/** Encodes text as UTF-8 without allocating. An unpaired surrogate becomes a question mark, as in {@code String.getBytes}. */
public final class Utf8 {
    private Utf8() {}

    /** Returns the code point at {@code index}, of a text that ends at {@code end}. */
    public static int codePoint(CharSequence text, int index, int end) {
        char first = text.charAt(index);
        if (!Character.isSurrogate(first)) {
            return first;
        }
        boolean pair = index + 1 < end && Character.isSurrogatePair(first, text.charAt(index + 1));
        return pair ? Character.toCodePoint(first, text.charAt(index + 1)) : '?';
    }

    /**
     * Returns where the other half of the surrogate at {@code index} belongs. If that is outside the text from
     * {@code start} to {@code end}, it returns {@code index}: no surrogate forms a pair with itself.
     */
    public static int partnerIndex(char surrogate, int index, int start, int end) {
        return Character.isHighSurrogate(surrogate) ? Math.min(index + 1, end - 1) : Math.max(index - 1, start);
    }

    /** Returns the number of bytes of a code point. */
    public static int width(int point) {
        return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
    }

    /** Returns the bytes of a code point, the last one in the lowest bits. */
    public static long bytes(int point) {
        int low = (point >> 6 & 0x3f) << 8 | (point & 0x3f);
        return switch (width(point)) {
            case 1 -> point;
            case 2 -> 0xc080L | low;
            case 3 -> 0xe0_8080L | point >> 12 << 16 | low;
            default -> 0xf080_8080L | point >> 18 << 24 | (point >> 12 & 0x3f) << 16 | low;
        };
    }

    /** Returns the number of bytes of a text. */
    public static long length(CharSequence text) {
        long length = 0;
        for (int i = 0, end = text.length(); i < end; ) {
            int point = codePoint(text, i, end);
            i += Character.charCount(point);
            length += width(point);
        }
        return length;
    }

    /** Writes a text into an array that has space for its {@link #length}. */
    public static void write(CharSequence text, byte[] target, int start) {
        for (int i = 0, at = start, end = text.length(); i < end; ) {
            int point = codePoint(text, i, end);
            i += Character.charCount(point);
            long bytes = bytes(point);
            for (int shift = (width(point) - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                target[at++] = (byte) (bytes >>> shift);
            }
        }
    }

    /** Returns whether a part of an array contains exactly the bytes of a text. */
    public static boolean matches(CharSequence text, byte[] array, int start, int length) {
        int at = start;
        for (int i = 0, end = text.length(); i < end; ) {
            int point = codePoint(text, i, end);
            i += Character.charCount(point);
            long bytes = bytes(point);
            for (int shift = (width(point) - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                if (at == start + length || array[at++] != (byte) (bytes >>> shift)) {
                    return false;
                }
            }
        }
        return at == start + length;
    }
}

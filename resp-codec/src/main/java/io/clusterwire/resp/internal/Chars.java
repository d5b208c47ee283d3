package io.clusterwire.resp.internal;

/**
 * Reads text without a virtual call if it is a {@code String}. A call through {@code CharSequence} becomes virtual for
 * strings too, once it has met three classes (CompareTextKeys).
 */
public final class Chars {
    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    /** In each of four characters, the bits that ASCII lacks. */
    private static final long BEYOND_ASCII = 0xff80_ff80_ff80_ff80L;

    private Chars() {}

    public static int length(CharSequence text) {
        return text instanceof String string ? string.length() : text.length();
    }

    public static char at(CharSequence text, int index) {
        return text instanceof String string ? string.charAt(index) : text.charAt(index);
    }

    /**
     * Copies a text as bytes if each character is ASCII and at least {@code least}. Otherwise it returns false, and
     * may have copied a part.
     *
     * @param count the length of the text
     */
    static boolean copyAscii(CharSequence text, int count, int least, byte[] out, int at) {
        if (count >= Long.BYTES && text instanceof String string) {
            return copyWords(string, count, least, out, at);
        }
        int all = 0;
        for (int i = 0; i < count; i++) {
            char c = at(text, i);
            all |= c | (c - least);
            out[at + i] = (byte) c;
        }
        return (all & ~0x7f) == 0;
    }

    /**
     * Copies eight characters at once; the last word can overlap the one before. A loop over single characters becomes
     * much slower once any code in the JVM has called {@code charAt} beyond Latin-1 (WriteTrafficBenchmark, kind get).
     */
    private static boolean copyWords(String text, int count, int least, byte[] out, int at) {
        int last = count - Long.BYTES;
        long faults = 0;
        for (int next = 0; next < count; next += Long.BYTES) {
            int i = Math.min(next, last);
            long even = everyOther(text, i);
            long odd = everyOther(text, i + 1);
            long word = even | odd << Byte.SIZE;
            faults |= ((even | odd) & BEYOND_ASCII) | ((word - least * ONES) & HIGH_BITS);
            Words.set(out, at + i, word);
        }
        return faults == 0;
    }

    /** {@return every other character, four in all, the first one in the lowest bits} */
    private static long everyOther(String text, int index) {
        return text.charAt(index)
                | (long) text.charAt(index + 2) << 16
                | (long) text.charAt(index + 4) << 32
                | (long) text.charAt(index + 6) << 48;
    }
}

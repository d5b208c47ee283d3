package io.clusterwire.slot;

import io.clusterwire.slot.internal.Utf8;

/**
 * Hashes text as UTF-8 without allocating its bytes. A {@code String} goes to {@link StringBytes}. For other classes,
 * {@code charAt} may be a virtual call, so one pass hashes the key and searches for the opening brace.
 *
 * <p>Braces are searched in characters: no byte of a longer UTF-8 sequence equals a brace.
 */
final class TextBytes {
    private TextBytes() {}

    /** Returns the index of the first {@code brace} from {@code start} on, or -1. */
    static int indexOf(CharSequence text, char brace, int start) {
        if (text instanceof String string) {
            return StringBytes.indexOf(string, brace, start);
        }
        int end = text.length();
        for (int i = start; i < end; i++) {
            if (text.charAt(i) == brace) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the CRC of a text or of its hash tag, if it has one. */
    static int crcOfKey(CharSequence text) {
        return text instanceof String string ? StringBytes.crcOfKey(string) : crc(text, 0, text.length(), true);
    }

    /** Returns the CRC of a whole text. */
    static int crc(CharSequence text) {
        return text instanceof String string
                ? StringBytes.crc(string, 0, string.length())
                : crc(text, 0, text.length(), false);
    }

    private static int crc(CharSequence text, int start, int end, boolean tagged) {
        long folded = 0;
        for (int i = start; i < end; i++) {
            char next = text.charAt(i);
            if (next == '{' && tagged) {
                int close = indexOf(text, '}', i + 1);
                return close > i + 1 ? crc(text, i + 1, close, false) : crc(text, start, end, false);
            }
            folded = Character.isSurrogate(next)
                    ? Crc16.foldSurrogate(folded, next, text.charAt(Utf8.partnerIndex(next, i, start, end)))
                    : Crc16.foldChar(folded, next);
        }
        return Crc16.of(folded);
    }
}

package io.clusterwire.slot;

import io.clusterwire.slot.internal.Utf8;

/**
 * Hashes text as UTF-8 without encoding it. Eight ASCII characters are hashed as one word. If the text contains any
 * other character, it is hashed again from the start, a character at a time.
 *
 * <p>Braces are searched in characters: no byte of a longer UTF-8 sequence equals a brace.
 */
final class TextBytes {
    /** The bits that no ASCII character has, in two characters. */
    private static final int NOT_ASCII = 0xff80_ff80;

    /** From this length on, searching for a char is faster than searching for a string. */
    private static final int SHORT = 64;

    private TextBytes() {}

    /** Returns the index of the first {@code brace} from {@code start} on, or -1. */
    static int indexOf(CharSequence text, char brace, int start) {
        if (text instanceof String string) {
            // Most keys are searched to their end for an opening brace. HotSpot compares up to 15 last characters with
            // a char one by one, but with a constant string all at once. MixOfStringBenchmark shows the gain.
            return brace == '{' && string.length() < SHORT ? string.indexOf("{", start) : string.indexOf(brace, start);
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
        int end = text.length();
        if (end < 8) {
            long word = upToSeven(text, 0, end);
            if (word >= 0) {
                return Crc16.ofShortKey(word, end, true);
            }
        }
        int open = text.charAt(0) == '{' ? 0 : indexOf(text, '{', 0);
        int close = open < 0 ? -1 : indexOf(text, '}', open + 1);
        return close > open + 1 ? crc(text, open + 1, close) : crc(text, 0, end);
    }

    /** Returns the CRC of the characters from {@code start} to {@code end}. */
    static int crc(CharSequence text, int start, int end) {
        int length = end - start;
        if (length < 8) {
            long word = upToSeven(text, start, end);
            return word >= 0 ? Crc16.ofShortKey(word, length, false) : crcOfAnyText(text, start, end);
        }
        long first = word(text, start);
        if (length <= 16) {
            long last = word(text, end - 8); // can overlap with the first word, which loses that part
            long high = length == 8 ? 0 : first >>> ((16 - length) << 3);
            return (first | last) >= 0 ? Crc16.of(high, last) : crcOfAnyText(text, start, end);
        }
        int at = start + (length - 1 & 7) + 1;
        long seen = first;
        long folded = first >>> ((start - at) << 3);
        for (; at < end; at += 8) {
            long word = word(text, at);
            seen |= word;
            folded = Crc16.fold(folded, word);
        }
        return seen >= 0 ? Crc16.of(folded) : crcOfAnyText(text, start, end);
    }

    /** Returns eight characters as a big-endian word; a negative number if they are not all ASCII. */
    private static long word(CharSequence text, int at) {
        int a = text.charAt(at) << 16 | text.charAt(at + 2);
        int b = text.charAt(at + 1) << 16 | text.charAt(at + 3);
        int c = text.charAt(at + 4) << 16 | text.charAt(at + 6);
        int d = text.charAt(at + 5) << 16 | text.charAt(at + 7);
        return ((a | b | c | d) & NOT_ASCII) == 0 ? (long) (a << 8 | b) << 32 | (c << 8 | d) : -1;
    }

    /**
     * Returns at most seven characters as a little-endian word, with zeros after the last one; a negative number if
     * they are not all ASCII.
     */
    private static long upToSeven(CharSequence text, int start, int end) {
        int length = end - start;
        if (length >= 4) {
            int first = four(text, start);
            int last = four(text, end - 4);
            return (long) last << ((length - 4) << 3) | first;
        }
        int word = 0;
        int seen = 0;
        for (int i = end - 1; i >= start; i--) {
            char next = text.charAt(i);
            seen |= next;
            word = word << 8 | next;
        }
        return seen < 0x80 ? word : -1;
    }

    /** Returns four characters as a little-endian half of a word; a negative number if they are not all ASCII. */
    private static int four(CharSequence text, int at) {
        int evens = text.charAt(at) | text.charAt(at + 2) << 16;
        int odds = text.charAt(at + 1) | text.charAt(at + 3) << 16;
        return ((evens | odds) & NOT_ASCII) == 0 ? evens | odds << 8 : -1;
    }

    /** Returns what {@link #crc} does, for any characters. */
    private static int crcOfAnyText(CharSequence text, int start, int end) {
        int crc = 0;
        int i = start;
        while (i < end) {
            int point = Utf8.codePoint(text, i, end);
            i += Character.charCount(point);
            if (point < 0x80) {
                crc = Crc16.append(crc, point, 1);
            } else if (point < 0x800) {
                crc = Crc16.append(crc, Utf8.bytes(point), 2);
            } else if (point < 0x1_0000) {
                crc = Crc16.append(crc, Utf8.bytes(point), 3);
            } else {
                crc = Crc16.append(crc, Utf8.bytes(point), 4);
            }
        }
        return crc;
    }
}

package io.clusterwire.slot;

import io.clusterwire.slot.internal.Utf8;
import io.clusterwire.slot.internal.Words;

/**
 * Hashes a {@code String} as {@link TextBytes} describes. Eight ASCII characters are hashed as one word. From the first
 * word with any other character, the hash continues a character at a time.
 *
 * <p>Strings have their own code because {@code CharSequence.charAt} becomes a virtual call where it has met three
 * classes. HotSpot also stops inlining after several dozen calls of {@code String.charAt}, so {@link #word} has few
 * callers. CompareTextKeys measures both effects, and the fast paths.
 */
final class StringBytes {
    /** The bits that no ASCII character has, in two characters. */
    private static final int NOT_ASCII = 0xff80_ff80;

    /** From this length on, searching for a char is faster than searching for a string. */
    private static final int SHORT = 64;

    /** A tag that starts within so many last characters is hashed during the search for its end. */
    private static final int SHORT_TAG = 32;

    private StringBytes() {}

    /** Returns the index of the first {@code brace} from {@code start} on, or -1. */
    static int indexOf(String text, char brace, int start) {
        // Most keys are searched to their end for an opening brace. HotSpot compares up to 15 last characters with
        // a char one by one, but with a constant string all at once. MixOfStringBenchmark shows the gain.
        return brace == '{' && text.length() < SHORT ? text.indexOf("{", start) : text.indexOf(brace, start);
    }

    /** Returns the CRC of a text or of its hash tag, if it has one. */
    static int crcOfKey(String text) {
        int end = text.length();
        long word = end < 8 ? upToSeven(text, end) : -1;
        return word >= 0 ? Crc16.ofShortKey(word, end, true) : crcOfLongKey(text, end);
    }

    /** Continues {@link #crcOfKey} for eight characters or more, or fewer that are not all ASCII. */
    private static int crcOfLongKey(String text, int end) {
        boolean leadingBrace = text.charAt(0) == '{';
        if (end >= 8 && end <= 16 && !leadingBrace) {
            long first = word(text, 0);
            long last = word(text, end - 8); // can overlap with the first word, which loses that part
            if ((first | last) >= 0 && (Words.find(first, '{') | Words.find(last, '{')) == 0) {
                return Crc16.of(end == 8 ? 0 : first >>> ((16 - end) << 3), last);
            }
        }
        int open = leadingBrace ? 0 : indexOf(text, '{', 0);
        if (open >= 0 && end - open <= SHORT_TAG) {
            int crc = crcOfShortTag(text, open + 1, end);
            if (crc >= 0) {
                return crc;
            }
        }
        int close = open < 0 ? -1 : indexOf(text, '}', open + 1);
        boolean tagged = close > open + 1;
        return crc(text, tagged ? open + 1 : 0, tagged ? close : end);
    }

    /** Returns the CRC of a tag; -1 if it is empty, is not closed, or has a character above the closing brace. */
    private static int crcOfShortTag(String text, int start, int end) {
        long folded = 0;
        for (int i = start; i < end; i++) {
            char next = text.charAt(i);
            if (next >= '}') {
                return next == '}' && i > start ? Crc16.of(folded) : -1;
            }
            folded = Crc16.foldChar(folded, next);
        }
        return -1;
    }

    /** Returns the CRC of the characters from {@code start} to {@code end}. */
    static int crc(String text, int start, int end) {
        int at = start;
        long folded = 0;
        long first = end - start >= 8 ? word(text, start) : -1;
        if (first >= 0) {
            // The first word keeps 1 to 8 characters, so that whole words remain.
            at += (end - start - 1 & 7) + 1;
            folded = first >>> ((start - at) << 3);
            for (; at < end; at += 8) {
                long word = word(text, at);
                if (word < 0) {
                    break;
                }
                folded = Crc16.fold(folded, word);
            }
        }
        return Crc16.of(at == end ? folded : foldAnyText(folded, text, at, end));
    }

    /** Returns eight characters as a big-endian word; a negative number if they are not all ASCII. */
    private static long word(String text, int at) {
        int a = text.charAt(at) << 16 | text.charAt(at + 2);
        int b = text.charAt(at + 1) << 16 | text.charAt(at + 3);
        int c = text.charAt(at + 4) << 16 | text.charAt(at + 6);
        int d = text.charAt(at + 5) << 16 | text.charAt(at + 7);
        return ((a | b | c | d) & NOT_ASCII) == 0 ? (long) (a << 8 | b) << 32 | (c << 8 | d) : -1;
    }

    /**
     * Returns a text of at most seven characters as a little-endian word, with zeros after the last one; a negative
     * number if they are not all ASCII.
     */
    private static long upToSeven(String text, int length) {
        if (length >= 4) {
            int first = four(text, 0);
            int last = four(text, length - 4);
            return (long) last << ((length - 4) << 3) | first;
        }
        int word = 0;
        int seen = 0;
        for (int i = length - 1; i >= 0; i--) {
            char next = text.charAt(i);
            seen |= next;
            word = word << 8 | next;
        }
        return seen < 0x80 ? word : -1;
    }

    /** Returns four characters as a little-endian half of a word; a negative number if they are not all ASCII. */
    private static int four(String text, int at) {
        int evens = text.charAt(at) | text.charAt(at + 2) << 16;
        int odds = text.charAt(at + 1) | text.charAt(at + 3) << 16;
        return ((evens | odds) & NOT_ASCII) == 0 ? evens | odds << 8 : -1;
    }

    /** Appends any characters to the bytes that have been folded into a word. */
    private static long foldAnyText(long prefix, String text, int start, int end) {
        long folded = prefix;
        for (int i = start; i < end; i++) {
            char next = text.charAt(i);
            if (Character.isSurrogate(next)) {
                int partner = Utf8.partnerIndex(next, i, start, end);
                folded = Crc16.foldSurrogate(folded, next, text.charAt(partner));
            } else {
                folded = Crc16.foldChar(folded, next);
            }
        }
        return folded;
    }
}

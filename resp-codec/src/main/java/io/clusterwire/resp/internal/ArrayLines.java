package io.clusterwire.resp.internal;

/**
 * Finds and parses the lines of RESP in an array, eight bytes at a time. The methods may read bytes of the array after
 * the line, but their results do not depend on those bytes.
 */
public final class ArrayLines {
    /** The {@link #count} of a line that has none, such as a null. */
    public static final int NO_COUNT = -1;

    /** The {@link #integer} of a text that is none. It is also the value of the smallest integer. */
    public static final long NO_INTEGER = Long.MIN_VALUE;

    /** {@link #end} finds no line of more bytes, so that searching an incomplete line again costs little. */
    public static final int LONGEST = 1024;

    private static final int MAX_DIGITS = 19;
    private static final long AFTER_CR = 0x0e0e0e0e0e0e0e0eL;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private ArrayLines() {}

    /**
     * Finds the end of the line whose type byte is at {@code start}.
     *
     * @return the index after its CR LF; -1 if that is after {@code limit}, or the line has a tab or a similar byte
     */
    public static int end(byte[] bytes, int start, int limit) {
        long controls = controls(word(bytes, start + 1));
        int cr = controls == 0 ? firstControl(bytes, start, limit) : start + 1 + firstByte(controls);
        return cr < limit - 1 && Words.isCrLf(bytes, cr) ? cr + 2 : -1;
    }

    private static int firstControl(byte[] bytes, int start, int limit) {
        for (int at = start + 1 + Long.BYTES; at < limit && at - start <= LONGEST - Long.BYTES; at += Long.BYTES) {
            long controls = controls(word(bytes, at));
            if (controls != 0) {
                return at + firstByte(controls);
            }
        }
        return limit;
    }

    /** {@return 0, or a word whose lowest bit is in the first byte that is CR or less} */
    private static long controls(long word) {
        return (word - AFTER_CR) & ~word & HIGH_BITS;
    }

    /** {@return a word without the bytes after its first CR or similar byte} */
    public static long upToControl(long word) {
        long controls = controls(word);
        return word & (controls ^ (controls - 1));
    }

    /** {@return the bytes of the null that a word starts with, including its CR LF; 0 if there is none} */
    public static int nullLength(long word) {
        if ((byte) word == '$' || (byte) word == '*') {
            return (int) (word >>> Byte.SIZE) == ('-' | '1' << 8 | Words.CR_LF << 16) ? 5 : 0;
        }
        return (word & 0xff_ffff) == ('_' | Words.CR_LF << 8) ? 3 : 0;
    }

    private static int firstByte(long bits) {
        return Long.numberOfTrailingZeros(bits) >>> 3;
    }

    /** {@return the length or count in the line from {@code start} to {@code next}, or {@link #NO_COUNT}} */
    public static int count(byte[] bytes, int start, int next) {
        int digits = next - start - 3;
        long count = integer(bytes, start + 1, digits);
        boolean isPlain = bytes[start + 1] > '0' || digits == 1; // no sign and no leading zero
        return isPlain && count == (int) count ? (int) count : NO_COUNT;
    }

    /** {@return the signed 64-bit integer in a text of decimal digits with an optional sign, or {@link #NO_INTEGER}} */
    public static long integer(byte[] bytes, int from, int length) {
        long digits = Words.digits(word(bytes, from));
        return length > 0 && length <= Words.digitCount(digits)
                ? Words.number(digits, length)
                : anyInteger(bytes, from, from + length);
    }

    private static long anyInteger(byte[] bytes, int from, int end) {
        byte sign = from < end ? bytes[from] : 0;
        int at = sign == '-' || sign == '+' ? from + 1 : from;
        while (end - at > MAX_DIGITS && bytes[at] == '0') {
            at++;
        }
        if (at == end || end - at > MAX_DIGITS) {
            return NO_INTEGER;
        }
        long unsigned = 0;
        while (at < end) {
            long digits = Words.digits(word(bytes, at));
            int count = Math.min(Long.BYTES, end - at);
            if (Words.digitCount(digits) < count) {
                return NO_INTEGER;
            }
            unsigned = Words.append(unsigned, digits, count);
            at += count;
        }
        return unsigned < 0 ? NO_INTEGER : sign == '-' ? -unsigned : unsigned;
    }

    /** {@return eight bytes, the first in the lowest bits, with zeros for those after the end of the array} */
    public static long word(byte[] bytes, int at) {
        return at <= bytes.length - Long.BYTES ? Words.eight(bytes, at) : lastBytes(bytes, at);
    }

    private static long lastBytes(byte[] bytes, int at) {
        long word = 0;
        for (int i = bytes.length - 1; i >= at; i--) {
            word = word << Byte.SIZE | (bytes[i] & 0xff);
        }
        return word;
    }
}

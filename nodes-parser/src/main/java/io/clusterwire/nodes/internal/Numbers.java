package io.clusterwire.nodes.internal;

import io.clusterwire.slot.internal.Words;
import java.util.OptionalLong;

/** Decimal numbers as the servers print them: digits alone, no sign. */
public final class Numbers {
    private Numbers() {}

    /** The unsigned number of 64 bits that a text of digits is; empty for anything else. */
    public static OptionalLong unsigned(String text) {
        try {
            return text.matches("[0-9]+") ? OptionalLong.of(Long.parseUnsignedLong(text)) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty(); // Above 2^64 - 1.
        }
    }

    /** The number if it is 1 to 18 digits, else -1. */
    public static long shortLong(byte[] bytes, int from, int to) {
        int length = to - from;
        if (length <= 0 || length > 18) {
            return -1;
        }
        int head = (length - 1 & 7) + 1;
        long value = digits(Words.getPadded(bytes, from), head);
        value = length > 16 ? append(value, Words.get(bytes, to - 16)) : value;
        return length > 8 ? append(value, Words.get(bytes, to - 8)) : value;
    }

    private static long append(long value, long eightDigits) {
        long low = digits(eightDigits, Long.BYTES);
        return (value | low) < 0 ? -1 : value * 100_000_000 + low;
    }

    /** The number in the first 1 to 8 bytes of a word; -1 if they are not all digits. */
    private static long digits(long word, int count) {
        long digits = (word ^ 0x3030_3030_3030_3030L) << -(count * Byte.SIZE);
        if (Words.outside(digits, 0, 9) != 0) {
            return -1;
        }
        // Each multiplication joins neighbours: to numbers of two, four and eight digits.
        long pairs = (digits * (10 << 8 | 1)) >>> 8 & 0x00ff_00ff_00ff_00ffL;
        long fours = (pairs * (100 << 16 | 1)) >>> 16 & 0x0000_ffff_0000_ffffL;
        return (fours * (10_000L << 32 | 1)) >>> 32;
    }

    /**
     * The number of at most {@code max}, -1 if the bytes are not digits, or {@code max + 1} if it is larger.
     *
     * @param max below 2^27, so that the sum of a step cannot overflow
     */
    public static int limited(byte[] bytes, int from, int to, int max) {
        if (from == to) {
            return -1;
        }
        if (to - from <= Long.BYTES) {
            return (int) Math.min(digits(Words.getPadded(bytes, from), to - from), max + 1);
        }
        int value = 0;
        for (int i = from; i < to; i++) {
            int digit = bytes[i] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = Math.min(value * 10 + digit, max + 1);
        }
        return value;
    }
}

package io.clusterwire.slot.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads and searches bytes eight at a time. A word contains its first byte in the lowest eight bits: little-endian, as
 * {@code ByteBuf.getLongLE} reads it.
 *
 * <p>Source of the searches: "Determine if a word has a byte equal to n" and the neighbouring entries of Anderson's Bit
 * Twiddling Hacks.
 */
public final class Words {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final long HIGH = 0x8080_8080_8080_8080L;

    private Words() {}

    /**
     * Returns the eight bytes at {@code index}.
     *
     * @param array the array
     * @param index index of the first byte
     * @return the word
     */
    public static long get(byte[] array, int index) {
        return (long) LONG.get(array, index);
    }

    /**
     * Writes eight bytes at {@code index}.
     *
     * @param array the array
     * @param index index of the first byte
     * @param word the bytes
     */
    public static void set(byte[] array, int index, long word) {
        LONG.set(array, index, word);
    }

    /**
     * Marks a byte value in a word: {@code Long.numberOfTrailingZeros(marks) >>> 3} is the index of its first
     * occurrence.
     *
     * @param word the word
     * @param value the byte to search for, 0..127
     * @return the highest bit of the first byte that equals {@code value}, with unspecified bits above it; 0 if there
     * is none
     */
    public static long find(long word, int value) {
        // The subtraction borrows from the bytes after a match only.
        long zeros = word ^ value * ONES;
        long borrowed = zeros - ONES & HIGH;
        return borrowed == 0 ? 0 : borrowed & ~zeros;
    }

    /**
     * Returns the number of bits before the first occurrence of a byte value. Faster than {@link #find} if it usually
     * occurs.
     *
     * @param word the word
     * @param value the byte to search for, 0..127
     * @return a multiple of 8; 64 if there is none
     */
    public static int bitsBefore(long word, int value) {
        long zeros = word ^ value * ONES;
        return Long.numberOfTrailingZeros(zeros - ONES & ~zeros & HIGH) & -Byte.SIZE;
    }

    /**
     * Returns the index of the first occurrence of a byte value in a part of an array.
     *
     * @param array the array
     * @param from index of the first byte
     * @param to index after the last byte
     * @param value the byte to search for, 0..127
     * @return the index; {@code to} if there is none
     */
    public static int indexOf(byte[] array, int from, int to, int value) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long found = find(get(array, at), value);
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
        while (at < to && array[at] != value) {
            at++;
        }
        return at;
    }

    /**
     * Returns the eight bytes at {@code index}, with zeros for those after the end of the array.
     *
     * @param array the array
     * @param index index of the first byte
     * @return the word
     */
    public static long getPadded(byte[] array, int index) {
        return index <= array.length - Long.BYTES ? get(array, index) : tail(array, index);
    }

    private static long tail(byte[] array, int index) {
        long word = 0;
        for (int at = array.length - 1; at >= index; at--) {
            word = word << Byte.SIZE | (array[at] & 0xff);
        }
        return word;
    }

    /**
     * Marks all bytes of a word that are in a range.
     *
     * @param word the word
     * @param first the lowest value, 0..127
     * @param last the highest value, {@code first}..127
     * @return the highest bit of each such byte
     */
    public static long within(long word, int first, int last) {
        return inRange(word & ~HIGH, first, last) & ~word & HIGH;
    }

    /**
     * Marks all bytes of a word that {@link #within} does not mark.
     *
     * @param word the word
     * @param first the lowest value, 0..127
     * @param last the highest value, {@code first}..127
     * @return the highest bit of each such byte
     */
    public static long outside(long word, int first, int last) {
        return within(word, first, last) ^ HIGH;
    }

    /**
     * Returns whether 40 bytes are digits or lower-case letters, {@code 0-9a-z}: what servers accept as a node id.
     *
     * @param array the array
     * @param index index of the first byte
     * @return true if they are
     */
    public static boolean isNodeId(byte[] array, int index) {
        long marks = idMarks(get(array, index))
                & idMarks(get(array, index + 8))
                & idMarks(get(array, index + 16))
                & idMarks(get(array, index + 24))
                & idMarks(get(array, index + 32));
        return (marks & HIGH) == HIGH;
    }

    private static long idMarks(long word) {
        return inRange(word, '0', '9') | inRange(word, 'a', 'z');
    }

    /**
     * Sets the high bit of each byte in a range. The first byte above 127 is not marked; its carry or borrow makes the marks of
     * later bytes unspecified.
     */
    private static long inRange(long word, int first, int last) {
        return (word + atLeast(first)) & (atMost(last) - word);
    }

    private static long atMost(int bound) {
        return (0x80 + bound) * ONES;
    }

    private static long atLeast(int bound) {
        return (0x80 - bound) * ONES;
    }
}

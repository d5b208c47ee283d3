package io.clusterwire.resp.internal;

import io.netty.buffer.AbstractByteBuf;
import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Reads several bytes of a buffer as one number, the first byte in the lowest bits, and parses decimal digits in it. Buffers on the heap are read through
 * their array, because Netty 4.1 assembles such numbers byte by byte.
 */
public final class Words {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    public static final short CR_LF = 0x0a0d;

    private static final int BLOCK = 64;

    private static final long ZEROS = 0x3030303030303030L;
    private static final long SIXES = 0x0606060606060606L;
    private static final long HIGH_NIBBLES = 0xf0f0f0f0f0f0f0f0L;
    public static final short CR_LF_AS_DIGITS = CR_LF ^ 0x3030;

    private static final long[] POWERS = {1, 10, 100, 1000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000};

    private Words() {}

    /**
     * {@return the array of a buffer, or null} Readers ask once for each call, not for each word: with more than two classes of buffers in a JVM, each
     * method of a buffer is a virtual call.
     */
    public static byte @Nullable [] array(ByteBuf in) {
        return in.hasArray() ? in.array() : null;
    }

    /** {@return the reader index} Netty's subclasses of {@code AbstractByteBuf} share one method, which HotSpot inlines for all of them. */
    public static int readerIndex(ByteBuf in) {
        return in instanceof AbstractByteBuf common ? common.readerIndex() : in.readerIndex();
    }

    /** {@return the writer index} See {@link #readerIndex}. */
    public static int writerIndex(ByteBuf in) {
        return in instanceof AbstractByteBuf common ? common.writerIndex() : in.writerIndex();
    }

    /** {@return the offset of a buffer in its {@link #array}} */
    public static int offset(ByteBuf in, byte @Nullable [] array) {
        return array == null ? 0 : in.arrayOffset();
    }

    public static long eight(ByteBuf in, byte @Nullable [] array, int offset, int index) {
        return array == null ? in.getLongLE(index) : eight(array, offset + index);
    }

    public static long eight(byte[] in, int index) {
        return (long) LONG.get(in, index);
    }

    /** {@return the next eight bytes} If fewer are available, the other bits are unspecified. */
    public static long upToEight(ByteBuf in, byte @Nullable [] array, int offset, int index, int available) {
        if (array != null) {
            return Lines.word(array, offset + index);
        }
        return available >= Long.BYTES ? in.getLongLE(index) : fewBytes(in, index, available);
    }

    /** {@return 0 to 7 bytes of a buffer, the first in the lowest bits} */
    private static long fewBytes(ByteBuf in, int index, int count) {
        if (count >= Integer.BYTES) {
            int last = count - Integer.BYTES;
            return in.getUnsignedIntLE(index) | in.getUnsignedIntLE(index + last) << (last * Byte.SIZE);
        }
        long word = 0;
        for (int i = count - 1; i >= 0; i--) {
            word = word << Byte.SIZE | in.getUnsignedByte(index + i);
        }
        return word;
    }

    /**
     * {@return a count, rounded up to whole blocks} The JVM's bulk routines mispredict the branches for other counts.
     */
    public static int inBlocks(int count) {
        return (count + BLOCK - 1) & -BLOCK;
    }

    public static void set(byte[] out, int index, long eight) {
        LONG.set(out, index, eight);
    }

    /** {@return whether CR LF is at {@code index}} */
    public static boolean isCrLf(ByteBuf in, int index) {
        return in.hasArray() ? isCrLf(in.array(), in.arrayOffset() + index) : in.getShortLE(index) == CR_LF;
    }

    public static boolean isCrLf(ByteBuf in, byte @Nullable [] array, int offset, int index) {
        return array == null ? in.getShortLE(index) == CR_LF : isCrLf(array, offset + index);
    }

    /** {@return whether CR LF is {@code distance} bytes after an index, at which {@code word} was read} */
    public static boolean isCrLf(ByteBuf in, long word, int index, int distance) {
        return (distance < Long.BYTES - 1 ? (short) (word >>> (distance * Byte.SIZE)) : in.getShortLE(index + distance))
                == CR_LF;
    }

    public static boolean isCrLf(byte[] in, int index) {
        return in[index] == '\r' && in[index + 1] == '\n';
    }

    /**
     * Parses a line of a type byte, one to four digits without a leading zero, and CR LF.
     *
     * @return {@link #headerNumber} and {@link #headerLength} in one number; -1 for every other line
     */
    public static int header(long word) {
        int digits = (int) (word >>> Byte.SIZE) ^ (int) ZEROS;
        int bits = Integer.numberOfTrailingZeros(((digits + (int) SIXES) | digits) & (int) HIGH_NIBBLES) & -Byte.SIZE;
        int pairs = (((digits << -bits) * (1 + (10 << 8))) >>> 8) & 0x00ff00ff;
        int number = (pairs * (1 + (100 << 16))) >>> 16;
        boolean isValid =
                (short) (word >>> (Byte.SIZE + bits)) == CR_LF && bits > 0 && ((byte) digits != 0 || bits == Byte.SIZE);
        return isValid ? number << Byte.SIZE | (bits / Byte.SIZE + 3) : -1;
    }

    /** {@return the length or count in a {@link #header}} */
    public static int headerNumber(int header) {
        return header >> Byte.SIZE;
    }

    /** {@return the bytes of the line of a {@link #header}} */
    public static int headerLength(int header) {
        return header & 0xff;
    }

    /** {@return eight characters with the value of each digit in place of its character} */
    public static long digits(long characters) {
        return characters ^ ZEROS;
    }

    /** {@return the number of digits before the first other character, 0 to 8} */
    public static int digitCount(long digits) {
        // A carry from another character changes only the bytes after it.
        long others = ((digits + SIXES) | digits) & HIGH_NIBBLES;
        return Long.numberOfTrailingZeros(others) >>> 3;
    }

    /** {@return the number that the first {@code count} digits represent; unspecified for 0} */
    public static long number(long digits, int count) {
        long pairs = digits << (Long.SIZE - count * Byte.SIZE);
        pairs = ((pairs * (1 + (10 << 8))) >>> 8) & 0x00ff00ff00ff00ffL;
        pairs = ((pairs * (1 + (100 << 16))) >>> 16) & 0x0000ffff0000ffffL;
        return (pairs * (1 + (10_000L << 32))) >>> 32;
    }

    /** {@return a number with {@code count} more digits, 0 to 8} */
    public static long append(long number, long digits, int count) {
        return count == 0 ? number : number * POWERS[count] + number(digits, count);
    }
}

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
    private static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    public static final short CR_LF = 0x0a0d;

    private static final long ZEROS = 0x3030303030303030L;
    private static final long SIXES = 0x0606060606060606L;
    private static final long HIGH_NIBBLES = 0xf0f0f0f0f0f0f0f0L;
    public static final short CR_LF_AS_DIGITS = CR_LF ^ 0x3030;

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

    public static boolean isCrLf(byte[] in, int index) {
        return (short) SHORT.get(in, index) == CR_LF;
    }

    /** {@return the length or count of one or two digits in the header that a word starts with; -1 for every other line} */
    public static int smallCount(long word) {
        int first = (int) (word >>> 8 & 0xff) - '0';
        if ((short) (word >>> 16) == CR_LF) {
            return first >= 0 && first <= 9 ? first : -1;
        }
        int second = (int) (word >>> 16 & 0xff) - '0';
        boolean isValid = (short) (word >>> 24) == CR_LF && first >= 1 && first <= 9 && second >= 0 && second <= 9;
        return isValid ? first * 10 + second : -1;
    }

    /** {@return the bytes in a header that has a {@link #smallCount}} */
    public static int smallHeaderLength(long word) {
        return (short) (word >>> 16) == CR_LF ? 4 : 5;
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
        pairs = (pairs * 10 + (pairs >>> 8)) & 0x00ff00ff00ff00ffL;
        pairs = (pairs * 100 + (pairs >>> 16)) & 0x0000ffff0000ffffL;
        return (pairs * 10000 + (pairs >>> 32)) & 0xffffffffL;
    }
}

package io.clusterwire.resp.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledUnsafeHeapByteBuf;

/** Copies between buffers without allocating, unlike {@code writeBytes} of some direct and composite buffers. */
public final class BufferCopy {
    /** Without Unsafe, Netty allocates an NIO view for each copy from direct memory. */
    private static final boolean UNSAFE = Unpooled.buffer(1) instanceof UnpooledUnsafeHeapByteBuf;

    /** For more bytes, copying by words costs much more than that view. */
    private static final int MAX_BY_WORDS = 1024;

    private BufferCopy() {}

    /** Copies {@code count} bytes of {@code source}, a valid range, into an array. */
    static void get(ByteBuf source, int index, byte[] target, int at, int count) {
        if (UNSAFE || count > MAX_BY_WORDS || source.hasArray()) {
            source.getBytes(index, target, at, count);
            return;
        }
        int done = 0;
        for (; done <= count - Long.BYTES; done += Long.BYTES) {
            Words.set(target, at + done, source.getLongLE(index + done));
        }
        for (; done < count; done++) {
            target[at + done] = source.getByte(index + done);
        }
    }

    /** Appends {@code count} bytes of {@code source}, a valid range; {@code scratch} is overwritten. */
    public static void append(ByteBuf source, int index, int count, ByteBuf out, byte[] scratch) {
        if (source.hasArray()) {
            out.writeBytes(source.array(), source.arrayOffset() + index, count);
        } else if (UNSAFE
                ? out.hasArray() || (source.hasMemoryAddress() && out.hasMemoryAddress())
                : count > MAX_BY_WORDS && source.isDirect()) {
            out.writeBytes(source, index, count);
        } else {
            int end = index + count;
            for (int i = index; i < end; i += scratch.length) {
                int part = Math.min(scratch.length, end - i);
                get(source, i, scratch, 0, part);
                out.writeBytes(scratch, 0, part);
            }
        }
    }

    public static void checkReadable(ByteBuf source, int index, int count) {
        if ((index | count) < 0 || index > source.capacity() - count) {
            throw new IndexOutOfBoundsException("index " + index + ", length " + count
                    + " (expected: within a capacity of " + source.capacity() + ")");
        }
    }
}

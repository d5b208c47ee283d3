package io.clusterwire.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledUnsafeHeapByteBuf;

/**
 * Copies bytes out of buffers, avoiding the NIO view that Netty allocates for each copy from direct memory if it runs
 * without Unsafe. Only {@link #getViaInternalView} uses the internal NIO view of a source.
 */
final class BufferBytes {
    /** For more bytes, copying by words costs much more than a view. */
    private static final int MAX_BY_WORDS = 1024;

    /** The same for whole frames: enough for a PING in a cluster of 1000 nodes. */
    private static final int MAX_FRAME_BY_WORDS = 16 << 10;

    private static final boolean UNSAFE = Unpooled.buffer(1) instanceof UnpooledUnsafeHeapByteBuf;

    private BufferBytes() {}

    /** Copies from a buffer that other threads may read. */
    static void get(ByteBuf source, int index, byte[] target, int at, int count) {
        if (UNSAFE || count > MAX_BY_WORDS || source.hasArray()) {
            source.getBytes(index, target, at, count);
        } else {
            getByWords(source, index, target, at, count);
        }
    }

    /**
     * Uses the buffer's internal NIO view only if nothing else has retained the buffer, because a channel, or a thread
     * that writes a slice to a file, moves that view too. The reference count of a wrapper or a composite does not show
     * all owners of its memory.
     */
    static void getViaInternalView(ByteBuf source, int index, byte[] target, int count) {
        if (!UNSAFE && source.isDirect() && source.isContiguous() && source.unwrap() == null && source.refCnt() == 1) {
            source.internalNioBuffer(index, count).get(target, 0, count);
        } else if (UNSAFE || count > MAX_FRAME_BY_WORDS) {
            source.getBytes(index, target, 0, count);
        } else {
            getByWords(source, index, target, 0, count);
        }
    }

    /** Copies the readable bytes of {@code source} to an index of {@code target}. Moves no index. */
    static void set(ByteBuf target, int at, ByteBuf source) {
        int index = source.readerIndex();
        int count = source.readableBytes();
        if (count == 0) {
            return;
        }
        if (source.hasArray()) {
            target.setBytes(at, source.array(), source.arrayOffset() + index, count);
        } else if (count > MAX_BY_WORDS || (UNSAFE && source.hasMemoryAddress())) {
            target.setBytes(at, source, index, count);
        } else {
            int words = count & -Long.BYTES;
            for (int i = 0; i < words; i += Long.BYTES) {
                target.setLongLE(at + i, source.getLongLE(index + i));
            }
            for (int i = words; i < count; i++) {
                target.setByte(at + i, source.getByte(index + i));
            }
        }
    }

    private static void getByWords(ByteBuf source, int index, byte[] target, int at, int count) {
        int words = count & -Long.BYTES;
        for (int i = 0; i < words; i += Long.BYTES) {
            Bytes.setWord(target, at + i, source.getLongLE(index + i));
        }
        for (int i = words; i < count; i++) {
            target[at + i] = source.getByte(index + i);
        }
    }
}

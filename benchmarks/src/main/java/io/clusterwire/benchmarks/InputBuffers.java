package io.clusterwire.benchmarks;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;

/**
 * The input of a benchmark in a {@code heap} buffer, a {@code direct} one as sockets deliver it, or {@code mixed}: four
 * classes of buffers in rotation. The compiler inlines
 * calls of at most two classes, and a real application has more.
 */
@NullMarked
final class InputBuffers {
    /** Their number is a power of two. */
    private final ByteBuf[] buffers;

    private int turn;

    InputBuffers(String kind, byte[] bytes) {
        buffers = switch (kind) {
            case "heap" -> new ByteBuf[] {Unpooled.buffer(bytes.length).writeBytes(bytes)};
            case "direct" ->
                new ByteBuf[] {
                    ByteBufAllocator.DEFAULT.directBuffer(bytes.length).writeBytes(bytes)
                };
            case "mixed" ->
                new ByteBuf[] {
                    Unpooled.wrappedBuffer(bytes),
                    PooledByteBufAllocator.DEFAULT.directBuffer(bytes.length).writeBytes(bytes),
                    PooledByteBufAllocator.DEFAULT.heapBuffer(bytes.length).writeBytes(bytes),
                    direct(bytes).slice()
                };
            default ->
                throw new IllegalArgumentException("kind of buffer: " + kind + " (expected: heap, direct or mixed)");
        };
    }

    private static ByteBuf direct(byte[] bytes) {
        return Unpooled.directBuffer(bytes.length).writeBytes(bytes);
    }

    /** Returns the next buffer, with its reader index at 0. */
    ByteBuf next() {
        turn = (turn + 1) & (buffers.length - 1);
        return current().readerIndex(0);
    }

    void release() {
        for (ByteBuf buffer : buffers) {
            buffer.release();
        }
    }

    ByteBuf current() {
        return buffers[turn];
    }

    /** Returns a stream that reads at most {@code piece} bytes at a time from the buffer that {@link #next} returned last. */
    InputStream stream(int piece) {
        return new InputStream() {
            @Override
            public int read() {
                return current().isReadable() ? current().readUnsignedByte() : -1;
            }

            @Override
            public int read(byte[] bytes, int from, int length) {
                ByteBuf in = current();
                int count = Math.min(Math.min(piece, length), in.readableBytes());
                in.readBytes(bytes, from, count);
                return count == 0 ? -1 : count;
            }
        };
    }
}

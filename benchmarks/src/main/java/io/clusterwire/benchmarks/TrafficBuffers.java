package io.clusterwire.benchmarks;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A buffer for each batch of the traffic, in the classes that a program has under Netty's defaults. The compiler
 * inlines a call for at most two classes, so the mix affects the speed.
 *
 * <ul>
 *   <li>{@code direct}: the buffers of a Netty pipeline. The leak detector wraps one in 128.
 *   <li>{@code client}: three in ten are on the heap instead. {@code ClusterClient} uses such a buffer after a reply
 *       that has arrived in pieces.
 *   <li>{@code heap}: all are on the heap, as for a blocking socket.
 * </ul>
 */
@NullMarked
final class TrafficBuffers {
    /** A socket seldom fills its buffer. */
    private static final int SPARE = 128;

    private final ByteBuf[] buffers;
    private int turn = -1;

    /** Allocates empty buffers for batches of these lengths. They are never released. */
    TrafficBuffers(String mix, int[] lengths) {
        int heapTenths = switch (mix) {
            case "direct" -> 0;
            case "client" -> 3;
            case "heap" -> 10;
            default -> throw new IllegalArgumentException("buffer: " + mix + " (expected: direct, client or heap)");
        };
        buffers = IntStream.range(0, lengths.length)
                .mapToObj(i -> 3 * (i + 1) % 10 < heapTenths
                        ? Unpooled.buffer(lengths[i] + SPARE)
                        : ByteBufAllocator.DEFAULT.ioBuffer(lengths[i] + SPARE))
                .toArray(ByteBuf[]::new);
    }

    /** Returns buffers that contain the batches. */
    static TrafficBuffers of(String mix, byte[][] batches) {
        int[] lengths = Arrays.stream(batches).mapToInt(batch -> batch.length).toArray();
        TrafficBuffers filled = new TrafficBuffers(mix, lengths);
        for (byte[] batch : batches) {
            filled.next().writeBytes(batch);
        }
        return filled;
    }

    /** Returns the next buffer, and after the last one the first. Its reader index is 0. */
    ByteBuf next() {
        turn = turn + 1 == buffers.length ? 0 : turn + 1;
        return current().readerIndex(0);
    }

    ByteBuf current() {
        return buffers[turn];
    }

    /** Makes {@link #next} return the first buffer. */
    void rewind() {
        turn = -1;
    }

    /** Returns a stream that appends to the current buffer. */
    OutputStream sink() {
        return new OutputStream() {
            @Override
            public void write(int b) {
                current().writeByte(b);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                current().writeBytes(bytes, from, length);
            }
        };
    }

    /** Returns a stream that reads the current buffer. */
    InputStream stream() {
        return new InputStream() {
            @Override
            public int read() {
                return current().readUnsignedByte();
            }

            @Override
            public int read(byte[] bytes, int from, int length) {
                ByteBuf in = current();
                int count = Math.min(length, in.readableBytes());
                in.readBytes(bytes, from, count);
                return count;
            }
        };
    }
}

package io.clusterwire.benchmarks.replies;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cell of a comparison: both libraries read the same bytes, and pass each result to a consumer. */
abstract class Cell {
    /** Bytes that arrive at a time, unless the replies are whole. */
    static final int PIECE = 16 << 10;

    /** How the bytes reach our reader. Jedis always reads the same bytes through a stream. */
    enum Memory {
        HEAP,
        DIRECT,
        /** Both libraries read from a socket on loopback, so the time includes their system calls. */
        SOCKET
    }

    final int length;
    final InputStream source;
    ByteBuf in;

    private final @Nullable LoopbackSender sender;

    Cell(byte[] bytes, Memory memory) throws IOException {
        length = bytes.length;
        in = memory == Memory.DIRECT
                ? ByteBufAllocator.DEFAULT.directBuffer(length).writeBytes(bytes)
                : Unpooled.buffer(length).writeBytes(bytes);
        sender = memory == Memory.SOCKET ? new LoopbackSender(bytes) : null;
        source = sender == null ? new Source() : sender.input();
    }

    abstract void ours(Consumer<@Nullable Object> results) throws IOException;

    abstract void jedis(Consumer<@Nullable Object> results) throws IOException;

    /** Moves the bytes of a direct buffer to a new one. Netty's leak detector wraps one in 128 of these. */
    final void renewBuffer() {
        if (in.isDirect()) {
            ByteBuf old = in;
            in = ByteBufAllocator.DEFAULT.directBuffer(length).writeBytes(old, 0, length);
            old.release();
        }
    }

    /** Lets all bytes arrive again. */
    final void restart() throws IOException {
        in.setIndex(0, length);
        if (sender != null) {
            sender.request();
        }
    }

    final void release() throws IOException {
        in.release();
        if (sender != null) {
            sender.close();
        }
    }

    /** Returns at most the rest of the current piece, as a socket does. */
    private final class Source extends InputStream {
        @Override
        public int read() {
            return in.readUnsignedByte();
        }

        @Override
        public int read(byte[] bytes, int from, int wanted) {
            int read = Math.min(wanted, Math.min(in.readableBytes(), PIECE - in.readerIndex() % PIECE));
            in.readBytes(bytes, from, read);
            return read == 0 ? -1 : read;
        }
    }
}

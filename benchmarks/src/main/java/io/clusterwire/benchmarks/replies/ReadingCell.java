package io.clusterwire.benchmarks.replies;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/** A cell of the comparison: both libraries read all replies of one kind, which arrive in one way. */
final class ReadingCell {
    /** Bytes that arrive at a time, unless the replies are whole. */
    private static final int PIECE = 16 << 10;

    /** How the bytes reach our reader. Jedis always reads the same bytes through a stream. */
    enum Arrival {
        HEAP_WHOLE,
        DIRECT_WHOLE,
        HEAP_PIECES,
        DIRECT_PIECES,
        /** Both libraries read from a socket on loopback, so the time includes their system calls. */
        SOCKET
    }

    private final ReplyKind kind;
    private final Arrival arrival;
    private final ReplyDecoder<?> decoder;
    private final int count;
    private final int length;
    private ByteBuf in;
    private final @Nullable LoopbackSender sender;

    private final RespReader reader = new RespReader();
    private final ReplyStream stream;
    private final RedisInputStream jedis;

    ReadingCell(ReplyKind kind, ReplyKind.Replies replies, Arrival arrival) throws IOException {
        this.kind = kind;
        this.arrival = arrival;
        decoder = kind.decoder();
        count = replies.count();
        length = replies.bytes().length;
        in = arrival == Arrival.DIRECT_WHOLE || arrival == Arrival.DIRECT_PIECES
                ? ByteBufAllocator.DEFAULT.directBuffer(length).writeBytes(replies.bytes())
                : Unpooled.buffer(length).writeBytes(replies.bytes());
        sender = arrival == Arrival.SOCKET ? new LoopbackSender(replies.bytes()) : null;
        InputStream source = sender == null ? new Source() : sender.input();
        stream = new ReplyStream(source).largeReads(kind.variant() == ReplyKind.Variant.LARGE_READS);
        jedis = new RedisInputStream(source);
    }

    /** Moves the replies of a direct buffer to a new one. Netty's leak detector wraps one in 128 of these. */
    void renewBuffer() {
        if (in.isDirect()) {
            ByteBuf old = in;
            in = ByteBufAllocator.DEFAULT.directBuffer(length).writeBytes(old, 0, length);
            old.release();
        }
    }

    void ours(Consumer<@Nullable Object> results) throws IOException {
        startReplies();
        if (arrival == Arrival.SOCKET) {
            for (int i = 0; i < count; i++) {
                results.accept(stream.read(decoder));
            }
            return;
        }
        int piece = arrival == Arrival.HEAP_WHOLE || arrival == Arrival.DIRECT_WHOLE ? length : PIECE;
        in.writerIndex(piece);
        for (int read = 0; read < count; ) {
            if (reader.tryRead(in, decoder, results)) {
                read++;
            } else {
                in.writerIndex(Math.min(length, in.writerIndex() + piece));
            }
        }
    }

    @SuppressWarnings("deprecation") // The other overload adds the handling of pushes.
    void jedis(Consumer<@Nullable Object> results) throws IOException {
        startReplies();
        for (int i = 0; i < count; i++) {
            results.accept(kind.convert(Protocol.read(jedis)));
        }
    }

    private void startReplies() throws IOException {
        in.setIndex(0, length);
        if (sender != null) {
            sender.request();
        }
    }

    void release() throws IOException {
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

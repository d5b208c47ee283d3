package io.clusterwire.benchmarks.replies;

import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespReader;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** A cell of the comparison: both libraries read all replies of one kind, which arrive in one way. */
final class ReadingCell extends Cell {
    enum Arrival {
        HEAP_WHOLE(Memory.HEAP),
        DIRECT_WHOLE(Memory.DIRECT),
        HEAP_PIECES(Memory.HEAP),
        DIRECT_PIECES(Memory.DIRECT),
        SOCKET(Memory.SOCKET);

        private final Memory memory;

        Arrival(Memory memory) {
            this.memory = memory;
        }
    }

    private final ReplyKind kind;
    private final Arrival arrival;
    private final ReplyDecoder<?> decoder;
    private final int count;

    private final RespReader reader = new RespReader();
    private final ReplyStream stream;
    private final RedisInputStream jedis;

    ReadingCell(ReplyKind kind, ReplyKind.Replies replies, Arrival arrival) throws IOException {
        super(replies.bytes(), arrival.memory);
        this.kind = kind;
        this.arrival = arrival;
        decoder = kind.decoder();
        count = replies.count();
        stream = new ReplyStream(source).largeReads(kind.variant() == ReplyKind.Variant.LARGE_READS);
        jedis = new RedisInputStream(source);
    }

    @Override
    void ours(Consumer<@Nullable Object> results) throws IOException {
        restart();
        if (arrival == Arrival.SOCKET) {
            for (int i = 0; i < count; i++) {
                try {
                    results.accept(stream.read(decoder));
                } catch (ErrorReplyException e) {
                    results.accept(e.getMessage());
                }
            }
            return;
        }
        int piece = arrival == Arrival.HEAP_WHOLE || arrival == Arrival.DIRECT_WHOLE ? length : PIECE;
        in.writerIndex(piece);
        for (int read = 0; read < count; ) {
            try {
                if (reader.tryRead(in, decoder, results)) {
                    read++;
                } else {
                    in.writerIndex(Math.min(length, in.writerIndex() + piece));
                }
            } catch (ErrorReplyException e) {
                results.accept(e.getMessage());
                read++;
            }
        }
    }

    @Override
    @SuppressWarnings("deprecation") // The other overload adds the handling of pushes.
    void jedis(Consumer<@Nullable Object> results) throws IOException {
        restart();
        for (int i = 0; i < count; i++) {
            try {
                results.accept(kind.convert(Protocol.read(jedis)));
            } catch (JedisDataException e) {
                results.accept(e.getMessage());
            }
        }
    }
}

package io.clusterwire.benchmarks.replies;

import io.clusterwire.netty.resp.RespReplyDecoder;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/** Both libraries read all pushes of one kind in pieces, and take the payload or the keys of each. */
final class PushCell extends Cell {
    enum Reader {
        VALUES_HEAP("RespValueReader, heap", Memory.HEAP),
        VALUES_DIRECT("RespValueReader, direct", Memory.DIRECT),
        LISTENER("RespReader, direct", Memory.DIRECT),
        STREAM("ReplyStream, socket", Memory.SOCKET),
        /** Each piece is copied into a new direct buffer, as a channel does. */
        DECODER("RespReplyDecoder", Memory.HEAP);

        final String label;
        private final Memory memory;

        Reader(String label, Memory memory) {
            this.label = label;
            this.memory = memory;
        }
    }

    private final Reader reader;
    private final int count;
    private Consumer<@Nullable Object> results = _ -> {};

    @SuppressWarnings("UnnecessaryLambda") // One class for all readers keeps its call monomorphic.
    private final Consumer<@Nullable RespValue> subscriber = value -> take(Objects.requireNonNull(value));

    private final RespValueReader values = new RespValueReader(subscriber);
    private final RespReader replies = new RespReader().pushes(subscriber);
    private final ReplyStream stream = new ReplyStream(source);
    private final EmbeddedChannel channel = new EmbeddedChannel(new RespReplyDecoder(), new Handler());
    private final RedisInputStream jedis = new RedisInputStream(source);

    PushCell(ReplyKind.Replies pushes, Reader reader) throws IOException {
        super(pushes.bytes(), reader.memory);
        this.reader = reader;
        count = pushes.count();
    }

    @Override
    void ours(Consumer<@Nullable Object> newResults) throws IOException {
        results = newResults;
        restart();
        switch (reader) {
            case VALUES_HEAP, VALUES_DIRECT -> inPieces(this::readValues);
            case LISTENER -> inPieces(this::readReplies);
            case DECODER -> inPieces(this::decode);
            case STREAM -> {
                for (int i = 0; i < count; i++) {
                    take(stream.readPushOrReply());
                }
            }
        }
    }

    private void inPieces(Runnable read) {
        for (int arrived = 0; arrived < length; ) {
            arrived = Math.min(length, arrived + PIECE);
            in.writerIndex(arrived);
            read.run();
        }
    }

    private void readValues() {
        for (RespValue array = values.next(in); array != null; array = values.next(in)) {
            take(array);
        }
    }

    private void readReplies() {
        while (replies.tryRead(in, ReplyDecoder.VALUE, subscriber)) {
            // The subscriber has got an array of RESP2.
        }
    }

    private void decode() {
        channel.pipeline().fireChannelRead(channel.alloc().directBuffer(PIECE).writeBytes(in));
    }

    private void take(RespValue value) {
        Push push = Objects.requireNonNull(Push.ofSubscriber(value));
        results.accept(push.isMessage() ? push.payload() : push.get(0));
    }

    @Override
    @SuppressWarnings("deprecation") // This overload returns every push.
    void jedis(Consumer<@Nullable Object> contents) throws IOException {
        restart();
        for (int i = 0; i < count; i++) {
            contents.accept(((List<?>) Protocol.read(jedis)).getLast());
        }
    }

    private final class Handler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            take((RespValue) message);
        }
    }
}

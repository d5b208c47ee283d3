package io.clusterwire.benchmarks.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.resp.RespEncoder;
import io.clusterwire.netty.resp.RespReplyDecoder;
import io.clusterwire.netty.resp.RespRequest;
import io.clusterwire.netty.resp.RespRequestDecoder;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.handler.codec.redis.RedisEncoder;
import io.netty.handler.codec.redis.RedisMessage;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** GETs through the handlers of a Netty pipeline without a socket, beside those of Netty's codec-redis. */
final class HandlerLoads {
    private static final int DEPTH = 100;
    private static final String KEY = Loads.KEYS[0];
    private static final String REQUEST = "*2\r\n$3\r\nGET\r\n$" + KEY.length() + "\r\n" + KEY + "\r\n";
    private static final String REPLY = "$" + Loads.VALUE.length() + "\r\n" + Loads.VALUE + "\r\n";

    private HandlerLoads() {}

    static List<Kind> all() {
        EmbeddedChannel client = new EmbeddedChannel(new RespReplyDecoder(), new RespEncoder());
        EmbeddedChannel server = new EmbeddedChannel(new RespRequestDecoder(), new RespEncoder());
        EmbeddedChannel peer = new EmbeddedChannel(codecRedis());
        Side asClient = new Side(REPLY, Loads.VALUE, REQUEST);
        Side asServer = new Side(REQUEST, KEY, REPLY);
        return List.of(
                Kind.of(
                        "a client's handlers, for each GET",
                        1,
                        DEPTH,
                        asClient.round(client, reply -> ((RespValue) reply).text(), () -> RespRequest.of("GET", KEY)),
                        asClient.round(
                                peer,
                                HandlerLoads::text,
                                () -> new ArrayRedisMessage(List.of(bulk(peer, "GET"), bulk(peer, KEY))))),
                Kind.of(
                        "a server's handlers, for each GET",
                        1,
                        DEPTH,
                        asServer.round(
                                server, request -> ((RespRequest) request).text(1), () -> RespText.bulk(Loads.VALUE)),
                        asServer.round(
                                peer,
                                request -> text(
                                        ((ArrayRedisMessage) request).children().get(1)),
                                () -> bulk(peer, Loads.VALUE))));
    }

    private static ChannelHandler[] codecRedis() {
        return new ChannelHandler[] {
            new RedisDecoder(), new RedisBulkStringAggregator(), new RedisArrayAggregator(), new RedisEncoder()
        };
    }

    private static RedisMessage bulk(EmbeddedChannel channel, String text) {
        return new FullBulkStringRedisMessage(ByteBufUtil.writeUtf8(channel.alloc(), text));
    }

    private static String text(Object bulk) {
        return ((FullBulkStringRedisMessage) bulk).content().toString(UTF_8);
    }

    /** The bytes of each message that arrives, the text that is taken from it, and the bytes of each that leaves. */
    private record Side(String input, String text, String output) {
        @SuppressWarnings("FutureReturnValueIgnored") // The written bytes are counted.
        BooleanSupplier round(EmbeddedChannel channel, Function<Object, String> read, Supplier<Object> message) {
            byte[] bytes = input.repeat(DEPTH).getBytes(UTF_8);
            return () -> {
                channel.writeInbound(channel.alloc().ioBuffer(bytes.length).writeBytes(bytes));
                for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
                    if (text.equals(read.apply(next))) {
                        channel.write(message.get());
                    }
                    ReferenceCountUtil.release(next);
                }
                channel.flushOutbound();
                int written = 0;
                for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
                    written += next.readableBytes();
                    next.release();
                }
                return written == DEPTH * output.length();
            };
        }
    }
}

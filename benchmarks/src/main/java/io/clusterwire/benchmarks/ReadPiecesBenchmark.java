package io.clusterwire.benchmarks;

import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.NestedMultiOutput;
import io.lettuce.core.protocol.RedisStateMachine;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/**
 * CLUSTER SHARDS of 300 nodes, received in pieces of 64 bytes. Jedis cannot resume; it reads from a stream that returns 64 bytes at a time, as a
 * blocking socket may. Vert.x gets each piece in a separate buffer, as from Netty.
 */
@State(Scope.Thread)
public class ReadPiecesBenchmark extends Timing {
    private static final int PIECE = 64;

    @Param({"heap", "direct", "mixed"})
    public String buffer;

    private InputBuffers input;
    private int end;
    private final RespReader reader = new RespReader();
    private final RespValueReader values = new RespValueReader(push -> {});
    private final RedisStateMachine lettuce = new RedisStateMachine();
    private final EmbeddedChannel netty =
            new EmbeddedChannel(new RedisDecoder(), new RedisBulkStringAggregator(), new RedisArrayAggregator());
    private final VertxReplies vertx = new VertxReplies();
    private RedisInputStream jedis;

    @Setup
    public void prepare() {
        input = new InputBuffers(buffer, ReplyStreams.of("shards300"));
        end = input.next().writerIndex();
        jedis = new RedisInputStream(input.stream(PIECE));
    }

    /** The number of tokens. */
    @Benchmark
    public int oursTokens() {
        ByteBuf in = input.next().writerIndex(0);
        int tokens = 0;
        while (in.writerIndex() < end) {
            in.writerIndex(Math.min(end, in.writerIndex() + PIECE));
            while (reader.next(in) != RespType.NEED_MORE) {
                tokens++;
            }
        }
        return tokens;
    }

    @Benchmark
    public RespValue oursValues() {
        ByteBuf in = input.next().writerIndex(0);
        RespValue value = null;
        while (value == null) {
            in.writerIndex(Math.min(end, in.writerIndex() + PIECE));
            value = values.next(in);
        }
        return value;
    }

    @Benchmark
    public List<Object> lettuce() {
        ByteBuf in = input.next().writerIndex(0);
        NestedMultiOutput<byte[], byte[]> output = new NestedMultiOutput<>(ByteArrayCodec.INSTANCE);
        do {
            in.writerIndex(Math.min(end, in.writerIndex() + PIECE));
        } while (!lettuce.decode(in, output));
        return output.get();
    }

    @Benchmark
    public Object jedis() {
        input.next();
        return Protocol.read(jedis);
    }

    @Benchmark
    public Object vertx() {
        ByteBuf in = input.next();
        vertx.expect(1);
        while (in.isReadable()) {
            byte[] piece = new byte[Math.min(PIECE, in.readableBytes())];
            in.readBytes(piece);
            vertx.read(piece);
        }
        return vertx.replies().get(0);
    }

    @Benchmark
    public int nettyCodecRedis() {
        ArrayRedisMessage value = nettyValue();
        int children = value.children().size();
        value.release();
        return children;
    }

    ArrayRedisMessage nettyValue() {
        ByteBuf in = input.next();
        for (int from = 0; from < end; from += PIECE) {
            netty.writeInbound(in.retainedSlice(from, Math.min(PIECE, end - from)));
        }
        return netty.readInbound();
    }
}

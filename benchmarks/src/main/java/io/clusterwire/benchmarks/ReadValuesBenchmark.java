package io.clusterwire.benchmarks;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.output.NestedMultiOutput;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.output.ValueOutput;
import io.lettuce.core.protocol.RedisStateMachine;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.util.ReferenceCountUtil;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads replies as values that own their bytes. Netty's codec returns slices, which have to be released; it does not support maps and gets the same strings as
 * an array.
 */
@State(Scope.Thread)
public class ReadValuesBenchmark extends Timing {
    @Param({"bulks100", "integers100", "array100", "map50", "bulk4k", "bulk1m", "shards300"})
    public String replies;

    @Param({"heap", "direct", "mixed"})
    public String buffer;

    private Supplier<CommandOutput<byte[], byte[], ?>> outputs;
    private InputBuffers input;
    private InputBuffers inOfNetty;
    private int items;
    private final RespValueReader reader = new RespValueReader(push -> {});
    private final RespReader typed = new RespReader();
    private ReplyDecoder<?> decoder;
    private final RedisStateMachine lettuce = new RedisStateMachine();
    private final EmbeddedChannel netty =
            new EmbeddedChannel(new RedisDecoder(), new RedisBulkStringAggregator(), new RedisArrayAggregator());
    private final VertxReplies vertx = new VertxReplies();
    private RedisInputStream jedis;

    @Setup
    public void prepare() {
        byte[] bytes = ReplyStreams.of(replies);
        input = new InputBuffers(buffer, bytes);
        inOfNetty = replies.equals("map50") ? new InputBuffers(buffer, ReplyStreams.of("array100")) : input;
        jedis = new RedisInputStream(input.stream(Integer.MAX_VALUE));
        // The outputs of Lettuce's own commands for such replies.
        outputs = switch (replies) {
            case "bulks100", "bulk4k", "bulk1m" -> () -> new ValueOutput<>(ByteArrayCodec.INSTANCE);
            case "integers100" -> () -> new IntegerOutput<>(ByteArrayCodec.INSTANCE);
            case "array100" -> () -> new ValueListOutput<>(ByteArrayCodec.INSTANCE);
            default -> () -> new NestedMultiOutput<>(ByteArrayCodec.INSTANCE);
        };
        decoder = switch (replies) {
            case "integers100" -> ReplyDecoder.LONG;
            case "array100", "map50" -> ReplyDecoder.listOf(ReplyDecoder.BYTES);
            // The fields of a shard have different types.
            case "shards300" -> ReplyDecoder.VALUE;
            default -> ReplyDecoder.BYTES;
        };
        items = ours().size();
    }

    @Benchmark
    public List<RespValue> ours() {
        ByteBuf in = input.next();
        List<RespValue> values = new ArrayList<>(items);
        for (RespValue value = reader.next(in); value != null; value = reader.next(in)) {
            values.add(value);
        }
        return values;
    }

    /** Reads into the Java types that Jedis returns: each string becomes a {@code byte[]}. */
    @Benchmark
    public List<Object> oursBytes() {
        ByteBuf in = input.next();
        List<Object> values = new ArrayList<>(items);
        for (int i = 0; i < items; i++) {
            values.add(typed.read(in, decoder));
        }
        return values;
    }

    /** Less work than the others: finds each string in the buffer and copies none. Returns the sum of their lengths. */
    @Benchmark
    public long oursInPlace() {
        ByteBuf in = input.next();
        long sum = 0;
        for (RespType type = typed.next(in); type != RespType.NEED_MORE; type = typed.next(in)) {
            sum += type == RespType.BULK_STRING ? typed.payloadLength() : 0;
        }
        return sum;
    }

    @Benchmark
    public List<Object> jedis() {
        input.next();
        List<Object> values = new ArrayList<>(items);
        for (int i = 0; i < items; i++) {
            values.add(Protocol.read(jedis));
        }
        return values;
    }

    @Benchmark
    public List<Object> lettuce() {
        ByteBuf in = input.next();
        List<Object> values = new ArrayList<>(items);
        for (int i = 0; i < items; i++) {
            CommandOutput<byte[], byte[], ?> output = outputs.get();
            if (!lettuce.decode(in, output)) {
                throw new IllegalStateException("incomplete");
            }
            values.add(output.get());
        }
        return values;
    }

    @Benchmark
    public List<Response> vertx() {
        ByteBuf in = input.next();
        vertx.expect(items);
        byte[] copy = new byte[in.readableBytes()];
        in.readBytes(copy);
        vertx.read(copy);
        return vertx.replies();
    }

    @Benchmark
    public int nettyCodecRedis() {
        List<Object> values = nettyValues();
        values.forEach(ReferenceCountUtil::release);
        return values.size();
    }

    List<Object> nettyValues() {
        List<Object> values = new ArrayList<>(items);
        netty.writeInbound(inOfNetty.next().retainedDuplicate());
        for (Object value = netty.readInbound(); value != null; value = netty.readInbound()) {
            values.add(value);
        }
        return values;
    }
}

package io.clusterwire.benchmarks;

import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads the requests of {@link Traffic}, and copies each argument into an array, as a server that keeps them does.
 * Jedis has no reader of requests, so it reads each as a reply that is a list.
 */
@NullUnmarked
public class ReadRequestTrafficBenchmark extends TrafficTiming {
    /** JMH sets up the state again for each turn, and creating an input takes longer than a turn. */
    private static final Map<List<String>, TrafficBuffers> INPUTS = new HashMap<>();

    @Param({"set", "mset"})
    public String kind;

    private TrafficBuffers input;
    private final RespRequestReader reader = new RespRequestReader();
    private RedisInputStream jedis;
    private final EmbeddedChannel netty =
            new EmbeddedChannel(new RedisDecoder(), new RedisBulkStringAggregator(), new RedisArrayAggregator());

    @Override
    String kind() {
        return kind;
    }

    @Override
    void prepare(String work) {
        input = INPUTS.computeIfAbsent(
                List.of(buffer, work), key -> TrafficBuffers.of(buffer, new Traffic().requests(work)));
        jedis = new RedisInputStream(input.stream());
    }

    @Override
    void rewind() {
        input.rewind();
    }

    @Benchmark
    public Object[] ours() {
        ByteBuf in = input.next();
        Object[] requests = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            reader.next(in);
            requests[i] = reader.copyArguments(in);
        }
        return requests;
    }

    @Benchmark
    public Object[] jedis() {
        input.next();
        Object[] requests = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            requests[i] = Protocol.read(jedis);
        }
        return requests;
    }

    @Benchmark
    public Object[] nettyCodecRedis() {
        ByteBuf in = input.next();
        netty.writeInbound(in.readRetainedSlice(in.readableBytes()));
        Object[] requests = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            Object request = netty.readInbound();
            requests[i] = ReadTrafficBenchmark.owned(request);
            ReferenceCountUtil.release(request);
        }
        return requests;
    }
}

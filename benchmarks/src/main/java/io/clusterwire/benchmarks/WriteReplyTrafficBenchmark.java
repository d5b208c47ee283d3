package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.benchmarks.Traffic.Status;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import io.netty.handler.codec.redis.SimpleStringRedisMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * Writes the {@link Traffic#results results} of a server as RESP2, into buffers that are large enough. In the kinds
 * that start with {@code value}, we write a finished {@link RespValue}; in the others, we make a call for each token.
 *
 * <p>Jedis writes no replies, so its contestant is the loop that a server's author would write on Jedis' output stream.
 * That loop checks no text, has each status as bytes, and flushes once for a batch. Netty's codec also creates its
 * messages.
 */
@NullUnmarked
public class WriteReplyTrafficBenchmark extends TrafficTiming {
    /** At least the bytes that RESP adds to a string, and those of any other token. */
    private static final int FRAMING = 12;

    /** JMH sets up the state again for each turn, and creating an input takes longer than a turn. */
    private static final Map<List<String>, Input> INPUTS = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Input(Object[] results, RespValue[] values, TrafficBuffers buffers) {}

    @Param({"status", "integer", "error", "bytes", "array", "valueShort", "valueList", "valueScan", "valueRange"})
    public String kind;

    private Object[] results;
    /** The same results; null in the kinds that make a call for each token. */
    private RespValue[] values;

    private int next;
    private TrafficBuffers buffers;
    private final RespWriter writer = new RespWriter();
    private final NettyEncoder netty = new NettyEncoder();
    private RedisOutputStream jedis;

    @Override
    String kind() {
        return kind;
    }

    @Override
    void prepare(String work) {
        Input input = INPUTS.computeIfAbsent(List.of(buffer, work), key -> input(work));
        results = input.results;
        values = input.values;
        buffers = input.buffers;
        jedis = new RedisOutputStream(buffers.sink());
        rewind();
    }

    private Input input(String work) {
        Object[] all = new Traffic().results(work);
        int[] lengths = new int[all.length / BATCH];
        for (int i = 0; i < all.length; i++) {
            lengths[i / BATCH] += maxLength(all[i]);
        }
        RespValue[] finished = work.startsWith("value")
                ? Stream.of(all).map(WriteReplyTrafficBenchmark::value).toArray(RespValue[]::new)
                : null;
        return new Input(all, finished, new TrafficBuffers(buffer, lengths));
    }

    private static int maxLength(Object result) {
        if (result instanceof Object[] children) {
            return FRAMING
                    + Stream.of(children)
                            .mapToInt(WriteReplyTrafficBenchmark::maxLength)
                            .sum();
        }
        return FRAMING
                + (result instanceof byte[] bytes ? bytes.length : result instanceof String error ? error.length() : 0);
    }

    private static RespValue value(Object result) {
        if (result instanceof Object[] children) {
            return RespAggregate.array(
                    Stream.of(children).map(WriteReplyTrafficBenchmark::value).toArray(RespValue[]::new));
        }
        if (result instanceof byte[] bytes) {
            return RespText.bulk(bytes);
        }
        return result instanceof Status status
                ? RespText.simple(status.name())
                : RespScalar.of(((Integer) result).longValue());
    }

    @Override
    void rewind() {
        next = 0;
        buffers.rewind();
    }

    /** Returns an empty buffer for the next batch. */
    private ByteBuf nextBatch() {
        next = next == results.length ? 0 : next;
        return buffers.next().clear();
    }

    @Benchmark
    public ByteBuf ours() {
        ByteBuf out = nextBatch();
        writer.wrap(out);
        for (int i = 0; i < BATCH; i++) {
            if (values != null) {
                writer.value(values[next++]);
            } else {
                writeTokens(results[next++]);
            }
        }
        return out;
    }

    @SuppressWarnings("IfChainToSwitch") // The dispatch of a pattern switch would count as time for writing.
    private void writeTokens(Object result) {
        if (result instanceof byte[] bytes) {
            writer.bulkString(bytes);
        } else if (result instanceof Object[] children) {
            writer.array(children.length);
            for (Object child : children) {
                writer.bulkString((byte[]) child);
            }
        } else if (result instanceof Integer number) {
            writer.integer(number);
        } else if (result instanceof Status status) {
            writer.simpleString(status.name());
        } else {
            writer.error((String) result);
        }
    }

    @Benchmark
    public ByteBuf jedisWithLoop() throws IOException {
        ByteBuf out = nextBatch();
        for (int i = 0; i < BATCH; i++) {
            writeToJedis(results[next++]);
        }
        jedis.flush();
        return out;
    }

    @SuppressWarnings("IfChainToSwitch") // The dispatch of a pattern switch would count as time for writing.
    private void writeToJedis(Object result) throws IOException {
        if (result instanceof byte[] bytes) {
            bulk(bytes);
        } else if (result instanceof Object[] children) {
            header('*', children.length);
            for (Object child : children) {
                if (child instanceof byte[] bytes) {
                    bulk(bytes);
                } else {
                    writeToJedis(child);
                }
            }
        } else if (result instanceof Integer number) {
            header(':', number);
        } else if (result instanceof Status status) {
            line('+', status.bytes());
        } else {
            line('-', ((String) result).getBytes(UTF_8));
        }
    }

    private void header(char type, int number) throws IOException {
        jedis.write((byte) type);
        jedis.writeIntCrLf(number);
    }

    private void line(char type, byte[] text) throws IOException {
        jedis.write((byte) type);
        jedis.write(text);
        jedis.writeCrLf();
    }

    private void bulk(byte[] bytes) throws IOException {
        header('$', bytes.length);
        jedis.write(bytes);
        jedis.writeCrLf();
    }

    @Benchmark
    public ByteBuf nettyCodecRedis() {
        ByteBuf out = nextBatch();
        for (int i = 0; i < BATCH; i++) {
            netty.encode(message(results[next++]), out);
        }
        return out;
    }

    private static RedisMessage message(Object result) {
        if (result instanceof byte[] bytes) {
            return new FullBulkStringRedisMessage(Unpooled.wrappedBuffer(bytes));
        }
        if (result instanceof Object[] children) {
            List<RedisMessage> messages = new ArrayList<>(children.length);
            for (Object child : children) {
                messages.add(message(child));
            }
            return new ArrayRedisMessage(messages);
        }
        if (result instanceof Integer number) {
            return new IntegerRedisMessage(number);
        }
        return result instanceof Status status
                ? new SimpleStringRedisMessage(status.name())
                : new ErrorRedisMessage((String) result);
    }
}

package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespValueReader;
import io.lettuce.core.KeyScanCursor;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.output.KeyScanOutput;
import io.lettuce.core.output.MapOutput;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.output.ValueOutput;
import io.lettuce.core.protocol.RedisStateMachine;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.handler.codec.redis.SimpleStringRedisMessage;
import io.netty.util.ReferenceCountUtil;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads the replies of {@link Traffic} into Java types. For the kind {@code value}, each library returns its own
 * untyped form. Jedis reads the buffer through its stream, and Vert.x gets a copy, as from its own sockets.
 *
 * <p>The kinds {@code skip}, {@code itemLength} and {@code tokens} pass over the replies of {@code value} in place, as
 * a proxy does. The peers build their untyped form there too.
 */
@NullUnmarked
public class ReadTrafficBenchmark extends TrafficTiming {
    @Param({
        "status",
        "integer",
        "bytes",
        "string",
        "list",
        "map",
        "scan",
        "large",
        "value",
        "skip",
        "itemLength",
        "tokens"
    })
    public String kind;

    private record Page(String cursor, Object keys) {}

    private enum Result {
        STATUS,
        LONG,
        BYTES,
        STRING,
        LIST,
        MAP,
        SCAN,
        VALUE
    }

    private static final Object[] NO_RESULTS = {};

    /** JMH sets up the state again for each turn, and creating an input takes longer than a turn. */
    private static final Map<List<String>, TrafficBuffers> INPUTS = new HashMap<>();

    /** Passes over one reply; null if the kind has results. */
    private Consumer<ByteBuf> inPlace;

    private Result result;
    private ReplyDecoder<?> decoder;
    private TrafficBuffers input;

    private final RespReader typed = new RespReader();
    private final RespValueReader values = new RespValueReader(push -> {});
    private RedisInputStream jedis;
    private final RedisStateMachine lettuce = new RedisStateMachine();
    private final VertxReplies vertx = new VertxReplies();
    private final EmbeddedChannel netty =
            new EmbeddedChannel(new RedisDecoder(), new RedisBulkStringAggregator(), new RedisArrayAggregator());

    @Override
    String kind() {
        return kind;
    }

    @Override
    void prepare(String work) {
        input = INPUTS.computeIfAbsent(
                List.of(buffer, work), key -> TrafficBuffers.of(buffer, new Traffic().replies(work)));
        jedis = new RedisInputStream(input.stream());
        result = switch (work) {
            case "status" -> Result.STATUS;
            case "integer" -> Result.LONG;
            case "bytes", "large" -> Result.BYTES;
            case "string" -> Result.STRING;
            case "list" -> Result.LIST;
            case "map" -> Result.MAP;
            case "scan" -> Result.SCAN;
            default -> Result.VALUE;
        };
        inPlace = switch (work) {
            case "skip" -> typed::skip;
            case "itemLength" -> bytes -> bytes.skipBytes(typed.itemLength(bytes));
            case "tokens" ->
                bytes -> {
                    do {
                        typed.next(bytes);
                    } while (!typed.endsItem());
                };
            default -> null;
        };
        decoder = switch (result) {
            case STATUS, STRING -> ReplyDecoder.STRING;
            case LONG -> ReplyDecoder.LONG;
            case BYTES -> ReplyDecoder.BYTES;
            case LIST -> ReplyDecoder.listOf(ReplyDecoder.STRING);
            case MAP -> ReplyDecoder.mapOf(ReplyDecoder.STRING, ReplyDecoder.STRING);
            case SCAN -> ReplyDecoder.tupleOf(ReplyDecoder.STRING, ReplyDecoder.listOf(ReplyDecoder.STRING), Page::new);
            case VALUE -> ReplyDecoder.VALUE;
        };
    }

    @Override
    void rewind() {
        input.rewind();
    }

    int position() {
        return input.current().readerIndex();
    }

    @Benchmark
    public Object[] ours() {
        ByteBuf in = input.next();
        if (inPlace != null) {
            for (int i = 0; i < BATCH; i++) {
                inPlace.accept(in);
            }
            return NO_RESULTS;
        }
        Object[] results = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            results[i] = result == Result.VALUE ? values.next(in) : typed.read(in, decoder);
        }
        return results;
    }

    @Benchmark
    public Object[] jedis() {
        input.next();
        Object[] results = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            Object reply = Protocol.read(jedis);
            results[i] = switch (result) {
                case STATUS, STRING -> BuilderFactory.STRING.build(reply);
                case LIST -> BuilderFactory.STRING_LIST.build(reply);
                case MAP -> BuilderFactory.STRING_MAP.build(reply);
                case SCAN ->
                    new Page(
                            BuilderFactory.STRING.build(((List<?>) reply).get(0)),
                            BuilderFactory.STRING_LIST.build(((List<?>) reply).get(1)));
                case LONG, BYTES, VALUE -> reply;
            };
        }
        return results;
    }

    @Benchmark
    public Object[] lettuce() {
        ByteBuf in = input.next();
        Object[] results = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            CommandOutput<?, ?, ?> output = switch (result) {
                case STATUS -> new StatusOutput<>(StringCodec.UTF8);
                case LONG -> new IntegerOutput<>(StringCodec.UTF8);
                case BYTES -> new ValueOutput<>(ByteArrayCodec.INSTANCE);
                case STRING -> new ValueOutput<>(StringCodec.UTF8);
                case LIST -> new ValueListOutput<>(StringCodec.UTF8);
                case MAP -> new MapOutput<>(StringCodec.UTF8);
                case SCAN -> new KeyScanOutput<>(StringCodec.UTF8);
                case VALUE -> new ArrayOutput<>(ByteArrayCodec.INSTANCE);
            };
            if (!lettuce.decode(in, output)) {
                throw new IllegalStateException("incomplete");
            }
            results[i] = output.get() instanceof KeyScanCursor<?> page
                    ? new Page(page.getCursor(), page.getKeys())
                    : output.get();
        }
        return results;
    }

    @Benchmark
    public Object[] vertx() {
        ByteBuf in = input.next();
        byte[] copy = new byte[in.readableBytes()];
        in.readBytes(copy);
        vertx.expect(BATCH);
        vertx.read(copy);
        Object[] results = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            Response reply = vertx.replies().get(i);
            results[i] = switch (result) {
                case STATUS, STRING -> reply.toString();
                case LONG -> reply.toLong();
                case BYTES -> reply.toBytes();
                case LIST, MAP -> collect(reply.size(), at -> reply.get(at).toString());
                case SCAN -> {
                    Response keys = reply.get(1);
                    yield new Page(
                            reply.get(0).toString(),
                            collect(keys.size(), at -> keys.get(at).toString()));
                }
                case VALUE -> reply;
            };
        }
        return results;
    }

    /** Its messages are slices of the input, so it copies every string of the kind {@code value} too. */
    @Benchmark
    public Object[] nettyCodecRedis() {
        ByteBuf in = input.next();
        netty.writeInbound(in.readRetainedSlice(in.readableBytes()));
        Object[] results = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            Object reply = netty.readInbound();
            results[i] = switch (result) {
                case STATUS -> ((SimpleStringRedisMessage) reply).content();
                case LONG -> ((IntegerRedisMessage) reply).value();
                case BYTES -> ByteBufUtil.getBytes(content(reply));
                case STRING -> content(reply).toString(UTF_8);
                case LIST, MAP -> texts(reply);
                case SCAN -> {
                    List<?> parts = ((ArrayRedisMessage) reply).children();
                    yield new Page(content(parts.get(0)).toString(UTF_8), texts(parts.get(1)));
                }
                case VALUE -> owned(reply);
            };
            ReferenceCountUtil.release(reply);
        }
        return results;
    }

    private Object texts(Object array) {
        List<?> children = ((ArrayRedisMessage) array).children();
        return collect(children.size(), at -> content(children.get(at)).toString(UTF_8));
    }

    /** Returns a message of Netty's codec with copies of its strings. */
    static Object owned(Object reply) {
        if (reply instanceof ArrayRedisMessage array) {
            List<Object> children = new ArrayList<>(array.children().size());
            array.children().forEach(child -> children.add(owned(child)));
            return children;
        }
        return reply instanceof FullBulkStringRedisMessage bulk ? ByteBufUtil.getBytes(bulk.content()) : reply;
    }

    private static ByteBuf content(Object bulk) {
        return ((FullBulkStringRedisMessage) bulk).content();
    }

    private Object collect(int size, IntFunction<String> element) {
        if (result != Result.MAP) {
            List<String> list = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                list.add(element.apply(i));
            }
            return list;
        }
        Map<String, String> map = new HashMap<>(size);
        for (int i = 0; i < size; i += 2) {
            map.put(element.apply(i), element.apply(i + 1));
        }
        return map;
    }
}

package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespWriter;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.impl.RequestImpl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * Writes the commands of {@link Traffic} into buffers that are large enough. The arguments are arrays in the kinds
 * that end in {@code Bytes}, and strings in the others. Other libraries also create the objects that their callers need
 * for each command. Jedis flushes once for a batch, as in a pipeline.
 */
@NullUnmarked
public class WriteTrafficBenchmark extends TrafficTiming {
    /** At least the bytes that RESP adds to an argument, and the name of its command. */
    private static final int FRAMING = 24;

    private static final byte[] GET = "GET".getBytes(UTF_8);
    private static final byte[] SET = "SET".getBytes(UTF_8);

    /** JMH sets up the state again for each turn, and creating an input takes longer than a turn. */
    private static final Map<List<String>, Input> INPUTS = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Input(String[][] commands, byte[][][] encodedCommands, TrafficBuffers buffers) {}

    @Param({"get", "set", "ascii", "chinese", "large", "getBytes", "setBytes", "mediumBytes"})
    public String kind;

    private boolean isGet;
    private boolean isBytes;
    private String[][] commands;
    private byte[][][] encodedCommands;
    private int next;
    private TrafficBuffers buffers;
    private ByteBuf out;
    private final RespWriter writer = new RespWriter();
    private final NettyEncoder netty = new NettyEncoder();
    private RedisOutputStream jedis;

    @Override
    String kind() {
        return kind;
    }

    @Override
    void prepare(String work) {
        isGet = work.startsWith("get");
        isBytes = work.endsWith("Bytes");
        Input input = INPUTS.computeIfAbsent(List.of(buffer, work), key -> input(work));
        commands = input.commands;
        encodedCommands = input.encodedCommands;
        buffers = input.buffers;
        jedis = new RedisOutputStream(buffers.sink());
        rewind();
    }

    private Input input(String work) {
        String[][] texts = new Traffic().arguments(work);
        byte[][][] encoded = Stream.of(texts).map(WriteTrafficBenchmark::encode).toArray(byte[][][]::new);
        int[] lengths = new int[texts.length / BATCH];
        for (int i = 0; i < encoded.length; i++) {
            for (byte[] argument : encoded[i]) {
                lengths[i / BATCH] += argument.length + FRAMING;
            }
        }
        return new Input(isBytes ? null : texts, isBytes ? encoded : null, new TrafficBuffers(buffer, lengths));
    }

    private static byte[][] encode(String[] arguments) {
        return Stream.of(arguments).map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new);
    }

    @Override
    void rewind() {
        next = 0;
        buffers.rewind();
    }

    /** Starts the next batch in an empty buffer. */
    private void nextBatch() {
        out = buffers.next().clear();
        next = next == (isBytes ? encodedCommands.length : commands.length) ? 0 : next;
    }

    private String[] nextArguments() {
        return commands[next++];
    }

    private byte[][] nextBytes() {
        return encodedCommands[next++];
    }

    @Benchmark
    public ByteBuf ours() {
        return isBytes ? oursFromBytes() : oursFromText();
    }

    private ByteBuf oursFromBytes() {
        nextBatch();
        writer.wrap(out);
        for (int i = 0; i < BATCH; i++) {
            byte[][] arguments = nextBytes();
            writer.command(1 + arguments.length).argument(isGet ? GET : SET);
            for (byte[] argument : arguments) {
                writer.argument(argument);
            }
        }
        return out;
    }

    private ByteBuf oursFromText() {
        nextBatch();
        writer.wrap(out);
        for (int i = 0; i < BATCH; i++) {
            String[] arguments = nextArguments();
            writer.command(1 + arguments.length).argument(isGet ? "GET" : "SET");
            for (String argument : arguments) {
                writer.argument(argument);
            }
        }
        return out;
    }

    @Benchmark
    public ByteBuf jedis() throws IOException {
        return isBytes ? jedisFromBytes() : jedisFromText();
    }

    private ByteBuf jedisFromBytes() throws IOException {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            CommandArguments command = new CommandArguments(isGet ? Protocol.Command.GET : Protocol.Command.SET);
            for (byte[] argument : nextBytes()) {
                Rawable uncopied = () -> argument; // add(byte[]) would copy the array.
                command.add(uncopied);
            }
            Protocol.sendCommand(jedis, command);
        }
        jedis.flush();
        return out;
    }

    private ByteBuf jedisFromText() throws IOException {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            CommandArguments command = new CommandArguments(isGet ? Protocol.Command.GET : Protocol.Command.SET);
            for (String argument : nextArguments()) {
                command.add(argument);
            }
            Protocol.sendCommand(jedis, command);
        }
        jedis.flush();
        return out;
    }

    @Benchmark
    public ByteBuf lettuce() {
        return isBytes ? lettuceFromBytes() : lettuceFromText();
    }

    private ByteBuf lettuceFromBytes() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            CommandArgs<byte[], byte[]> arguments = new CommandArgs<>(ByteArrayCodec.INSTANCE);
            for (byte[] argument : nextBytes()) {
                arguments.add(argument);
            }
            CommandType type = isGet ? CommandType.GET : CommandType.SET;
            new io.lettuce.core.protocol.Command<>(type, new StatusOutput<>(ByteArrayCodec.INSTANCE), arguments)
                    .encode(out);
        }
        return out;
    }

    private ByteBuf lettuceFromText() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            CommandArgs<String, String> arguments = new CommandArgs<>(StringCodec.UTF8);
            for (String argument : nextArguments()) {
                arguments.addValue(argument);
            }
            new io.lettuce.core.protocol.Command<>(
                            isGet ? CommandType.GET : CommandType.SET, new StatusOutput<>(StringCodec.UTF8), arguments)
                    .encode(out);
        }
        return out;
    }

    @Benchmark
    public ByteBuf vertx() {
        return isBytes ? vertxFromBytes() : vertxFromText();
    }

    private ByteBuf vertxFromBytes() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            Request request = Request.cmd(isGet ? Command.GET : Command.SET);
            for (byte[] argument : nextBytes()) {
                request.arg(argument);
            }
            out.writeBytes(((BufferInternal) ((RequestImpl) request).encode()).getByteBuf());
        }
        return out;
    }

    private ByteBuf vertxFromText() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            Request request = Request.cmd(isGet ? Command.GET : Command.SET);
            for (String argument : nextArguments()) {
                request.arg(argument);
            }
            out.writeBytes(((BufferInternal) ((RequestImpl) request).encode()).getByteBuf());
        }
        return out;
    }

    @Benchmark
    public ByteBuf nettyCodecRedis() {
        return isBytes ? nettyCodecRedisFromBytes() : nettyCodecRedisFromText();
    }

    private ByteBuf nettyCodecRedisFromBytes() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            byte[][] arguments = nextBytes();
            List<RedisMessage> children = new ArrayList<>(1 + arguments.length);
            children.add(bulk(isGet ? GET : SET));
            for (byte[] argument : arguments) {
                children.add(bulk(argument));
            }
            netty.encode(new ArrayRedisMessage(children), out);
        }
        return out;
    }

    private ByteBuf nettyCodecRedisFromText() {
        nextBatch();
        for (int i = 0; i < BATCH; i++) {
            String[] arguments = nextArguments();
            List<RedisMessage> children = new ArrayList<>(1 + arguments.length);
            children.add(bulk(isGet ? "GET" : "SET"));
            for (String argument : arguments) {
                children.add(bulk(argument));
            }
            netty.encode(new ArrayRedisMessage(children), out);
        }
        return out;
    }

    private static RedisMessage bulk(String text) {
        return bulk(text.getBytes(UTF_8));
    }

    private static RedisMessage bulk(byte[] bytes) {
        return new FullBulkStringRedisMessage(Unpooled.wrappedBuffer(bytes));
    }
}

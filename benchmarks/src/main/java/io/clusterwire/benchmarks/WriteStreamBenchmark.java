package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * Writes one command of {@link Traffic} to a stream and flushes it, as a blocking client does. The stream copies the
 * bytes, as that of a socket does. Jedis keeps a buffer for each stream, and writes a long command in several calls.
 */
@NullUnmarked
@State(Scope.Thread)
public class WriteStreamBenchmark extends Timing {
    @Param({"get", "set", "ascii", "chinese", "large"})
    public String kind;

    @Param({"string", "bytes"})
    public String type;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final RedisOutputStream jedis = new RedisOutputStream(out);
    private Protocol.Command name;
    private boolean isText;
    private String[][] texts;
    private List<List<byte[]>> bytes;
    private int next;

    @Setup
    public void prepare() {
        name = kind.equals("get") ? Protocol.Command.GET : Protocol.Command.SET;
        isText = type.equals("string");
        texts = Stream.of(new Traffic().arguments(kind))
                .map(arguments -> Stream.concat(Stream.of(name.name()), Stream.of(arguments))
                        .toArray(String[]::new))
                .toArray(String[][]::new);
        bytes = Stream.of(texts)
                .map(words -> Stream.of(words).map(word -> word.getBytes(UTF_8)).toList())
                .toList();
        next = 0;
    }

    private void startNext() {
        out.reset();
        next = next + 1 == texts.length ? 0 : next + 1;
    }

    @Benchmark
    public ByteArrayOutputStream ours() throws IOException {
        startNext();
        if (isText) {
            RespWriter.writeCommand(out, texts[next]);
        } else {
            RespWriter.writeCommand(out, bytes.get(next));
        }
        return out;
    }

    @Benchmark
    public ByteArrayOutputStream jedis() throws IOException {
        startNext();
        CommandArguments command = new CommandArguments(name);
        for (int i = 1; i < texts[next].length; i++) {
            if (isText) {
                command.add(texts[next][i]);
            } else {
                command.add(bytes.get(next).get(i));
            }
        }
        Protocol.sendCommand(jedis, command);
        jedis.flush();
        return out;
    }
}

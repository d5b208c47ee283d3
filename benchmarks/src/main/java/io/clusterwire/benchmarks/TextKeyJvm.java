package io.clusterwire.benchmarks;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.util.AsciiString;
import io.vertx.redis.client.impl.ZModem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.JedisClusterCRC16;
import redis.clients.jedis.util.RedisOutputStream;

/** One measuring JVM of {@link CompareTextKeys}. */
@NullMarked
final class TextKeyJvm {
    /** What a JVM hashes and writes, which decides how the code is compiled. Each includes the one before. */
    enum Use {
        ASCII,
        ALPHABETS,
        CLASSES;

        List<TextKey> kinds() {
            return Arrays.stream(TextKey.values())
                    .filter(kind -> kind.ascii || this != ASCII)
                    .toList();
        }
    }

    /** Each library has its own loop, so that no virtual call for each key is measured. */
    private interface Work {
        /** {@return the sum of the slots, or the number of written bytes} */
        int run(String[] keys) throws IOException;
    }

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final ByteBuf buffer = ByteBufAllocator.DEFAULT.directBuffer(8 << 20);
    private final RespWriter writer = new RespWriter().wrap(buffer);
    private final RedisOutputStream stream = new RedisOutputStream(new ByteBufOutputStream(buffer));

    // Ours is the first of each list.
    private final List<Work> hashing = List.of(
            TextKeyJvm::ours,
            TextKeyJvm::vertx,
            TextKeyJvm::jedis,
            TextKeyJvm::lettuce,
            TextKeyJvm::redisson,
            TextKeyJvm::spring);
    private final List<Work> writing = List.of(this::writeOurs, this::writeJedis);

    private TextKeyJvm() {}

    /** Reports the ratio of hashing for each kind, then those of writing. The arguments are a use and the rounds. */
    public static void main(String[] args) throws IOException {
        TextKeyJvm jvm = new TextKeyJvm();
        Arrays.stream(jvm.measure(Use.valueOf(args[0]), Integer.parseInt(args[1])))
                .forEach(Ratios::report);
        jvm.buffer.release();
    }

    private double[] measure(Use use, int rounds) throws IOException {
        List<String[]> kinds = use.kinds().stream().map(TextKey::keys).toList();
        for (int i = 0; i < TextKey.COUNT; i++) {
            for (String[] keys : kinds) {
                warmUp(keys[i]);
                warmUp(use == Use.CLASSES ? inOtherClass(keys[i], i) : keys[i]);
            }
        }
        List<double[]> results = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            double[] ratios = new double[2 * kinds.size()];
            for (int kind = 0; kind < kinds.size(); kind++) {
                ratios[kind] = ratio(hashing, kinds.get(kind), round);
                ratios[kinds.size() + kind] = ratio(writing, kinds.get(kind), round);
            }
            results.add(ratios);
        }
        return Ratios.medians(results.subList(rounds / 2, rounds));
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // The class of the text matters.
    private static CharSequence inOtherClass(String key, int turn) {
        return switch (turn % 3) {
            case 0 -> new StringBuilder(key);
            case 1 -> new AsciiString(key);
            default -> CharBuffer.wrap(key);
        };
    }

    private void warmUp(CharSequence key) {
        if (SlotHash.slot(key) != JedisClusterCRC16.getSlot(key.toString())) {
            throw new IllegalStateException("Jedis has another slot for " + key);
        }
        buffer.clear();
        writer.command(2).argument("GET").argument(key);
    }

    /** Another library starts in each round. Its first pass loads the caches and is not counted. */
    private static double ratio(List<Work> libraries, String[] keys, int round) throws IOException {
        double[] times = new double[libraries.size()];
        int[] results = new int[times.length];
        for (int turn = 0; turn < times.length; turn++) {
            int library = (round + turn) % times.length;
            Work work = libraries.get(library);
            results[library] = work.run(keys);
            long start = THREADS.getCurrentThreadCpuTime();
            results[library] += work.run(keys);
            times[library] = THREADS.getCurrentThreadCpuTime() - start;
        }
        if (Arrays.stream(results).distinct().count() > 1) {
            throw new IllegalStateException(
                    "Results differ for keys like " + keys[0] + ": " + Arrays.toString(results));
        }
        return Arrays.stream(times).skip(1).min().orElseThrow() / times[0];
    }

    private static int ours(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += SlotHash.slot(key);
        }
        return sum;
    }

    private static int vertx(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += ZModem.generate(key);
        }
        return sum;
    }

    private static int jedis(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += JedisClusterCRC16.getSlot(key);
        }
        return sum;
    }

    private static int lettuce(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += io.lettuce.core.cluster.SlotHash.getSlot(key);
        }
        return sum;
    }

    private static int redisson(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += Contestants.REDISSON.calcSlot(key);
        }
        return sum;
    }

    private static int spring(String[] keys) {
        int sum = 0;
        for (String key : keys) {
            sum += ClusterSlotHashUtil.calculateSlot(key);
        }
        return sum;
    }

    private int writeOurs(String[] keys) {
        buffer.clear();
        for (String key : keys) {
            writer.command(2).argument("GET").argument(key);
        }
        return buffer.writerIndex();
    }

    private int writeJedis(String[] keys) throws IOException {
        buffer.clear();
        for (String key : keys) {
            Protocol.sendCommand(stream, new CommandArguments(Protocol.Command.GET).add(key));
        }
        stream.flush();
        return buffer.writerIndex();
    }
}

package io.clusterwire.benchmarks.clients;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.tupleOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespText;
import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.ScanIteration;
import redis.clients.jedis.Transaction;

/** Calls with many keys or large values, through ClusterClient and through Jedis. Every reply is checked. */
final class BulkLoads implements AutoCloseable {
    private static final int THREADS = 8;
    private static final int KEYS = 32_000;
    private static final int LARGE_KEYS = 16;
    private static final int MEMBERS = 1_000;
    private static final int MESSAGES = 1_000;
    private static final String PAYLOAD = "p".repeat(100);
    /** The server publishes, so that only the delivery costs the client anything. */
    private static final String PUBLISH = "for i = 1, " + MESSAGES + " do redis.call('SPUBLISH', KEYS[1], ARGV[1]) end";

    private static final String OWN_CHANNEL = "{news}:a";
    private static final String PEER_CHANNEL = "{news}:b";
    private static final ReplyDecoder<List<@Nullable String>> STRINGS = listOf(STRING);
    private static final ReplyDecoder<List<@Nullable Long>> NUMBERS = listOf(LONG);
    private static final ReplyDecoder<List<@Nullable Scored>> RANKING = listOf(tupleOf(STRING, DOUBLE, Scored::new));

    private record Scored(@Nullable String member, @Nullable Double score) {}

    private final ClusterClient ours;
    private final RedisClusterClient jedis;
    private final ExecutorService jedisExecutor = Executors.newCachedThreadPool();
    private final Semaphore ownMessages = new Semaphore(0);
    private final Semaphore peerMessages = new Semaphore(0);
    private final JedisShardedPubSub subscriber = new JedisShardedPubSub() {
        private final Receiver receiver = new Receiver(peerMessages);

        @Override
        public void onSSubscribe(String channel, int channels) {
            peerMessages.release();
        }

        @Override
        public void onSMessage(String channel, String payload) {
            receiver.accept(payload);
        }
    };

    /** Keys of different slots. */
    private final List<String> spread = new ArrayList<>();

    /** Wakes the waiting thread once for all messages of a round. */
    private static final class Receiver {
        private final Semaphore rounds;
        private int count;

        Receiver(Semaphore rounds) {
            this.rounds = rounds;
        }

        void accept(String payload) {
            if (PAYLOAD.equals(payload) && ++count % MESSAGES == 0) {
                rounds.release();
            }
        }
    }

    BulkLoads(int port) {
        Receiver receiver = new Receiver(ownMessages);
        ours = ClusterClient.builder("127.0.0.1:" + port)
                .onPush(push ->
                        receiver.accept(push.isMessage() ? push.payload().text() : ""))
                .connect();
        Set<Integer> slots = new HashSet<>();
        Batch fill = new Batch();
        for (int i = 0; i < KEYS; i++) {
            String key = "key:" + (100_000_000_000L + i);
            fill.add("SET", key, Loads.VALUE);
            if (slots.add(SlotHash.slot(key))) {
                spread.add(key);
            }
        }
        ours.pipeline(fill).forEach(reply -> reply.join());
        ours.call("SSUBSCRIBE", OWN_CHANNEL).join();
        jedis = MixedLoads.jedis(port, node -> node);
        jedisExecutor.execute(() -> jedis.ssubscribe(subscriber, PEER_CHANNEL));
        if (!await(peerMessages)) {
            throw new IllegalStateException("Jedis has not subscribed");
        }
    }

    List<Kind> all() {
        byte[] large = new byte[1_000_000];
        byte[] medium = new byte[100_000];
        for (int i = 0; i < LARGE_KEYS; i++) {
            jedis.set(("large:" + i).getBytes(UTF_8), large);
        }
        return List.of(
                mget(100),
                mget(1_000),
                mset(100),
                pipeline(100),
                pipeline(1_000),
                set("SET 100 kB", "medium:", medium),
                set("SET 1 MB", "large:", large),
                Kind.of(
                        "GET 1 MB",
                        THREADS,
                        1,
                        () -> Arrays.equals(
                                large, ours.call(BYTES, "GET", anyKey("large:")).join()),
                        () -> Arrays.equals(large, jedis.get(anyKey("large:").getBytes(UTF_8)))),
                ranking(),
                Kind.of("scan with COUNT 1000, for each key", 1, KEYS, this::scan, this::scanOfJedis),
                Kind.of("transaction of 3 INCRs", THREADS, 1, this::transaction, this::transactionOfJedis),
                Kind.of("Pub/Sub, for each message of 100 B", 1, MESSAGES, this::messages, this::messagesOfJedis));
    }

    private Kind mget(int slots) {
        return ofKeys(
                "MGET of " + slots + " slots, for each key",
                slots,
                keys -> {
                    List<String> words = new ArrayList<>(slots + 1);
                    words.add("MGET");
                    words.addAll(keys);
                    List<@Nullable String> values = ours.call(STRINGS, words).join();
                    return values != null
                            && values.size() == slots
                            && values.stream().allMatch(Loads.VALUE::equals);
                },
                this::getsOfJedis);
    }

    private Kind mset(int slots) {
        return ofKeys(
                "MSET of " + slots + " slots, for each key",
                slots,
                keys -> {
                    List<String> words = new ArrayList<>(2 * slots + 1);
                    words.add("MSET");
                    for (String key : keys) {
                        words.add(key);
                        words.add(Loads.VALUE);
                    }
                    return "OK".equals(ours.call(STRING, words).join());
                },
                keys -> pipelineOfJedis(keys, pipeline -> key -> pipeline.set(key, Loads.VALUE), "OK"));
    }

    private Kind pipeline(int commands) {
        return ofKeys(
                "pipeline of " + commands + " GETs, for each",
                commands,
                keys -> {
                    Batch batch = new Batch();
                    keys.forEach(key -> batch.add("GET", key));
                    return ours.pipeline(STRING, batch).stream().allMatch(reply -> Loads.VALUE.equals(reply.join()));
                },
                this::getsOfJedis);
    }

    private Kind ofKeys(String name, int count, Predicate<List<String>> own, Predicate<List<String>> peer) {
        return Kind.of(name, THREADS, count, () -> own.test(anyKeys(count)), () -> peer.test(anyKeys(count)));
    }

    private List<String> anyKeys(int count) {
        int first = ThreadLocalRandom.current().nextInt(spread.size() - count);
        return spread.subList(first, first + count);
    }

    private boolean getsOfJedis(List<String> keys) {
        return pipelineOfJedis(keys, pipeline -> pipeline::get, Loads.VALUE);
    }

    private boolean pipelineOfJedis(
            List<String> keys, Function<ClusterPipeline, Function<String, Response<String>>> command, String expected) {
        List<Response<String>> replies;
        try (ClusterPipeline pipeline = jedis.pipelined(jedisExecutor)) {
            replies = keys.stream().map(command.apply(pipeline)).toList();
        }
        return replies.stream().allMatch(reply -> expected.equals(reply.get()));
    }

    private Kind set(String name, String prefix, byte[] value) {
        return Kind.of(
                name,
                THREADS,
                1,
                () -> "OK"
                        .equals(ours.call(STRING, List.of("SET", anyKey(prefix), value))
                                .join()),
                () -> "OK".equals(jedis.set(anyKey(prefix).getBytes(UTF_8), value)));
    }

    private static String anyKey(String prefix) {
        return prefix + ThreadLocalRandom.current().nextInt(LARGE_KEYS);
    }

    private Kind ranking() {
        Random random = new Random(1);
        for (int i = 0; i < LARGE_KEYS; i++) {
            Map<String, Double> scores = new HashMap<>();
            for (int member = 0; member < MEMBERS; member++) {
                scores.put("player:" + member, random.nextInt(1_000_000) / 100.0);
            }
            jedis.zadd("ranking:" + i, scores);
        }
        return Kind.of(
                "ZRANGE WITHSCORES, for each of " + MEMBERS + " members",
                THREADS,
                MEMBERS,
                () -> {
                    List<@Nullable Scored> members = ours.call(
                                    RANKING, "ZRANGE", anyKey("ranking:"), "0", "-1", "WITHSCORES")
                            .join();
                    return members != null && members.size() == MEMBERS;
                },
                () -> jedis.zrangeWithScores(anyKey("ranking:"), 0, -1).size() == MEMBERS);
    }

    private boolean scan() {
        int count = 0;
        for (RespText key : ours.scan("MATCH", "key:*", "COUNT", "1000")) {
            count += key.text().startsWith("key:") ? 1 : 0;
        }
        return count >= KEYS;
    }

    private boolean scanOfJedis() {
        int count = 0;
        for (ScanIteration scan = jedis.scanIteration(1_000, "key:*"); !scan.isIterationCompleted(); ) {
            for (String key : scan.nextBatchList()) {
                count += key.startsWith("key:") ? 1 : 0;
            }
        }
        return count >= KEYS;
    }

    private static List<String> counters() {
        String tag = anyKey("{counters:") + "}";
        return List.of(tag + "a", tag + "b", tag + "c");
    }

    private boolean transaction() {
        Batch batch = new Batch();
        counters().forEach(key -> batch.add("INCR", key));
        List<@Nullable Long> results = ours.transaction(NUMBERS, batch).join();
        return results != null && results.size() == batch.size();
    }

    private boolean transactionOfJedis() {
        List<String> keys = counters();
        try (Transaction transaction =
                new Transaction(jedis.getConnectionFromSlot(SlotHash.slot(keys.getFirst())), true, true)) {
            keys.forEach(transaction::incr);
            return transaction.exec().size() == keys.size();
        }
    }

    private boolean messages() {
        ours.call("EVAL", PUBLISH, "1", OWN_CHANNEL, PAYLOAD).join();
        return await(ownMessages);
    }

    private boolean messagesOfJedis() {
        jedis.eval(PUBLISH, List.of(PEER_CHANNEL), List.of(PAYLOAD));
        return await(peerMessages);
    }

    private static boolean await(Semaphore permit) {
        try {
            return permit.tryAcquire(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        ours.close();
        subscriber.sunsubscribe();
        jedisExecutor.shutdown();
        jedis.close();
    }
}

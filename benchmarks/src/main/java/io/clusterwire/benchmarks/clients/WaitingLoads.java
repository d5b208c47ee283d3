package io.clusterwire.benchmarks.clients;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;

import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.netty.client.SyncCommands;
import io.clusterwire.slot.SlotHash;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Transaction;

/** Threads that wait for their replies: {@code sync()} compared with {@code join()}, and with Jedis on one slot. */
final class WaitingLoads implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int THREADS = 100;
    private static final String SHARED = "{shop}:sold";
    private static final String SCRIPT = "redis.call('INCR', KEYS[1]) return redis.call('INCR', KEYS[2])";

    private final DelayingRelay relay = new DelayingRelay();
    private final ClusterClient near;
    private final ClusterClient distant;
    private final RedisClusterClient jedis;

    WaitingLoads(int port) {
        near = ClusterClient.connect(HOST + ":" + port);
        distant = ClusterClient.builder(HOST + ":" + port)
                .addressMapping(node -> relay.to(node.getPort()))
                .connect();
        near.sync().call(STRING, "SET", "key", Loads.VALUE);
        jedis = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(HOST, port)))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .hostAndPortMapper(node ->
                                new HostAndPort(HOST, relay.to(node.getPort()).getPort()))
                        .build())
                .build();
    }

    /** Returns kinds whose peer is the same call with {@code join()}. None of them takes turns. */
    List<Kind> besideJoin() {
        SyncCommands sync = near.sync();
        Batch increments = new Batch().add("INCR", SHARED).add("INCR", SHARED);
        Batch gets = new Batch();
        IntStream.range(0, 100).forEach(_ -> gets.add("GET", "key"));
        return List.of(
                get("GET, 1 thread", 1),
                get("GET, 32 threads", 32),
                Kind.of(
                        "a transaction, 32 threads",
                        32,
                        1,
                        () -> sync.transaction(VALUE, increments) != null,
                        () -> near.transaction(VALUE, increments).join() != null),
                Kind.of(
                        "a GET in a pipeline of 100",
                        1,
                        gets.size(),
                        () -> sync.pipeline(STRING, gets).stream().allMatch(Loads.VALUE::equals),
                        () -> near.pipeline(STRING, gets).stream().allMatch(get -> Loads.VALUE.equals(get.join()))));
    }

    private Kind get(String name, int threads) {
        return Kind.of(
                name,
                threads,
                1,
                () -> Loads.VALUE.equals(near.sync().call(STRING, "GET", "key")),
                () -> Loads.VALUE.equals(near.call(STRING, "GET", "key").join()));
    }

    /** Returns kinds whose threads share a slot, with a round trip of 1 ms. Jedis has its default pool. */
    List<Kind> onOneSlot() {
        String digest = Objects.requireNonNull(distant.sync().call(STRING, "SCRIPT", "LOAD", SCRIPT));
        return List.of(
                Kind.of(
                        "EVALSHA with a shared key and an own one",
                        THREADS,
                        1,
                        () -> distant.sync().call(LONG, "EVALSHA", digest, "2", SHARED, ownKey()) != null,
                        () -> jedis.evalsha(digest, List.of(SHARED, ownKey()), List.of()) instanceof Long),
                Kind.of("WATCH, GET and a transaction", THREADS, 1, this::sell, this::sellWithJedis));
    }

    private boolean sell() {
        String key = ownKey();
        try (Session session = distant.session(key)) {
            session.sync().call(STRING, "WATCH", key);
            session.sync().call(STRING, "GET", key);
            return session.sync().transaction(VALUE, new Batch().add("SET", key, "1")) != null;
        }
    }

    private boolean sellWithJedis() {
        String key = ownKey();
        try (Jedis connection = new Jedis(jedis.getConnectionFromSlot(SlotHash.slot(key)))) {
            connection.watch(key);
            connection.get(key);
            Transaction sale = connection.multi();
            sale.set(key, "1");
            return sale.exec() != null;
        }
    }

    private static String ownKey() {
        return "{shop}:" + Thread.currentThread().threadId();
    }

    /** Returns the CPU time of this process that belongs to no client. */
    long foreignCpuNanos() {
        return relay.cpuNanos();
    }

    @Override
    public void close() {
        near.close();
        distant.close();
        jedis.close();
        relay.close();
    }
}

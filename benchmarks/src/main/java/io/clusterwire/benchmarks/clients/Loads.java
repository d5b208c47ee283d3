package io.clusterwire.benchmarks.clients;

import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespValue;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.api.async.RedisStringAsyncCommands;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;

/** The compared clients. Each gets its keys as text, and every reply is converted to text and checked. */
final class Loads implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int THREADS = 64;
    static final String VALUE = "value:0123456789";
    static final String[] KEYS = IntStream.range(0, 256)
            .mapToObj(i -> "key:" + (100_000_000_000L + i))
            .toArray(String[]::new);

    private final ClusterClient clusterwire;
    private final BlockingClient blocking;
    private final RedisClusterClient jedis;
    private final io.lettuce.core.cluster.RedisClusterClient lettuceClient;
    private final StatefulRedisClusterConnection<String, String> lettuceConnection;
    private final RedisStringAsyncCommands<String, String> lettuce;

    Loads(int port) {
        String address = "redis://" + HOST + ":" + port;
        clusterwire = ClusterClient.connect(address);
        // These calls also wait until the cluster is up.
        for (String key : KEYS) {
            clusterwire.call("SET", key, VALUE).join();
        }
        blocking = BlockingClient.connect(InetSocketAddress.createUnresolved(HOST, port));
        // With its default of 8 connections, most threads of Jedis would wait for the pool.
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(THREADS);
        pool.setMaxIdle(THREADS);
        jedis = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(HOST, port)))
                .poolConfig(pool)
                .build();
        lettuceClient = io.lettuce.core.cluster.RedisClusterClient.create(address);
        lettuceConnection = lettuceClient.connect();
        lettuce = lettuceConnection.async();
    }

    List<Load> all() {
        List<Load> loads = new ArrayList<>();
        for (int depth : new int[] {256, 16}) {
            loads.add(new Load("Clusterwire, batch", 1, depth, () -> batch(depth)));
            loads.add(new Load("Clusterwire, blocking example", 1, depth, () -> blocking(depth)));
            loads.add(new Load("Jedis, pipeline", 1, depth, () -> jedisPipeline(depth)));
            loads.add(new Load("Clusterwire, futures", 1, depth, () -> futures(depth)));
            loads.add(new Load("Lettuce, futures", 1, depth, () -> lettuceFutures(depth)));
        }
        for (int threads : new int[] {1, THREADS}) {
            loads.add(new Load("Clusterwire, futures", threads, 1, () -> futures(1)));
            loads.add(new Load("Clusterwire, blocking example", threads, 1, () -> blocking(1)));
            loads.add(new Load("Jedis, pool", threads, 1, () -> check(jedis.get(KEYS[0]))));
            loads.add(new Load("Lettuce, futures", threads, 1, () -> lettuceFutures(1)));
        }
        return loads;
    }

    private void batch(int depth) {
        Batch batch = new Batch();
        for (int i = 0; i < depth; i++) {
            batch.add("GET", KEYS[i]);
        }
        clusterwire.pipeline(batch).forEach(reply -> check(reply.join().text()));
    }

    private void futures(int depth) {
        List<CompletableFuture<RespValue>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(clusterwire.call("GET", KEYS[i]));
        }
        replies.forEach(reply -> check(reply.join().text()));
    }

    private void blocking(int depth) {
        List<CompletableFuture<RespValue>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(blocking.send("GET", KEYS[i]));
        }
        replies.forEach(reply -> check(reply.join().text()));
    }

    private void jedisPipeline(int depth) {
        List<Response<String>> replies = new ArrayList<>(depth);
        try (ClusterPipeline pipeline = jedis.pipelined()) {
            for (int i = 0; i < depth; i++) {
                replies.add(pipeline.get(KEYS[i]));
            }
        }
        replies.forEach(reply -> check(reply.get()));
    }

    private void lettuceFutures(int depth) {
        List<RedisFuture<String>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(lettuce.get(KEYS[i]));
        }
        replies.forEach(reply -> check(reply.toCompletableFuture().join()));
    }

    static void check(String reply) {
        if (!VALUE.equals(reply)) {
            throw new IllegalStateException("GET returned " + reply + " (expected: " + VALUE + ")");
        }
    }

    @Override
    public void close() {
        clusterwire.close();
        blocking.close();
        jedis.close();
        lettuceConnection.close();
        lettuceClient.shutdown();
    }
}

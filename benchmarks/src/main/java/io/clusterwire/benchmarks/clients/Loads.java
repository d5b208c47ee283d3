package io.clusterwire.benchmarks.clients;

import static io.clusterwire.resp.ReplyDecoder.STRING;

import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespValue;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.api.async.RedisStringAsyncCommands;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;

/** The compared clients. Each gets its keys as text, and every reply is converted to text and checked. */
final class Loads implements AutoCloseable {
    static final String FUTURES = "Clusterwire, futures";
    static final String EPOLL = "Clusterwire, futures, epoll";
    static final String SHARED_EXECUTOR = "Jedis, pipeline, shared executor";

    private static final String HOST = "127.0.0.1";
    private static final int THREADS = 64;
    static final String VALUE = "value:0123456789";
    static final String[] KEYS = IntStream.range(0, 256)
            .mapToObj(i -> "key:" + (100_000_000_000L + i))
            .toArray(String[]::new);

    private final ClusterClient clusterwire;
    private final @Nullable EpollClient epoll;
    private final BlockingClient blocking;
    private final RedisClusterClient jedis;
    /** Without it, each pipeline that reaches several nodes starts a pool of this size. */
    private final ExecutorService jedisExecutor =
            Executors.newFixedThreadPool(ClusterPipeline.MULTI_NODE_PIPELINE_SYNC_WORKERS);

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
        epoll = Epoll.isAvailable() ? EpollClient.connect(ClusterClient.builder(address)) : null;
        blocking = BlockingClient.connect(InetSocketAddress.createUnresolved(HOST, port));
        // With its default of 8 connections, most threads of Jedis would wait for the pool.
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(THREADS);
        pool.setMaxIdle(THREADS);
        jedis = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(HOST, port)))
                .poolConfig(pool)
                .build();
        // Lettuce would choose epoll because it is on the class path, but is compared with our default, NIO.
        System.setProperty("io.lettuce.core.epoll", "false");
        lettuceClient = io.lettuce.core.cluster.RedisClusterClient.create(address);
        lettuceConnection = lettuceClient.connect();
        lettuce = lettuceConnection.async();
    }

    List<Load> all() {
        List<Load> loads = new ArrayList<>();
        for (int depth : new int[] {256, 16}) {
            loads.add(new Load("Clusterwire, batch", 1, depth, () -> batch(depth)));
            loads.add(new Load("Clusterwire, blocking example", 1, depth, () -> blocking(depth)));
            loads.add(new Load("Jedis, pipeline", 1, depth, () -> jedisPipeline(jedis.pipelined(), depth)));
            loads.add(new Load(SHARED_EXECUTOR, 1, depth, () -> jedisPipeline(jedis.pipelined(jedisExecutor), depth)));
            loads.add(new Load(FUTURES, 1, depth, () -> futures(clusterwire, depth)));
            loads.add(new Load("Lettuce, futures", 1, depth, () -> lettuceFutures(depth)));
        }
        if (epoll != null) {
            ClusterClient client = epoll.client();
            loads.add(new Load(EPOLL, 1, 1, () -> futures(client, 1)));
        }
        for (int threads : new int[] {1, THREADS}) {
            loads.add(new Load(FUTURES, threads, 1, () -> futures(clusterwire, 1)));
            loads.add(new Load(
                    "Clusterwire, sync()",
                    threads,
                    1,
                    () -> check(clusterwire.sync().call(STRING, "GET", anyKey()))));
            loads.add(new Load("Clusterwire, blocking example", threads, 1, () -> blocking(1)));
            loads.add(new Load("Jedis, pool", threads, 1, () -> check(jedis.get(anyKey()))));
            loads.add(new Load("Lettuce, futures", threads, 1, () -> lettuceFutures(1)));
        }
        return loads;
    }

    /** Random, so that single calls also reach all primaries. */
    private static String anyKey() {
        return KEYS[ThreadLocalRandom.current().nextInt(KEYS.length)];
    }

    private void batch(int depth) {
        Batch batch = new Batch();
        for (int i = 0; i < depth; i++) {
            batch.add("GET", anyKey());
        }
        clusterwire.pipeline(batch).forEach(reply -> check(reply.join().text()));
    }

    private static void futures(ClusterClient client, int depth) {
        List<CompletableFuture<RespValue>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(client.call("GET", anyKey()));
        }
        replies.forEach(reply -> check(reply.join().text()));
    }

    private void blocking(int depth) {
        List<CompletableFuture<RespValue>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(blocking.send("GET", anyKey()));
        }
        replies.forEach(reply -> check(reply.join().text()));
    }

    private static void jedisPipeline(ClusterPipeline pipeline, int depth) {
        List<Response<String>> replies = new ArrayList<>(depth);
        try (pipeline) {
            for (int i = 0; i < depth; i++) {
                replies.add(pipeline.get(anyKey()));
            }
        }
        replies.forEach(reply -> check(reply.get()));
    }

    private void lettuceFutures(int depth) {
        List<RedisFuture<String>> replies = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            replies.add(lettuce.get(anyKey()));
        }
        replies.forEach(reply -> check(reply.toCompletableFuture().join()));
    }

    static void check(@Nullable String reply) {
        if (!VALUE.equals(reply)) {
            throw new IllegalStateException("GET returned " + reply + " (expected: " + VALUE + ")");
        }
    }

    @Override
    public void close() {
        clusterwire.close();
        if (epoll != null) {
            epoll.close();
        }
        blocking.close();
        jedis.close();
        jedisExecutor.shutdown();
        lettuceConnection.close();
        lettuceClient.shutdown();
    }

    /** The snippet of docs/client/guide.md. */
    private record EpollClient(ClusterClient client, EventLoopGroup group) {
        static EpollClient connect(ClientBuilder builder) {
            EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
            builder.transport(new Bootstrap().group(group).channel(EpollSocketChannel.class));
            ClusterClient client = builder.connect();
            return new EpollClient(client, group);
        }

        @SuppressWarnings("FutureReturnValueIgnored") // The JVM waits for the thread.
        void close() {
            client.close();
            group.shutdownGracefully();
        }
    }
}

package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.examples.Await;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The published client on real servers. docs/netty-client.md shows parts of it. */
@Live
@Timeout(180)
@SuppressWarnings("FutureReturnValueIgnored") // Later calls show the effect.
class ClusterClientIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 0);

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private String address;
    private ClusterClient other;

    @BeforeEach
    void connect() {
        address = LIVE.cluster().uris().get(0);
        other = ClusterClient.connect(address);
    }

    @AfterEach
    void close() {
        other.close();
    }

    @Test
    void shouldSendTextAndBytes() {
        try (ClusterClient client = ClusterClient.connect(address)) {
            client.call("SET", "user:{42}:name", "Ada").join();
            String name = client.call("GET", "user:{42}:name").join().text();
            assertThat(name).isEqualTo("Ada");
        }
        byte[] key = {0, -1, '\r', '\n'};
        byte[] value = new byte[5 << 20];
        new Random(1).nextBytes(value);
        other.call("SET".getBytes(UTF_8), key, value);
        assertThat(other.call("GET".getBytes(UTF_8), key).join()).isEqualTo(RespText.of(RespType.BULK_STRING, value));
    }

    @Test
    void shouldEndEachCommandOfAPipelineByItself() {
        ClusterClient client = other;
        Batch batch = new Batch().add("SET", "a", "1").add("INCR", "b");
        batch.add("INCR").add("RENAME", "a", "b").add("MGET", "a", "b");
        List<CompletableFuture<RespValue>> replies = client.pipeline(batch);

        assertThat(replies.get(2).join().isError()).isTrue();
        assertThat(reason(replies.get(3))).isEqualTo(Reason.CROSS_SLOT);
        assertThat(replies.get(4).join()).hasToString("*[$\"1\", $\"1\"]");
    }

    @Test
    void shouldRunATransactionUnlessItsWatchedKeyHasChanged() {
        ClusterClient client = other;
        client.call("SET", "stock", "5").join();
        try (Session session = client.session("stock")) {
            session.call("WATCH", "stock").join();
            long stock = Long.parseLong(session.call("GET", "stock").join().text());
            session.transaction(new Batch().add("SET", "stock", Long.toString(stock - 1)))
                    .join();
        }
        try (Session session = client.session("stock")) {
            session.call("WATCH", "stock").join();
            assertThat(client.transaction(new Batch().add("DECR", "stock")).join())
                    .hasToString("*[:3]");
            assertThat(reason(session.transaction(new Batch().add("DEL", "stock"))))
                    .isEqualTo(Reason.TRANSACTION_ABORTED);
        }
        assertThat(client.transaction(new Batch()).join()).hasToString("*[]");
    }

    @Test
    void shouldScanAllPrimaries() {
        ClusterClient client = other;
        List<String> users = IntStream.range(0, 2000).mapToObj(i -> "user:" + i).toList();
        Batch batch = new Batch().add("SET", "other", "");
        users.forEach(user -> batch.add("SET", user, ""));
        client.pipeline(batch).forEach(CompletableFuture::join);

        Set<String> keys = new HashSet<>();
        for (RespText key : client.scan("MATCH", "user:*", "COUNT", "100")) {
            keys.add(key.text());
        }
        assertThat(keys).isEqualTo(Set.copyOf(users));
        assertThat(client.scan("MATCH", "none").iterator().hasNext()).isFalse();
        assertThatThrownBy(client.scan("WRONG").iterator()::hasNext).hasMessageContaining("syntax error");
        assertThat(client.primaries().join())
                .hasSize(3)
                .allSatisfy(node -> assertThat(client.call(CallOptions.DEFAULT.withNode(node), "DBSIZE")
                                .join()
                                .longValue())
                        .isBetween(500L, 800L));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldDeliverMessages(int protocol) throws InterruptedException {
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        ClientBuilder builder = ClusterClient.builder(address).options(ClientOptions.DEFAULT.withProtocol(protocol));
        builder.onPush(push -> {
            if (push.isMessage()) {
                messages.add(push.get(push.size() - 1).text());
            }
        });
        try (ClusterClient client = builder.connect()) {
            client.call("SUBSCRIBE", "news").join();
            client.call("SSUBSCRIBE", "orders").join();
            client.call("PUBLISH", "news", "one");
            assertThat(messages.take()).isEqualTo("one");
            client.call("SPUBLISH", "orders", "two");
            assertThat(messages.take()).isEqualTo("two");
        }
    }

    @Test
    void shouldInvalidateACache() {
        Map<String, CompletableFuture<RespValue>> cache = new ConcurrentHashMap<>();
        ClientBuilder builder = ClusterClient.builder(address)
                .options(ClientOptions.DEFAULT.withSetup("CLIENT", "TRACKING", "ON"))
                .onPush(push -> {
                    if (push.kind().equals(Push.INVALIDATE)) {
                        if (push.get(0) instanceof RespAggregate keys) {
                            keys.children().forEach(key -> cache.remove(key.text()));
                        } else {
                            cache.clear();
                        }
                    }
                });
        try (ClusterClient client = builder.connect()) {
            Supplier<RespValue> price = () -> {
                RespValue value = cache.computeIfAbsent("price", key -> client.call("GET", key))
                        .join();
                return value.bare();
            };
            assertThat(price.get().isNull()).isTrue();
            other.call("SET", "price", "7").join();
            Await.until("the new value", LIMIT, () -> price.get().equals(RespText.bulk("7")));
            LIVE.cluster().nodes().forEach(TestNode::closeClients);
            Await.until("an empty cache", LIMIT, cache::isEmpty);
        }
    }

    @Test
    void shouldNotTakeAnElementForACancelledCall() {
        TestNode owner = LIVE.cluster().node(0);
        String key = "{" + HashTag.forSlot(0) + "}";
        CompletableFuture<RespValue> pop = other.call("BLPOP", key, "0");
        Await.until(
                "the command to block",
                LIMIT,
                () -> owner.info("blocked_clients").equals("1"));
        pop.cancel(false);
        Await.until(
                "the command to end", LIMIT, () -> owner.info("blocked_clients").equals("0"));
        other.call("RPUSH", key, "kept");
        assertThat(other.call("LLEN", key).join().longValue()).isEqualTo(1);
    }

    private static Reason reason(CompletableFuture<?> call) {
        return ((ClientException) catchThrowable(call::join).getCause()).reason();
    }
}

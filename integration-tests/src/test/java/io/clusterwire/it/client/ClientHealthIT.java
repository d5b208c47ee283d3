package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Credentials;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The client beside nodes that fail. The node timeout is so long that the cluster repairs nothing meanwhile. The time
 * bounds themselves are tested in virtual time, in the scenarios of client-core.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Later replies show the effects.
class ClientHealthIT {
    @AutoClose
    private static TestCluster cluster;

    private final Queue<String> messages = new ConcurrentLinkedQueue<>();
    private final List<ClusterClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        cluster = startCluster(2, 1);
    }

    private static TestCluster startCluster(int primaries, int replicas) {
        TestCluster started = LiveServers.builder()
                .primaries(primaries)
                .replicas(replicas)
                .nodeTimeout(Duration.ofSeconds(30))
                .start();
        // CLUSTER SLOTS omits a replica until it has data.
        started.primaries().forEach(primary -> primary.text("SET", keyAt(primary), "x"));
        started.awaitReplication();
        return started;
    }

    @AfterEach
    void close() {
        clients.forEach(client -> client.closeAsync(Duration.ZERO).join());
    }

    private static String keyAt(TestNode node) {
        return "{" + HashTag.forSlot(node.slots().nextSet(0)) + "}";
    }

    private ClusterClient connect(ClientBuilder builder) {
        ClusterClient client = builder.onPush(push -> {
                    if (push.isMessage()) {
                        messages.add(push.get(1).text());
                    }
                })
                .connect();
        clients.add(client);
        return client;
    }

    private ClusterClient connect(TestCluster to) {
        return connect(ClusterClient.builder(to.uris().get(0)));
    }

    private static TestNode carrier(TestCluster in, String channel) {
        return in.nodes().stream()
                .filter(node -> ((RespAggregate) node.call("PUBSUB", "CHANNELS", channel)).size() > 0)
                .findFirst()
                .orElseThrow();
    }

    private void awaitMessage(TestCluster in, TestNode publisher, String channel) {
        in.await("a message", () -> {
            publisher.text("PUBLISH", channel, "again");
            return messages.contains("again");
        });
    }

    @Test
    void shouldServeHealthyShardsBehindACommandForAllNodes() throws Exception {
        TestNode frozen = cluster.primaries().get(1);
        String key = keyAt(cluster.primaries().get(0));
        ClusterClient client = connect(cluster);
        long before = client.call("DBSIZE").join().longValue();
        CompletableFuture<RespValue> size;
        frozen.freeze();
        try {
            size = client.call("DBSIZE");
            assertThat(client.call("SET", key + "later", "1").get(20, SECONDS).text())
                    .isEqualTo("OK");
        } finally {
            frozen.resume();
        }
        // It is overtaken only if this machine has been so slow that the topology took a second.
        assertThat(size.handle((reply, failure) -> failure == null
                                ? reply.longValue() == before
                                : failure.getMessage().contains("overtaken"))
                        .join())
                .isTrue();
    }

    @Test
    void shouldLoadAScriptWithoutAFrozenReplica() throws Exception {
        TestNode replica = cluster.replicas().get(0);
        ClusterClient client = connect(cluster);
        client.ready().join();
        replica.freeze();
        try {
            String digest =
                    client.call("SCRIPT", "LOAD", "return 7").get(20, SECONDS).text();
            assertThat(client.call("EVALSHA", digest, "1", "a").join().longValue())
                    .isEqualTo(7);
        } finally {
            replica.resume();
        }
    }

    @Test
    void shouldDeliverTheFirstMessageIfTheSeedIsAName() {
        for (int i = 0; i < 5; i++) {
            String channel = "first" + i;
            connect(ClusterClient.builder("redis://localhost:" + cluster.node(0).port()))
                    .call("SUBSCRIBE", channel)
                    .join();
            cluster.node(0).text("PUBLISH", channel, channel);
            cluster.await("the message", () -> messages.contains(channel));
        }
    }

    @Test
    void shouldKeepTheOrderOfOnePublisher() {
        ClusterClient client = connect(cluster);
        client.call("SUBSCRIBE", "ordered").join();
        Batch batch = new Batch();
        numbers(1_000).forEach(number -> batch.add("PUBLISH", "ordered", number));
        client.pipeline(batch).forEach(CompletableFuture::join);
        cluster.await("all messages", () -> messages.size() == 1_000);
        assertThat(messages).containsExactlyElementsOf(numbers(1_000));
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    @Test
    void shouldLoseNoMessageInResp2WhileCredentialsRotate() {
        for (String user : List.of("old", "new")) {
            cluster.nodes().forEach(node -> node.text("ACL", "SETUSER", user, "on", ">secret", "&*", "~*", "+@all"));
        }
        AtomicReference<Credentials> current = new AtomicReference<>(new Credentials("old", "secret"));
        ClusterClient client = connect(ClusterClient.builder(cluster.uris().get(0))
                .options(ClientOptions.DEFAULT.withProtocol(2))
                .credentials(current::get, Duration.ofMillis(20)));
        client.call("SUBSCRIBE", "rotated").join();
        client.call("GET", keyAt(cluster.node(0))).join();
        TestNode carrier = carrier(cluster, "rotated");
        List<String> sent = new ArrayList<>();
        Runnable publish = () -> {
            for (int i = 0; i < 20; i++) {
                sent.add(String.valueOf(sent.size()));
                carrier.text("PUBLISH", "rotated", sent.get(sent.size() - 1));
            }
        };

        current.set(new Credentials("new", "wrong"));
        cluster.await("the refusal", () -> {
            publish.run();
            return ((RespAggregate) carrier.call("ACL", "LOG")).size() > 0
                    && ((RespAggregate) cluster.node(0).call("ACL", "LOG")).size() > 0;
        });
        assertThat(client.call("GET", keyAt(cluster.node(0))).join().text()).isEqualTo("x");

        current.set(new Credentials("new", "secret"));
        cluster.await("the end of the old connections", () -> {
            publish.run();
            return !carrier.text("CLIENT", "LIST").contains("user=old");
        });
        cluster.await("the last message", () -> messages.contains(sent.get(sent.size() - 1)));
        assertThat(messages).containsExactlyElementsOf(sent);
    }

    @Test
    @Tag("long")
    void shouldResubscribeAfterACrashAndAfterARemoval() {
        try (TestCluster own = startCluster(1, 3)) {
            TestNode primary = own.node(0);
            // The client chooses the node. Only a replica can be removed.
            for (int attempt = 0, faults = 0; faults < 2; attempt++) {
                String channel = "news" + attempt;
                messages.clear();
                connect(own).call("SUBSCRIBE", channel).join();
                TestNode carrier = carrier(own, channel);
                if (carrier != primary && faults++ == 0) {
                    String id = carrier.id().toString();
                    own.nodes().stream()
                            .filter(node -> node != carrier)
                            .forEach(node -> node.text("CLUSTER", "FORGET", id));
                    carrier.text("CLUSTER", "RESET", "SOFT");
                    awaitMessage(own, primary, channel);
                } else if (carrier != primary) {
                    carrier.kill();
                    awaitMessage(own, primary, channel);
                }
                close();
            }
        }
    }

    @Test
    @Tag("long")
    void shouldNotFollowAReusedAddressIntoAnotherCluster() {
        try (TestCluster own = startCluster(2, 1)) {
            TestNode dying = own.primaries().get(1);
            TestNode stranger = cluster.primaries().get(1);
            TestNode successor = dying.replicas().get(0);
            String key = keyAt(dying) + "reused";
            AtomicBoolean isReused = new AtomicBoolean();
            ClusterClient client = connect(ClusterClient.builder(own.uris().get(0))
                    .addressMapping(address ->
                            isReused.get() && address.getPort() == dying.port() ? stranger.address() : address));
            client.call("SET", key, "before").join();
            isReused.set(true);
            dying.kill();
            CompletableFuture<RespValue> write = client.call("SET", key, "after");
            successor.text("CLUSTER", "FAILOVER", "TAKEOVER");
            assertThat(write.join().text()).isEqualTo("OK");
            assertThat(successor.text("GET", key)).isEqualTo("after");
            assertThat(stranger.text("GET", key)).isNull();
        }
    }

    @Test
    @Tag("long")
    void shouldAdoptAClusterThatWasRebuiltBehindTheSeed() {
        try (TestCluster former = startCluster(2, 0)) {
            int seedPort = former.node(0).port();
            AtomicBoolean isRebuilt = new AtomicBoolean();
            ClusterClient client = connect(ClusterClient.builder(former.uris().get(0))
                    .addressMapping(address -> isRebuilt.get() && address.getPort() == seedPort
                            ? cluster.node(0).address()
                            : address));
            client.call("SET", "rebuilt", "before").join();
            former.nodes().forEach(TestNode::kill);
            isRebuilt.set(true);
            cluster.await(
                    "the write",
                    () -> !client.call(VALUE, "SET", "rebuilt", "after").join().isError());
            assertThat(cluster.primaryOf("rebuilt").text("GET", "rebuilt")).isEqualTo("after");
        }
    }
}

package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Credentials;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each call gets its own reply where Redis omits a reply or adds one. */
@Live
@Timeout(180)
class MatchingRepliesIT {
    private static final int THREADS = 16;
    private static final int REFUSALS = 50;
    private static final Pattern AUTH_CALLS = Pattern.compile("cmdstat_auth:calls=(\\d+)");
    private static final ClientOptions PATIENT = ClientOptions.DEFAULT.withTimeout(Duration.ofMinutes(1));

    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder()
                .primaries(2)
                .replicas(0)
                .nodeTimeout(Duration.ofSeconds(60))
                .start();
    }

    /** Redis 7.2 and later omit the error of AUTH while an earlier reply is unsent. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldMatchRepliesWhileAPasswordIsRefusedAndThenAccepted(int protocol) throws Exception {
        for (TestNode node : cluster.nodes()) {
            node.text("ACL", "SETUSER", "former", "reset", "on", ">old", "~*", "+@all");
            node.text("ACL", "SETUSER", "next", "reset", "on", "~*", "+@all");
            node.text("CONFIG", "RESETSTAT");
        }
        AtomicReference<Supplier<Credentials>> current = new AtomicReference<>(() -> new Credentials("former", "old"));
        AtomicBoolean isOver = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (ClusterClient client = ClusterClient.builder(cluster.addresses().get(0))
                .options(PATIENT.withProtocol(protocol))
                .credentials(() -> current.get().get(), Duration.ofMillis(10))
                .connect()) {
            List<Future<?>> readers = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                String key = "profile:" + i;
                client.call(STRING, "SET", key, "data of " + key).join();
                readers.add(threads.submit(() -> {
                    do {
                        assertThat(client.call(STRING, "GET", key).join()).isEqualTo("data of " + key);
                    } while (!isOver.get());
                }));
            }

            // Each change is sent at once, whereas one refused password would be retried with backoff.
            AtomicInteger changes = new AtomicInteger();
            current.set(() -> new Credentials("next", "early" + changes.incrementAndGet()));
            for (TestNode node : cluster.nodes()) {
                cluster.await("refused passwords", () -> hasFailed(readers) || authCalls(node) > REFUSALS);
            }
            current.set(() -> new Credentials("next", "new"));
            for (TestNode node : cluster.nodes()) {
                node.text("ACL", "SETUSER", "next", ">new");
                cluster.await(
                        "the new user on each connection",
                        () -> hasFailed(readers) || !node.text("CLIENT", "LIST").contains("user=former"));
            }

            isOver.set(true);
            for (Future<?> reader : readers) {
                reader.get();
            }
            assertThat(client.counters().join().closedConnections()).doesNotContainKeys("lost", "silent", "unreadable");
        } finally {
            isOver.set(true);
            threads.shutdown();
        }
    }

    /** Redis 8.8 would send the old value and then an error. */
    @Test
    void shouldRefuseSetWithGetAndAShortDigest() {
        try (ClusterClient client = ClusterClient.builder(cluster.addresses().get(0))
                .options(PATIENT)
                .connect()) {
            client.call(STRING, "SET", "{app}page", "first").join();
            CompletableFuture<?> set =
                    client.call("SET", "{app}page", "second", "IFDEQ", Long.toHexString(0x0a1b2c3d4e5f6071L), "GET");
            CompletableFuture<String> get = client.call(STRING, "GET", "{app}page");
            assertThat(get.join()).isEqualTo("first");
            assertThatThrownBy(set::join).hasMessageContaining("digest of 16 hexadecimal digits");
        }
    }

    private static boolean hasFailed(List<Future<?>> readers) {
        return readers.stream().anyMatch(Future::isDone);
    }

    private static int authCalls(TestNode node) {
        Matcher calls = AUTH_CALLS.matcher(node.text("INFO", "commandstats"));
        return calls.find() ? Integer.parseInt(calls.group(1)) : 0;
    }
}

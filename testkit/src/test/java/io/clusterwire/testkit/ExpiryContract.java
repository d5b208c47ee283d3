package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What {@link TestCluster#shortenExpiries} promises on both back ends. No assertion after the call waits. */
@Execution(ExecutionMode.CONCURRENT)
abstract class ExpiryContract {
    static final Duration HOUR = Duration.ofHours(1);

    abstract ClusterBuilder builder();

    ClusterBuilder single() {
        return builder().primaries(1).replicas(0);
    }

    /** Stores a key, and returns the time of its expiry. */
    static long store(TestCluster cluster, String key, Duration time) {
        TestNode primary = cluster.primaryOf(key);
        primary.text("SET", key, "1", "PX", "" + time.toMillis());
        return expiryOf(cluster, key);
    }

    static long expiryOf(TestCluster cluster, String key) {
        return cluster.primaryOf(key).call("PEXPIRETIME", key).longValue();
    }

    /** Stores keys that have an hour to live. Their names are not valid UTF-8. */
    static void storeMany(PlainClient client, int count) throws IOException {
        StringBuilder requests = new StringBuilder();
        for (int i = 0; i < count; i++) {
            requests.append(PlainClient.request("SET {a}\u00ff\0\r\n" + i + " 1 EX 3600"));
        }
        client.write(requests.toString());
        for (int i = 0; i < count; i++) {
            assertThat(client.read()).isEqualTo("+OK");
        }
    }

    @Test
    void dueKeysAreGoneAndOthersHaveLessTimeAtAllNodes() throws IOException {
        try (TestCluster cluster = builder().primaries(2).start();
                PlainClient client = new PlainClient(cluster.primaryOf("a").address())) {
            storeMany(client, 1200);
            store(cluster, "{b}code", HOUR);
            long first = store(cluster, "{a}session", HOUR.multipliedBy(3));
            long second = store(cluster, "{b}session", HOUR.multipliedBy(2));
            cluster.primaryOf("a").text("SET", "{a}name", "Ada");

            cluster.shortenExpiries(HOUR);

            assertThat(cluster.primaryOf("a").replicas().get(0).text("DBSIZE")).isEqualTo("2");
            assertThat(cluster.primaryOf("b").replicas().get(0).text("DBSIZE")).isEqualTo("1");
            assertThat(expiryOf(cluster, "{a}session")).isEqualTo(first - HOUR.toMillis());
            assertThat(expiryOf(cluster, "{b}session")).isEqualTo(second - HOUR.toMillis());
            assertThat(expiryOf(cluster, "{a}name")).isEqualTo(-1);
            try (PlainClient reader =
                    new PlainClient(cluster.primaryOf("a").replicas().get(0).address())) {
                reader.call("READONLY");
                assertThat(reader.call("PEXPIRETIME {a}session")).isEqualTo(":" + (first - HOUR.toMillis()));
            }
        }
    }

    @Test
    void aCodeExpires() {
        try (TestCluster cluster = single().start()) {
            cluster.primaryOf("code").text("SET", "code", "1234", "EX", "300");
            cluster.shortenExpiries(Duration.ofMinutes(5));
            assertThat(cluster.primaryOf("code").text("GET", "code")).isNull();
        }
    }

    @Test
    void zeroNegativeAndHugeTimes() {
        TestCluster cluster = single().start();
        try (cluster) {
            long expiry = store(cluster, "key", HOUR);
            cluster.node(0).text("SET", "last", "1", "PXAT", "" + (Long.MAX_VALUE - 1));
            cluster.node(0).text("SET", "kept", "1");

            cluster.shortenExpiries(Duration.ZERO);
            cluster.shortenExpiries(Duration.ofNanos(999_999));
            assertThatThrownBy(() -> cluster.shortenExpiries(Duration.ofNanos(-1)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(expiryOf(cluster, "key")).isEqualTo(expiry);

            cluster.shortenExpiries(Duration.ofMillis(1));
            assertThat(expiryOf(cluster, "key")).isEqualTo(expiry - 1);

            cluster.shortenExpiries(ChronoUnit.FOREVER.getDuration());
            assertThat(cluster.node(0).text("DBSIZE")).isEqualTo("1");
        }
        assertThatThrownBy(() -> cluster.shortenExpiries(HOUR)).hasMessage("the cluster is closed");
    }

    @Test
    void theTimesOfParallelCallsAddUp() {
        try (TestCluster cluster = single().start()) {
            long expiry = store(cluster, "key", HOUR);
            IntStream.range(0, 20).parallel().forEach(i -> cluster.shortenExpiries(Duration.ofSeconds(1)));
            assertThat(expiryOf(cluster, "key")).isEqualTo(expiry - 20_000);
        }
    }

    @Test
    void bothEndsOfAHeldMoveAreShortenedOnce() throws IOException {
        try (TestCluster cluster = builder().primaries(2).replicas(0).start();
                PlainClient client = new PlainClient(cluster.primaryOf("a").address())) {
            storeMany(client, 100);
            store(cluster, "{a}due", HOUR);
            long moved = store(cluster, "{a}moved", HOUR.multipliedBy(2));
            long left = store(cluster, "{a}left", HOUR.multipliedBy(2));
            HeldMove move = cluster.holdMove("{a}due");
            move.moveKeys("{a}moved");

            cluster.shortenExpiries(HOUR);

            assertThat(List.of(move.source(), move.target()))
                    .allSatisfy(node -> assertThat(node.text("DBSIZE")).isEqualTo("1"));
            move.finish();
            // MIGRATE sends a time to live, so the expiry moves by the time in transit.
            long minute = 60_000;
            assertThat(moved - expiryOf(cluster, "{a}moved")).isBetween(59 * minute, 61 * minute);
            assertThat(left - expiryOf(cluster, "{a}left")).isBetween(59 * minute, 61 * minute);
        }
    }

    @Test
    @Tag("long")
    void aHeldMoveIsShortenedOrRefusedAfterAFailoverOfItsTarget() {
        try (TestCluster cluster = builder().primaries(2).start()) {
            store(cluster, "{a}due", HOUR);
            HeldMove move = cluster.holdMove("{a}due");
            move.target().failOver();
            try {
                cluster.shortenExpiries(HOUR);
            } catch (IllegalStateException e) { // Redis has forgotten the move, and hides the key.
                assertThat(e).hasMessageContaining("moveKeys()");
                move.moveKeys();
                cluster.shortenExpiries(HOUR);
            }
            move.finish();
            assertThat(cluster.primaryOf("a").text("DBSIZE")).isEqualTo("0");
        }
    }

    @Test
    void nothingChangesWhileAPrimaryIsUnreachable() {
        try (TestCluster cluster =
                builder().primaries(2).replicas(0).nodeTimeout(HOUR).start()) {
            long expiry = store(cluster, "b", HOUR);
            TestNode other = cluster.primaryOf("a");
            Runnable refusal = () -> assertThatThrownBy(() -> cluster.shortenExpiries(HOUR))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("not all slots are served");

            other.freeze();
            refusal.run();
            other.resume();
            other.startLoading();
            refusal.run();
            other.kill();
            refusal.run();
            assertThat(expiryOf(cluster, "b")).isEqualTo(expiry);
            cluster.primaryOf("b").kill();
            refusal.run();
        }
    }

    @Test
    @Tag("long")
    void replicasWithAFaultFollowLater() {
        try (TestCluster cluster = builder().primaries(1).replicas(2).start()) {
            store(cluster, "key", HOUR);
            cluster.awaitReplication();
            cluster.node(1).pauseReplication();
            cluster.node(2).kill();

            cluster.shortenExpiries(HOUR);

            assertThat(cluster.node(0).text("DBSIZE")).isEqualTo("0");
            assertThat(cluster.node(1).text("DBSIZE")).isEqualTo("1");
            cluster.node(1).resumeReplication();
            cluster.node(2).restart();
            cluster.awaitReplication();
            assertThat(cluster.nodes()).allMatch(node -> node.text("DBSIZE").equals("0"));
        }
    }

    @Test
    void theFaultsOfAProxyDoNotApply() {
        try (TestCluster cluster = single().proxied().password("secret").start()) {
            store(cluster, "key", HOUR);
            cluster.node(0).failCommand("PEXPIRE", "ERR injected");
            cluster.node(0).delayReplies(HOUR);
            cluster.shortenExpiries(HOUR);
            assertThat(cluster.node(0).text("DBSIZE")).isEqualTo("0");
        }
    }
}

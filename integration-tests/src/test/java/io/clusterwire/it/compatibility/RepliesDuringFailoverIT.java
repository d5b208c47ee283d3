package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks CLUSTER SHARDS, SLOTS and NODES of every node throughout a failover, beside a writer. Each slot has an owner
 * at all times.
 */
@Live
@Tag("long")
@Timeout(600)
class RepliesDuringFailoverIT {
    private static final Duration NO_AUTOMATIC_FAILOVER = Duration.ofMinutes(1);

    @AutoClose
    private TestCluster cluster;

    private ClusterClient writer;
    private CompletableFuture<?> write = CompletableFuture.completedFuture(null);

    private void start(Duration nodeTimeout) {
        cluster = LiveServers.builder()
                .servers(Programs.server())
                .primaries(3)
                .replicas(1)
                .nodeTimeout(nodeTimeout)
                .start();
        writer = ClusterClient.builder(cluster.uris().get(1)).connect();
    }

    @AfterEach
    void closeWriter() {
        if (writer != null) {
            writer.closeAsync(Duration.ZERO).join();
        }
    }

    @Test
    void shouldFindNoGapWhileARunningPrimaryIsReplaced() {
        start(NO_AUTOMATIC_FAILOVER);
        for (String key : List.of("a", "b", "c")) {
            for (String command : List.of("CLUSTER FAILOVER", "CLUSTER FAILOVER TAKEOVER")) {
                TestNode former = cluster.primaryOf(key);
                TestNode replica = former.replicas().get(0);
                replica.text(command.split(" "));
                checkUntil(
                        key,
                        view -> owns(view, replica, key)
                                && replica.id().equals(line(view, former).primaryId()));
                cluster.awaitStable();
            }
        }
    }

    @Test
    void shouldFindNoGapAfterAForcedFailover() {
        start(NO_AUTOMATIC_FAILOVER);
        TestNode former = cluster.primaryOf("a");
        TestNode replica = former.replicas().get(0);
        former.kill();
        replica.text("CLUSTER", "FAILOVER", "FORCE");
        checkUntil("a", view -> owns(view, replica, "a"));

        ClusterView shards = shards(replica);
        assertThat(ClusterCheck.standard().check(shards).state()).isNotEqualTo(CheckReport.State.DOWN);
        // Before 7.2, each primary is a shard of its own.
        assertThat(shards.ambiguousShards()).hasSize(replica.version().isAtLeast(7, 2, 0) ? 1 : 0);
    }

    @Test
    void shouldFindNoGapInAnAutomaticFailover() {
        start(Duration.ofSeconds(1));
        TestNode former = cluster.primaryOf("a");
        TestNode replica = former.replicas().get(0);
        former.kill();
        checkUntil("a", view -> owns(view, replica, "a"));

        // Now both primaries of the shard have failed.
        replica.kill();
        TestNode observer = running().get(0);
        cluster.await("the failure", () -> line(observer.view(), replica).hasFlag(ClusterNode.FAIL));
        CheckReport report = ClusterCheck.standard().check(shards(observer));
        assertThat(report.state()).isEqualTo(CheckReport.State.DOWN);
        assertThat(report.findings().map(Finding::code))
                .contains(Finding.FAILED_PRIMARY)
                .doesNotContain(Finding.UNCOVERED_SLOTS);
    }

    /** Checks the replies of all nodes, alone and together, until CLUSTER NODES of each meets the condition. */
    private void checkUntil(String key, Predicate<ClusterView> condition) {
        long start = System.nanoTime();
        boolean done;
        do {
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMinutes(2));
            if (write.isDone()) {
                write = writer.call("INCR", key);
            }
            done = true;
            Map<String, ClusterView> all = new LinkedHashMap<>();
            for (TestNode node : running()) {
                ClusterView nodes = ReplyReader.NODES.read(node.call("CLUSTER", "NODES"));
                done &= condition.test(nodes);
                all.put("NODES " + node, nodes);
                all.put("SHARDS " + node, shards(node));
                all.put(
                        "SLOTS " + node,
                        ReplyReader.viewOfSlots(ReplyReader.SLOTS.read(node.call("CLUSTER", "SLOTS"))));
            }
            all.forEach((name, view) -> assertFindsNoGap(Map.of(name, view)));
            assertFindsNoGap(all);
        } while (!done);
    }

    private static void assertFindsNoGap(Map<String, ClusterView> views) {
        assertThat(ClusterCheck.standard().check(views).findings())
                .as("%s", views)
                .noneMatch(finding -> finding.code().equals(Finding.UNCOVERED_SLOTS));
    }

    private List<TestNode> running() {
        return cluster.nodes().stream().filter(TestNode::isRunning).toList();
    }

    private static ClusterView shards(TestNode node) {
        return ReplyReader.viewOfShards(ReplyReader.SHARDS.read(node.call("CLUSTER", "SHARDS")));
    }

    private static ClusterNode line(ClusterView view, TestNode node) {
        return view.node(node.id()).orElseThrow();
    }

    private static boolean owns(ClusterView view, TestNode node, String key) {
        return line(view, node).slots().contains(SlotHash.slot(key));
    }
}

package io.clusterwire.it.node;

import static io.clusterwire.it.node.Scenarios.awaitFlag;
import static io.clusterwire.it.node.Scenarios.awaitPrimary;
import static io.clusterwire.it.node.Scenarios.awaitReplica;
import static io.clusterwire.it.node.Scenarios.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios of the servers' own tests with five primaries and five replicas. */
@Tag("long")
@Tag("valkey-only")
@Tag("release-only")
class FailoverScenariosIT {
    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = Scenarios.builder().primaries(5).start();
    }

    @AfterEach
    void heal() {
        List<TestNode> frozen = new ArrayList<>(cluster.nodes());
        frozen.removeAll(Scenarios.reachable(cluster));
        Scenarios.resumeTogether(frozen);
        cluster.awaitStable();
    }

    private static TestNode replica(TestNode primary) {
        return primary.replicas().get(0);
    }

    @Test
    void twoReplicasStop() {
        List<TestNode> primaries = cluster.primaries();
        TestNode one = replica(primaries.get(0));
        TestNode other = replica(primaries.get(1));
        one.freeze();
        other.freeze();
        awaitFlag(cluster, one, ClusterNode.FAIL);
        awaitFlag(cluster, other, ClusterNode.FAIL);
        assertThat(Scenarios.reachable(cluster)).allMatch(TestNode::isServing);
    }

    @Test
    void aPrimaryStops() {
        TestNode primary = cluster.primaries().get(0);
        TestNode replica = replica(primary);
        String key = Scenarios.key(primary);
        primary.text("SET", key, "value");
        awaitCopy(primary);
        long epoch = Scenarios.self(primary).configEpoch();
        primary.freeze();
        awaitPrimary(cluster, replica);
        awaitState(cluster, "ok");
        assertThat(Scenarios.self(replica).configEpoch()).isGreaterThan(epoch);
        assertThat(replica.text("GET", key)).isEqualTo("value");
        primary.resume();
        awaitReplica(cluster, primary, replica);
    }

    private static void awaitCopy(TestNode primary) {
        cluster.awaitReplication();
        cluster.await("a copy", () -> "1".equals(primary.text("WAIT", "1", "1000")));
    }

    @Test
    void twoPrimariesStop() {
        List<TestNode> primaries = cluster.primaries().subList(0, 2);
        TestNode one = replica(primaries.get(0));
        TestNode other = replica(primaries.get(1));
        primaries.forEach(TestNode::freeze);
        awaitPrimary(cluster, one);
        awaitPrimary(cluster, other);
        awaitState(cluster, "ok");
    }

    @Test
    void randomNodesRestart() {
        Random random = new Random(5);
        for (int i = 0; i < 5; i++) {
            TestNode primary = cluster.primaries().get(0);
            String key = Scenarios.key(primary);
            String value = "value" + i;
            primary.text("SET", key, value);
            awaitCopy(primary);
            TestNode restarted = random.nextBoolean() ? primary : replica(primary);
            TestNode owner = restarted == primary ? replica(primary) : primary;
            restarted.kill();
            awaitPrimary(cluster, owner);
            cluster.await("the value", () -> owner.text("GET", key).equals(value));
            restarted.restart();
            cluster.awaitStable();
            long current = Long.parseLong(restarted.info("cluster_current_epoch"));
            assertThat(current).isGreaterThanOrEqualTo(Scenarios.self(restarted).configEpoch());
        }
    }

    @Test
    void aPrimaryAndItsSuccessorStop() {
        TestNode primary = cluster.primaries().get(0);
        TestNode successor = replica(primary);
        primary.freeze();
        awaitPrimary(cluster, successor);
        awaitState(cluster, "ok");
        successor.freeze();
        awaitState(cluster, "fail");
        primary.resume();
        awaitReplica(cluster, primary, successor); // Others send it an UPDATE.
        successor.resume();
        awaitState(cluster, "ok");
    }

    @Test
    void manualFailoverUnderLoad() throws Exception {
        TestNode primary = cluster.primaries().get(0);
        TestNode replica = replica(primary);
        String key = Scenarios.key(primary) + ":counter";
        primary.text("SET", key, "0");
        int[] confirmed = {0};
        Thread writer = new Thread(() -> {
            try (Connection connection = LiveServers.connect(primary)) {
                while (!connection.call("INCR", key).isError()) {
                    confirmed[0]++;
                }
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        writer.start();
        cluster.await("the first write", () -> !primary.text("GET", key).equals("0"));
        failOver(replica, "");
        writer.join();
        assertThat(confirmed[0]).isPositive();
        cluster.await("all writes", () -> replica.text("GET", key).equals("" + confirmed[0]));
        failOver(primary, "");
        failOver(replica, "");
    }

    /** Requests a failover until it succeeds: some voters refuse it for two node timeouts after the last one. */
    private static void failOver(TestNode replica, String mode) {
        long[] requested = {0};
        cluster.await("the failover to " + replica, () -> {
            boolean isReplica = !replica.info("role").equals("master");
            if (isReplica && System.nanoTime() - requested[0] > TimeUnit.SECONDS.toNanos(6)) {
                requested[0] = System.nanoTime();
                replica.text(
                        mode.isEmpty()
                                ? new String[] {"CLUSTER", "FAILOVER"}
                                : new String[] {"CLUSTER", "FAILOVER", mode});
            }
            return !isReplica;
        });
    }

    @Test
    void failoverWhileThePrimaryIsBlocked() throws Exception {
        TestNode primary = cluster.primaries().get(0);
        TestNode replica = replica(primary);
        primary.freeze();
        replica.text("CLUSTER", "FAILOVER");
        TimeUnit.SECONDS.sleep(1);
        assertThat(replica.info("role")).isEqualTo("slave");
        replica.text("CLUSTER", "FAILOVER", "FORCE");
        awaitPrimary(cluster, replica);
        primary.resume();
        awaitReplica(cluster, primary, replica);
    }

    @Test
    void takeoverWithoutAMajority() {
        List<TestNode> primaries = cluster.primaries().subList(0, 3);
        List<TestNode> replicas =
                List.of(replica(primaries.get(0)), replica(primaries.get(1)), replica(primaries.get(2)));
        primaries.forEach(TestNode::freeze);
        awaitState(cluster, "fail");
        for (TestNode replica : replicas) {
            assertThat(replica.info("role")).isEqualTo("slave");
        }
        for (TestNode replica : replicas) {
            // An error if it has been elected: the first takeover restores the majority.
            replica.call("CLUSTER", "FAILOVER", "TAKEOVER");
            awaitPrimary(cluster, replica);
        }
        awaitState(cluster, "ok");
        Scenarios.resumeTogether(primaries);
        for (int i = 0; i < 3; i++) {
            awaitReplica(cluster, primaries.get(i), replicas.get(i));
        }
    }

    /** Another primary claims a slot with a newer epoch: its former owner deletes the keys. */
    @Test
    void aSlotIsClaimed() {
        TestNode from = cluster.primaries().get(0);
        TestNode replica = replica(from);
        TestNode to = cluster.primaries().stream()
                .filter(node -> node != from)
                .findFirst()
                .orElseThrow();
        String key = Scenarios.key(from);
        String slot = "" + from.slots().nextSet(0);
        from.text("SET", key, "value");
        to.text("CLUSTER", "BUMPEPOCH");
        to.text("CLUSTER", "SETSLOT", slot, "NODE", to.id().toString());
        awaitNoKey(from, slot);
        if (from.version().isAtLeast(8, 0, 0)) { // The replica of a Redis 7.0 server keeps the keys.
            awaitNoKey(replica, slot);
        }
    }

    private static void awaitNoKey(TestNode node, String slot) {
        cluster.await("no key at " + node, () -> "0".equals(node.text("CLUSTER", "COUNTKEYSINSLOT", slot)));
    }
}

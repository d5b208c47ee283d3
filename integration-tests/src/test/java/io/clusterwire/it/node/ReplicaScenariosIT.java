package io.clusterwire.it.node;

import static io.clusterwire.it.node.Scenarios.awaitPrimary;
import static io.clusterwire.it.node.Scenarios.awaitReplica;
import static io.clusterwire.it.node.Scenarios.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios of the servers' own tests with three primaries and six replicas. */
@Tag("long")
@Tag("release-only")
@Tag("valkey-only")
class ReplicaScenariosIT {
    /** The better replica starts its election a fifteenth of this earlier: enough on a busy machine. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);

    private static final int WRITES = 3000;
    private static final String LONG_VALUE = "x".repeat(10_000);

    @AutoClose
    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = LiveServers.mixed().replicas(2).nodeTimeout(NODE_TIMEOUT).start();
    }

    /** The successor stops as soon as it is elected: the third node of the shard takes over. */
    @Test
    void aPrimaryAndItsSuccessorStop() {
        TestNode primary = cluster.primaries().get(0);
        List<TestNode> replicas = primary.replicas();
        primary.freeze();
        TestNode first = awaitSuccessor(replicas);
        first.freeze();
        awaitPrimary(cluster, replicas.get(first == replicas.get(0) ? 1 : 0));
        awaitState(cluster, "ok");
    }

    private TestNode awaitSuccessor(List<TestNode> replicas) {
        TestNode[] successor = new TestNode[1];
        cluster.await("a successor", () -> {
            for (TestNode replica : replicas) {
                successor[0] = replica.info("role").equals("master") ? replica : successor[0];
            }
            return successor[0] != null;
        });
        return successor[0];
    }

    /** A replica stops reading: more is written than the buffers of its connection hold. */
    @Test
    void theReplicaWithMoreDataWins() throws Exception {
        TestNode primary = cluster.primaries().get(0);
        List<TestNode> replicas = primary.replicas();
        TestNode late = replicas.get(0);
        TestNode current = replicas.get(1);
        late.freeze();
        String key = Scenarios.key(primary);
        try (Connection connection = LiveServers.connect(primary)) {
            for (int i = 0; i < WRITES; i++) {
                connection.text("SET", key, LONG_VALUE + i);
            }
            assertThat(connection.call("WAIT", "1", "10000")).isEqualTo(RespScalar.of(1));
        }
        primary.freeze();
        late.resume();
        assertThat(awaitSuccessor(replicas)).isEqualTo(current);
        awaitState(cluster, "ok");
        assertThat(current.text("GET", key)).isEqualTo(LONG_VALUE + (WRITES - 1));
    }

    @Test
    void bothReplicasOfAPrimaryStop() {
        TestNode primary = cluster.primaries().get(0);
        List<TestNode> replicas = primary.replicas();
        replicas.forEach(TestNode::freeze);
        cluster.await(
                "a replica of another primary",
                () -> primary.replicas().size() == 1
                        && primary.view().replicasOf(primary.id()).size() == replicas.size() + 1);
        for (TestNode each : cluster.primaries()) {
            assertThat(each.replicas()).isNotEmpty();
        }
    }

    /** Another primary claims all slots of a node, which then replicates it. */
    @Test
    void aPrimaryLosesItsLastSlot() throws IOException {
        TestNode from = cluster.primaries().get(0);
        List<TestNode> replicas = from.replicas();
        TestNode to = cluster.primaries().get(1);
        SlotSet slots = from.slots();
        to.text("CLUSTER", "BUMPEPOCH");
        try (Connection connection = LiveServers.connect(to)) {
            for (int slot = slots.nextSet(0); slot < SlotHash.SLOT_COUNT; slot = slots.nextSet(slot + 1)) {
                connection.text("CLUSTER", "SETSLOT", "" + slot, "NODE", to.id().toString());
            }
        }
        awaitReplica(cluster, from, to);
        for (TestNode replica : replicas) {
            awaitReplica(cluster, replica, to);
        }
    }
}

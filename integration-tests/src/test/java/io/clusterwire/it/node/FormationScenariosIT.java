package io.clusterwire.it.node;

import static io.clusterwire.it.node.Scenarios.awaitFlag;
import static io.clusterwire.it.node.Scenarios.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios of the servers' own tests in which nodes meet, leave, and are too few for a majority. */
@Tag("long")
@Tag("redis-only")
class FormationScenariosIT {

    @Test
    void nodesMeetInAChainShareTheSlotsAndOneLeaves() {
        try (TestCluster cluster = Scenarios.builder().unformed(5).start()) {
            List<TestNode> nodes = cluster.nodes();
            for (int i = 1; i < nodes.size(); i++) {
                nodes.get(i - 1)
                        .text("CLUSTER", "MEET", "127.0.0.1", "" + nodes.get(i).port());
            }
            for (TestNode node : nodes) {
                cluster.await(
                        node + " to know all",
                        () -> node.view().nodes().stream()
                                        .filter(each -> each.linkState().equals(ClusterNode.CONNECTED)
                                                && !each.hasFlag(ClusterNode.HANDSHAKE))
                                        .count()
                                == nodes.size());
            }
            assertThat(nodes).allMatch(node -> node.info("cluster_state").equals("fail"));

            Random random = new Random(1);
            List<List<String>> slots = new ArrayList<>();
            nodes.forEach(node -> slots.add(new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"))));
            for (int slot = 0; slot < SlotHash.SLOT_COUNT; slot++) {
                slots.get(random.nextInt(nodes.size())).add("" + slot);
            }
            for (int i = 0; i < nodes.size(); i++) {
                nodes.get(i).text(slots.get(i).toArray(String[]::new));
            }
            awaitState(cluster, "ok");
            cluster.await(
                    "distinct epochs",
                    () -> nodes.get(0).view().nodes().stream()
                                    .map(ClusterNode::configEpoch)
                                    .distinct()
                                    .count()
                            == nodes.size());
            leave(cluster, nodes.get(4), nodes.subList(0, 4));
        }
    }

    private static void leave(TestCluster cluster, TestNode node, List<TestNode> others) {
        String epoch = node.info("cluster_current_epoch");
        NodeId id = node.id();
        node.text("CLUSTER", "RESET");
        assertThat(node.info("cluster_current_epoch")).isEqualTo(epoch);
        node.text("CLUSTER", "RESET", "HARD");
        assertThat(node.text("CLUSTER", "MYID")).isNotEqualTo(id.toString());
        for (TestNode other : others) {
            if (other.view().node(id).isPresent()) { // From Redis 7.2 on, one FORGET reaches all nodes.
                other.text("CLUSTER", "FORGET", id.toString());
            }
        }
        for (TestNode other : others) {
            cluster.await(other + " to forget", () -> other.view().node(id).isEmpty());
        }
    }

    /** Two of three primaries stop: one node cannot declare them failed. */
    @Test
    void noMajority() {
        try (TestCluster cluster = Scenarios.builder().replicas(0).start()) {
            List<TestNode> nodes = cluster.nodes();
            nodes.get(0).freeze();
            nodes.get(1).freeze();
            awaitFlag(cluster, nodes.get(0), ClusterNode.SUSPECTED);
            awaitFlag(cluster, nodes.get(1), ClusterNode.SUSPECTED);
            awaitState(cluster, "fail");
            nodes.get(1).resume();
            awaitFlag(cluster, nodes.get(0), ClusterNode.FAIL);
            nodes.get(0).resume();
            cluster.awaitStable();
        }
    }

    /** With a single voter, only that one declares nodes failed; primaries without slots do not count. */
    @Test
    void oneVoter() {
        try (TestCluster cluster = Scenarios.builder().primaries(1).start()) {
            List<TestNode> nodes = cluster.nodes();
            boolean isAble = nodes.get(0).version().isAtLeast(7, 2, 5);
            Assumptions.assumeTrue(isAble, "Redis 7.0 marks no node as failed without a second voter");
            nodes.get(1).freeze();
            awaitFlag(cluster, nodes.get(1), ClusterNode.FAIL);
            assertThat(Scenarios.reachable(cluster)).allMatch(TestNode::isServing);
            nodes.get(1).resume();
            cluster.awaitStable();
            assertThat(nodes.get(0).view().nodes().stream()
                            .map(ClusterNode::flags)
                            .collect(Collectors.toSet()))
                    .noneMatch(flags -> flags.contains(ClusterNode.FAIL));
        }
    }
}

package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.ServerNode;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scenarios of the servers' own tests in which nodes meet, leave, and are too few for a majority. */
@Tag("long")
@ExtendWith(MixedNodes.class)
class FormationScenariosIT {

    @Test
    void nodesMeetInAChainShareTheSlotsAndOneLeaves() throws IOException {
        try (Scene scene = Scene.unformed(5)) {
            List<ServerNode> nodes = scene.cluster.nodes();
            for (int i = 1; i < nodes.size(); i++) {
                nodes.get(i - 1)
                        .text("CLUSTER", "MEET", "127.0.0.1", "" + nodes.get(i).port());
            }
            for (ServerNode node : nodes) {
                Scene.await(
                        node + " to know all",
                        () -> node.view().nodes().stream()
                                        .filter(each -> each.linkState().equals(ClusterNode.CONNECTED)
                                                && !each.hasFlag(ClusterNode.HANDSHAKE))
                                        .count()
                                == nodes.size());
            }
            assertThat(scene.areAll("fail")).isTrue();

            Random random = new Random(1);
            List<List<String>> slots = new ArrayList<>();
            nodes.forEach(node -> slots.add(new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"))));
            for (int slot = 0; slot < SlotHash.SLOT_COUNT; slot++) {
                slots.get(random.nextInt(nodes.size())).add("" + slot);
            }
            for (int i = 0; i < nodes.size(); i++) {
                nodes.get(i).text(slots.get(i).toArray(String[]::new));
            }
            scene.awaitState("ok");
            Scene.await(
                    "distinct epochs",
                    () -> nodes.get(0).view().nodes().stream()
                                    .map(ClusterNode::configEpoch)
                                    .distinct()
                                    .count()
                            == nodes.size());
            leave(nodes.get(4), nodes.subList(0, 4));
        }
    }

    private static void leave(ServerNode node, List<ServerNode> others) throws IOException {
        String epoch = node.clusterInfo("cluster_current_epoch");
        NodeId id = node.id();
        node.text("CLUSTER", "RESET");
        assertThat(node.clusterInfo("cluster_current_epoch")).isEqualTo(epoch);
        node.text("CLUSTER", "RESET", "HARD");
        assertThat(node.text("CLUSTER", "MYID")).isNotEqualTo(id.toString());
        for (ServerNode other : others) {
            if (other.view().node(id).isPresent()) { // From Redis 7.2 on, one FORGET reaches all nodes.
                other.text("CLUSTER", "FORGET", id.toString());
            }
        }
        for (ServerNode other : others) {
            Scene.await(other + " to forget", () -> other.view().node(id).isEmpty());
        }
    }

    /** Two of three primaries stop: one node cannot declare them failed. */
    @Test
    void noMajority() throws IOException {
        try (Scene scene = Scene.start(3, 0)) {
            List<ServerNode> nodes = scene.cluster.nodes();
            scene.stop(nodes.get(0), nodes.get(1));
            scene.awaitFlag(nodes.get(0), ClusterNode.SUSPECTED);
            scene.awaitFlag(nodes.get(1), ClusterNode.SUSPECTED);
            scene.awaitState("fail");
            scene.resume(nodes.get(1));
            scene.awaitFlag(nodes.get(0), ClusterNode.FAIL);
            scene.heal();
        }
    }

    /** With a single voter, only that one declares nodes failed; primaries without slots do not count. */
    @Test
    void oneVoter() throws IOException {
        try (Scene scene = Scene.start(1, 1)) {
            List<ServerNode> nodes = scene.cluster.nodes();
            boolean isAble = nodes.get(0).version().isAtLeast(7, 2, 5);
            Assumptions.assumeTrue(isAble, "Redis 7.0 marks no node as failed without a second voter");
            scene.stop(nodes.get(1));
            scene.awaitFlag(nodes.get(1), ClusterNode.FAIL);
            assertThat(scene.areAll("ok")).isTrue();
            scene.heal();
            assertThat(nodes.get(0).view().nodes().stream()
                            .map(ClusterNode::flags)
                            .collect(Collectors.toSet()))
                    .noneMatch(flags -> flags.contains(ClusterNode.FAIL));
        }
    }
}

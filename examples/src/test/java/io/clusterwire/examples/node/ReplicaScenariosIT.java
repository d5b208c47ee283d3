package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Connection;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scenarios of the servers' own tests with three primaries and six replicas. */
@Tag("long")
@ExtendWith(MixedNodes.class)
class ReplicaScenariosIT {
    /** The better replica starts its election a fifteenth of this earlier: enough on a busy machine. */
    private static final long NODE_TIMEOUT = 15_000;

    private static final int WRITES = 3000;
    private static final String LONG_VALUE = "x".repeat(10_000);

    private Scene scene;

    @BeforeEach
    void start() throws IOException {
        scene = Scene.start(3, 2, NODE_TIMEOUT);
    }

    @AfterEach
    void end() {
        scene.close();
    }

    /** The successor stops as soon as it is elected: the third node of the shard takes over. */
    @Test
    void aPrimaryAndItsSuccessorStop() throws IOException {
        ServerNode primary = scene.primaryWith(2);
        List<ServerNode> replicas = scene.replicas(primary);
        scene.stop(primary);
        ServerNode first = awaitSuccessor(replicas);
        scene.stop(first);
        scene.awaitPrimary(replicas.get(first == replicas.get(0) ? 1 : 0));
        scene.awaitState("ok");
    }

    private static ServerNode awaitSuccessor(List<ServerNode> replicas) {
        ServerNode[] successor = new ServerNode[1];
        Scene.await("a successor", () -> {
            for (ServerNode replica : replicas) {
                successor[0] = replica.info("role").equals("master") ? replica : successor[0];
            }
            return successor[0] != null;
        });
        return successor[0];
    }

    /** A replica stops reading: more is written than the buffers of its connection hold. */
    @Test
    void theReplicaWithMoreDataWins() throws Exception {
        ServerNode primary = scene.primaryWith(2);
        List<ServerNode> replicas = scene.replicas(primary);
        ServerNode late = replicas.get(0);
        ServerNode current = replicas.get(1);
        scene.stop(late);
        String key = Scene.key(primary);
        try (Connection connection = primary.connect()) {
            for (int i = 0; i < WRITES; i++) {
                connection.text("SET", key, LONG_VALUE + i);
            }
            assertThat(connection.call("WAIT", "1", "10000")).isEqualTo(RespScalar.of(1));
        }
        scene.stop(primary);
        scene.resume(late);
        assertThat(awaitSuccessor(replicas)).isEqualTo(current);
        scene.awaitState("ok");
        assertThat(current.text("GET", key)).isEqualTo(LONG_VALUE + (WRITES - 1));
    }

    @Test
    void bothReplicasOfAPrimaryStop() throws IOException {
        ServerNode primary = scene.primaryWith(2);
        List<ServerNode> replicas = scene.replicas(primary);
        scene.stop(replicas.toArray(ServerNode[]::new));
        Scene.await(
                "a replica of another primary", () -> scene.replicas(primary).size() == 1);
        for (ServerNode each : scene.primaries()) {
            assertThat(scene.replicas(each)).isNotEmpty();
        }
    }

    /** Another primary claims all slots of a node, which then replicates it. */
    @Test
    void aPrimaryLosesItsLastSlot() throws IOException {
        ServerNode from = scene.primaryWith(1);
        List<ServerNode> replicas = scene.replicas(from);
        ServerNode to = scene.primaries().get(from == scene.primaries().get(0) ? 1 : 0);
        SlotSet slots = Scene.self(from).slots();
        to.text("CLUSTER", "BUMPEPOCH");
        try (Connection connection = to.connect()) {
            for (int slot = slots.nextSet(0); slot < SlotHash.SLOT_COUNT; slot = slots.nextSet(slot + 1)) {
                connection.text("CLUSTER", "SETSLOT", "" + slot, "NODE", to.id().toString());
            }
        }
        scene.awaitReplica(from, to);
        for (ServerNode replica : replicas) {
            scene.awaitReplica(replica, to);
        }
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.internal.backend.KitConnection;
import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends CLUSTER SETSLOT. Valkey blocks the connection of each command until its replicas have saved it, and gives up after two seconds. */
final class SetSlots {
    /** On several connections, the replicas save once for all. */
    private static final int CONNECTIONS = 32;

    private final Control control;

    SetSlots(Control control) {
        this.control = control;
    }

    /** Sets the state of slots at a primary. Retries while a replica is slow, up to the wait limit. The peer is null for STABLE. */
    void set(Node node, List<Integer> slots, String state, @Nullable Node peer) throws IOException {
        dropStalledReplicas(node);
        boolean hasFewConnections =
                control.cluster.backend.setup.value("maxclients").isPresent();
        int depth = hasFewConnections ? SlotMover.BATCH : SlotMover.BATCH / CONNECTIONS;
        long deadline =
                System.nanoTime() + control.cluster.backend.setup.waitLimit().toNanos();
        List<List<Object>> commands = slots.stream()
                .map(slot -> peer == null
                        ? List.<Object>of("CLUSTER", "SETSLOT", slot, state)
                        : List.<Object>of("CLUSTER", "SETSLOT", slot, state, peer.id()))
                .toList();
        while (!commands.isEmpty()) {
            List<RespValue> replies = control.send(node, commands, depth);
            List<List<Object>> again = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                RespValue reply = replies.get(i);
                if (reply.isError() && reply.text().startsWith("NOREPLICAS") && System.nanoTime() - deadline < 0) {
                    again.add(commands.get(i));
                } else {
                    KitConnection.checked(node, commands.get(i), reply);
                }
            }
            commands = again;
        }
    }

    /**
     * A frozen or paused replica would never confirm. Links cannot be told apart by node, so all are closed, and the
     * other replicas continue at once.
     */
    private void dropStalledReplicas(Node primary) throws IOException {
        List<Node> stalled = control.cluster.nodes().stream()
                .filter(node -> node.isFrozen() || node.isReplicationPaused())
                .toList();
        if (!stalled.isEmpty()) {
            Status status = control.status(primary);
            if (status.version().isValkey(8, 0)
                    && stalled.stream()
                            .anyMatch(replica -> status.linkOf(replica).isPresent())) {
                control.ask(primary, "CLIENT", "KILL", "TYPE", "replica");
                control.await("the other replicas of " + primary, new Goals(control)::replicated);
            }
        }
    }
}

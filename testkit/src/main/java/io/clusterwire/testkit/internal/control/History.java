package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the nodes have reported earlier, and CLUSTER FORGET, RESET or DELSLOTS can erase. Thread-safe. */
final class History {
    private final Map<Node, SlotSet> slots = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> known = new HashMap<>();
    private final Set<Node> replicas = new HashSet<>();

    synchronized void note(Status status) {
        SlotSet own = status.self().slots();
        if (!status.isPrimary()) {
            replicas.add(status.node());
        } else if (!own.isEmpty()) {
            replicas.remove(status.node());
            slots.replaceAll((node, former) -> former.minus(own));
            slots.merge(status.node(), own, SlotSet::union);
        }
        Set<NodeId> ids = known.computeIfAbsent(status.self().id(), id -> new HashSet<>());
        status.view().nodes().stream().map(ClusterNode::id).forEach(ids::add);
    }

    /** Returns the slots that a node was the last to claim. */
    synchronized SlotSet slotsOf(Node node) {
        return slots.getOrDefault(node, SlotSet.EMPTY);
    }

    /** Whether a node is a primary without slots because of CLUSTER RESET, or because it has lost its disk. */
    synchronized boolean hasLostRole(Status status) {
        return status.isPrimary()
                && status.self().slotCount() == 0
                && (replicas.contains(status.node()) || status.node().ids().size() > 1);
    }

    /** Whether a node no longer knows one of the others, and not because of its own CLUSTER RESET. */
    synchronized boolean hasForgotten(Status status, List<Node> others) {
        Set<NodeId> ids = known.getOrDefault(status.self().id(), Set.of());
        return (status.view().nodes().size() > 1 || status.self().slotCount() > 0)
                && others.stream()
                        .map(Node::id)
                        .anyMatch(
                                id -> ids.contains(id) && status.view().node(id).isEmpty());
    }
}

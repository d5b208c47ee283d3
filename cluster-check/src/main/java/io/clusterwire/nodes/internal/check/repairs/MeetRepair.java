package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets nodes meet. Primaries meet first: a replica that reaches a majority before its primary does can be elected, even
 * with old data. So each MEET by or with a replica follows those between primaries. A primary that has missed its own
 * replacement counts as a replica.
 *
 * <p>The order alone is not enough, because primaries that have met flag the others as failed for up to two node
 * timeouts. The script waits after each MEET until that flag is gone.
 */
final class MeetRepair {
    private final Collection<ViewFacts> views;
    /** The line of each node in its own view. */
    private final Map<NodeId, ClusterNode> ownLines = new HashMap<>();
    /** The nodes that list a former address for themselves. */
    private final Set<NodeId> moved = new HashSet<>();
    /** The results of {@link #isReplica}. */
    private final Map<NodeId, Boolean> replicas = new HashMap<>();

    MeetRepair(Collection<ViewFacts> views) {
        this.views = views;
        views.forEach(facts -> facts.view.myself().ifPresent(node -> ownLines.put(node.id(), node)));
        views.stream()
                .filter(facts -> facts.moved)
                .forEach(facts -> moved.add(facts.view.myself().orElseThrow().id()));
    }

    /** Lets {@code lacking} meet a node that it does not know, or knows without an address. */
    List<Repair> meet(NodeCli node, NodeCli lacking) {
        return List.of(meet(joinsReplica(node, lacking) ? Repair.Kind.MEET_REPLICA : Repair.Kind.MEET, node, lacking));
    }

    /** Lets a member meet a stray node, which keeps the slots that it claims. */
    static List<Repair> meetStray(NodeCli stray, NodeCli member) {
        return stray.isForwardedFor(member) ? List.of() : List.of(meet(Repair.Kind.MEET, stray, member));
    }

    private static Repair meet(Repair.Kind kind, NodeCli node, NodeCli lacking) {
        String summary = "Let " + lacking.address() + " meet " + node.address() + ".";
        return Repair.of(kind, summary, Risk.DATA_LOSS, summary, List.of(lacking, node));
    }

    /** Finds the address of a node for which views have different addresses, and sends it to a node with another. */
    List<Repair> ofAddresses(NodeId id) {
        Map<String, NodeCli> addresses = new LinkedHashMap<>();
        for (ViewFacts facts : views) {
            NodeCli node = NodeCli.of(facts, id);
            if (node != null) {
                addresses.putIfAbsent(node.address(), node);
            }
        }
        List<Repair> repairs = new ArrayList<>();
        for (NodeCli node : addresses.values()) {
            // In a view with another address, the node can have failed for that reason.
            List<NodeCli> others =
                    peers(node, known -> !node.hasAddressOf(known)).toList();
            if (!others.isEmpty()) {
                NodeCli lacking = preferPrimary(others);
                repairs.add(
                        joinsReplica(node, lacking)
                                ? meet(Repair.Kind.MEET_REPLICA_IF_THERE, node, lacking)
                                : meet(Repair.Kind.MEET_IF_THERE, node, lacking));
            } else {
                ofOwnAddress(node).ifPresent(repairs::add);
            }
        }
        return repairs;
    }

    /** The repair if only the node itself lists its former address. Any MEET that it receives corrects that. */
    private Optional<Repair> ofOwnAddress(NodeCli node) {
        List<NodeCli> linked =
                moved.contains(node.id()) ? peers(node, ViewFacts::isHealthy).toList() : List.of();
        return linked.isEmpty()
                ? Optional.empty()
                : Optional.of(meet(Repair.Kind.MEET_AGAIN, node, preferPrimary(linked)));
    }

    /** The other nodes whose views have such a line for a node. */
    private Stream<NodeCli> peers(NodeCli found, Predicate<ClusterNode> line) {
        return views.stream()
                .filter(facts -> facts.view.node(found.id()).filter(line).isPresent())
                .map(Repairs::queried)
                .filter(Objects::nonNull)
                .filter(queried -> !queried.id().equals(found.id()));
    }

    /** The first of some nodes, but a primary in place of a replica: primaries must not need a replica to meet. */
    NodeCli preferPrimary(List<NodeCli> nodes) {
        NodeCli first = nodes.get(0);
        return isReplica(first)
                ? nodes.stream()
                        .filter(node -> !node.blank && !isReplica(node))
                        .findFirst()
                        .orElse(first)
                : first;
    }

    /** A blank node knows no primary, so it brings a replica no votes. */
    private boolean joinsReplica(NodeCli node, NodeCli lacking) {
        return !node.blank && !lacking.blank && (isReplica(node) || isReplica(lacking));
    }

    /** Whether a node is a replica, or becomes one as soon as it hears of the failover that has replaced it. */
    private boolean isReplica(NodeCli node) {
        return replicas.computeIfAbsent(node.id(), id -> {
            ClusterNode line = ownLines.getOrDefault(id, node.node);
            return line.role() == NodeRole.REPLICA
                    || (line.slotRangeCount() > 0 && views.stream().anyMatch(facts -> showsSuccessor(facts, line)));
        });
    }

    private static boolean showsSuccessor(ViewFacts facts, ClusterNode primary) {
        if (facts.view.node(primary.id()).stream().anyMatch(known -> known.slotRangeCount() > 0)) {
            return false;
        }
        ClusterNode owner = facts.owner(primary.firstSlot(0));
        return owner != null && Long.compareUnsigned(owner.configEpoch(), primary.configEpoch()) > 0;
    }
}

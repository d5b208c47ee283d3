package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.backend.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reports of the reachable members at one time. Immutable. */
public final class Survey {
    /** Without empty nodes that have not joined. */
    final List<Status> members;

    final List<Status> reachable;
    private final Cluster cluster;

    Survey(Cluster cluster, List<Status> reachable) {
        this.cluster = cluster;
        this.reachable = reachable;
        members = reachable.stream().filter(this::isMember).toList();
    }

    private boolean isMember(Status status) {
        NodeId id = status.self().id();
        if (status.self().slotCount() > 0 || !status.isPrimary()) {
            return true;
        }
        long knowing = reachable.stream()
                .filter(other -> other.view().node(id).isPresent())
                .count();
        return !cluster.strays.contains(id)
                && (knowing > 1 || status.view().nodes().size() > 1);
    }

    Optional<Status> member(@Nullable NodeId id) {
        return members.stream()
                .filter(status -> Objects.equals(status.self().id(), id))
                .findFirst();
    }

    /** Whether an id is that of a node that is down, frozen, isolated or loading, or has lost its disk. */
    boolean isAbsent(NodeId id) {
        return reachable.stream().noneMatch(status -> status.self().id().equals(id))
                && cluster.find(id).isPresent();
    }

    /** Whether an absent node still replies on the bus, so that the others never take it for failed. */
    boolean repliesOnBus(NodeId id) {
        return cluster.find(id)
                .filter(node -> node.id().equals(id) && node.isResponsive() && !node.isIsolated())
                .isPresent();
    }

    /** Each member as it reports itself, and the other nodes as the members report them. */
    Stream<ClusterNode> lines() {
        return members.stream()
                .flatMap(status -> status.view().nodes().stream())
                .filter(line -> line.isMyself() || member(line.id()).isEmpty());
    }

    /** The primaries that own slots. */
    List<NodeId> voters() {
        return lines().filter(line -> line.slotCount() > 0)
                .map(ClusterNode::id)
                .distinct()
                .toList();
    }

    boolean hasMajority() {
        List<NodeId> voters = voters();
        return voters.stream().filter(id -> !isAbsent(id)).count() > voters.size() / 2;
    }

    /** {@return the node whose claim to a slot has the highest epoch, reachable or not} */
    public Node owner(int slot) {
        return lines().filter(line -> line.slots().contains(slot))
                .max(Comparator.comparingLong(ClusterNode::configEpoch))
                .flatMap(line -> cluster.find(line.id()))
                .orElseThrow(() ->
                        refusal("no reachable member reports a node of this cluster as the owner of slot " + slot));
    }

    /** {@return the members that are primaries, or the others} */
    public List<Node> withRole(boolean isPrimary) {
        return members.stream()
                .filter(status -> status.isPrimary() == isPrimary)
                .map(Status::node)
                .toList();
    }

    /** {@return the members that replicate a node} */
    public List<Status> replicasOf(Node primary) {
        return members.stream()
                .filter(status -> cluster.find(status.self().primaryId()).equals(Optional.of(primary)))
                .toList();
    }

    /** Returns the nodes of a shard with the replicas that have joined it, and without those that have left. */
    List<NodeId> shardNow(List<NodeId> before) {
        Stream<NodeId> others = before.stream()
                .filter(id ->
                        member(id).map(status -> status.self().primaryId()).isEmpty());
        Stream<NodeId> replicas = members.stream()
                .map(Status::self)
                .filter(line -> line.primaryId() != null && before.contains(line.primaryId()))
                .map(ClusterNode::id);
        return Stream.concat(others, replicas).toList();
    }

    /** {@return the primary with the fewest slots, except one} */
    public Node otherPrimary(Node node) {
        return members.stream()
                .filter(status -> status.isPrimary() && status.node() != node)
                .min(Comparator.comparingInt(status -> status.self().slotCount()))
                .orElseThrow(() -> refusal("no reachable primary beside " + node + ": add one first"))
                .node();
    }

    /** Throws unless a node is a reachable primary. */
    void requirePrimary(Node node) {
        if (!withRole(true).contains(cluster.own(node))) {
            throw refusal(node + " is not a reachable primary of the cluster");
        }
    }

    /** Throws unless a node is a reachable replica. */
    public void requireReplica(Node node) {
        if (!withRole(false).contains(node)) {
            throw refusal(node + " is not a reachable replica");
        }
    }

    IllegalStateException refusal(String reason) {
        return new IllegalStateException(reason + "\n" + Report.of(cluster));
    }
}

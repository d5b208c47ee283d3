package io.clusterwire.simulation;

import io.clusterwire.slot.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the replica migration of the cores to that of servers ({@code clusterHandleReplicaMigration}).
 *
 * <p>Servers choose the replica with the smallest id in the largest shards, even a failed one, which then blocks
 * migration. A core skips failed replicas. Of several primaries without a replica, a server takes the first of a
 * randomly ordered hash table. A core always takes the same one.
 */
final class ServerMigration {
    private final Cluster cluster;
    private Set<NodeId> avoided = Set.of();

    ServerMigration(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Lets no replica migrate. */
    void hold() {
        allowOnly(null);
    }

    /** Allows the one migration that servers would do next, if any. The nodes must know of all failures. */
    void allowNext() {
        Map<NodeId, Long> sizes = shardSizes();
        List<SimulatedNode> primaries = cluster.members().stream()
                .filter(node -> node.isRunning() && node.isPrimary())
                .toList();
        boolean canMove =
                candidate(primaries, sizes).filter(SimulatedNode::isRunning).isPresent();
        allowOnly(canMove ? target(primaries, sizes).orElse(null) : null);
    }

    /** Whether a shard with slots has only one running node. */
    boolean hasShardOfOneNode() {
        Map<NodeId, Long> sizes = shardSizes();
        return cluster.members().stream()
                .anyMatch(node -> !node.state().slots().isEmpty() && sizes.getOrDefault(node.id(), 0L) == 1);
    }

    private Optional<SimulatedNode> candidate(List<SimulatedNode> primaries, Map<NodeId, Long> sizes) {
        long most = primaries.stream()
                .mapToLong(node -> sizes.getOrDefault(node.id(), 0L))
                .max()
                .orElse(0);
        Set<NodeId> largest = primaries.stream()
                .map(SimulatedNode::id)
                .filter(id -> sizes.getOrDefault(id, 0L) == most)
                .collect(Collectors.toSet());
        return cluster.members().stream()
                .filter(node -> largest.contains(node.state().primary()))
                .min(Comparator.comparing(SimulatedNode::id));
    }

    private Optional<SimulatedNode> target(List<SimulatedNode> primaries, Map<NodeId, Long> sizes) {
        return primaries.stream()
                .filter(node -> sizes.getOrDefault(node.id(), 0L) == 1
                        && !node.state().slots().isEmpty())
                .min(Comparator.comparingLong(node -> Seeds.mix(cluster.seed, node.index, 8)));
    }

    private void allowOnly(@Nullable SimulatedNode target) {
        Set<NodeId> others = cluster.members().stream()
                .filter(node -> node != target)
                .map(SimulatedNode::id)
                .collect(Collectors.toUnmodifiableSet());
        // Each call makes every replica search its table again.
        if (!others.equals(avoided)) {
            avoided = others;
            cluster.members().forEach(node -> node.avoidMigrationTo(others));
        }
    }

    /** The number of running nodes for the id of each primary. */
    private Map<NodeId, Long> shardSizes() {
        return cluster.members().stream()
                .filter(SimulatedNode::isRunning)
                .map(node -> Objects.requireNonNullElse(node.state().primary(), node.id()))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}

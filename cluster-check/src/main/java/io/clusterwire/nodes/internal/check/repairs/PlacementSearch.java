package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.internal.check.rules.PlacementCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks for a placement with fewer fatal hosts and zones. It takes the smallest change that improves the placement until none does: a failover, a spare
 * replica for another shard, an exchange of two replicas, or one of these with a further failover. Present primaries stay in their shards.
 */
final class PlacementSearch {
    /** Most placements that are tried; then the best one so far is the result. */
    private static final int MOST_TRIES = 500_000;
    /** Losing every copy is worse than losing a majority. */
    private static final int SHARD_WEIGHT = 4;

    /** The nodes of each shard, the present primary first. */
    final List<List<ClusterNode>> shards = new ArrayList<>();
    /** The future primary of each shard. */
    final List<ClusterNode> primaries = new ArrayList<>();

    private final List<PlacementCheck.Places> levels;
    private final List<Map<String, Integer>> voters = List.of(new HashMap<>(), new HashMap<>());
    /** Most voters that one place may have. */
    private final int tolerated;

    private int cost;
    private int tries;

    PlacementSearch(PlacementCheck placement) {
        levels = List.of(placement.hosts, placement.zones);
        tolerated = (placement.shards.size() - 1) / 2;
        for (List<ClusterNode> shard : placement.shards) {
            shards.add(shard);
            primaries.add(shard.get(0));
            count(shards.size() - 1, 1);
        }
    }

    void run() {
        boolean improved = true;
        while (improved && cost > 0) {
            int before = cost;
            BooleanSupplier better = () -> cost < before;
            int[] faulty =
                    IntStream.range(0, shards.size()).filter(this::isFaulty).toArray();
            BooleanSupplier withFailover =
                    () -> IntStream.range(0, shards.size()).anyMatch(i -> failOver(i, better));
            improved = Stream.of(better, withFailover)
                    .anyMatch(accepted -> Arrays.stream(faulty).anyMatch(i -> failOver(i, accepted))
                            || Arrays.stream(faulty)
                                    .anyMatch(i -> takeReplica(i, false, accepted) || takeReplica(i, true, accepted)));
        }
    }

    private boolean isFaulty(int shard) {
        int with = cost;
        count(shard, -1);
        int without = cost;
        count(shard, 1);
        return without < with;
    }

    private boolean failOver(int shard, BooleanSupplier accepted) {
        List<ClusterNode> nodes = shards.get(shard);
        return nodes.stream()
                .anyMatch(node -> !node.equals(primaries.get(shard))
                        && !node.hasFlag(ClusterNode.NOFAILOVER)
                        && attempt(shard, nodes, node, accepted));
    }

    /** Takes a replica of another shard, which gets one in exchange or keeps another one. */
    private boolean takeReplica(int shard, boolean exchange, BooleanSupplier accepted) {
        List<List<ClusterNode>> offers =
                exchange ? movable(shard).stream().map(List::of).toList() : List.of(List.of());
        for (int i = 1; i < shards.size() && tries < MOST_TRIES; i++) {
            int other = (shard + i) % shards.size();
            for (ClusterNode node :
                    exchange || shards.get(other).size() > 2 ? movable(other) : List.<ClusterNode>of()) {
                List<ClusterNode> taken = List.of(node);
                if (offers.stream()
                        .anyMatch(
                                given -> replace(shard, given, taken, () -> replace(other, taken, given, accepted)))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<ClusterNode> movable(int shard) {
        return shards.get(shard).stream()
                .skip(1)
                .filter(node -> !node.equals(primaries.get(shard)))
                .toList();
    }

    private boolean replace(int shard, List<ClusterNode> leaving, List<ClusterNode> joining, BooleanSupplier accepted) {
        List<ClusterNode> nodes = new ArrayList<>(shards.get(shard));
        nodes.removeAll(leaving);
        nodes.addAll(joining);
        return attempt(shard, nodes, primaries.get(shard), accepted);
    }

    /** Changes a shard, and takes the change back unless it is accepted. */
    private boolean attempt(int shard, List<ClusterNode> nodes, ClusterNode primary, BooleanSupplier accepted) {
        if (tries == MOST_TRIES) {
            return false;
        }
        tries++;
        List<ClusterNode> oldNodes = shards.get(shard);
        ClusterNode oldPrimary = primaries.get(shard);
        set(shard, nodes, primary);
        boolean kept = accepted.getAsBoolean();
        if (!kept) {
            set(shard, oldNodes, oldPrimary);
        }
        return kept;
    }

    private void set(int shard, List<ClusterNode> nodes, ClusterNode primary) {
        count(shard, -1);
        shards.set(shard, nodes);
        primaries.set(shard, primary);
        count(shard, 1);
    }

    /** Adds a shard to the cost (sign 1), or removes it (-1). */
    private void count(int shard, int sign) {
        for (int level = 0; level < levels.size(); level++) {
            PlacementCheck.Places places = levels.get(level);
            cost += places.shared(shards.get(shard)) == null ? 0 : sign * SHARD_WEIGHT;
            String place = places.of(primaries.get(shard));
            if (place != null && tolerated > 0 && places.count() >= PlacementCheck.FEWEST_FOR_MAJORITY) {
                int there = voters.get(level).merge(place, sign, Integer::sum);
                cost += Math.max(0, there - tolerated) - Math.max(0, there - sign - tolerated);
            }
        }
    }
}

package io.clusterwire.cli.simulate;

import io.clusterwire.simulation.Cluster;
import io.clusterwire.simulation.FailureReport;
import io.clusterwire.simulation.FailureTrial;
import io.clusterwire.simulation.SimulatedNode;
import io.clusterwire.simulation.Simulation;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Observes trials, and reports where their results depend on replica migration. Thread-safe. */
final class MigrationNotes {
    private final AtomicInteger savedRuns = new AtomicInteger();
    private volatile boolean isMigrationOff;

    /** A shard at the first loss, with its running nodes. */
    private record Shard(SlotSet slots, List<SimulatedNode> nodes) {
        /** Replicas migrate only to a primary without replicas, so no other node could have taken those slots. */
        boolean hasSavedAnotherShard() {
            return nodes.stream()
                    .anyMatch(node -> !node.state().slots().minus(slots).isEmpty());
        }
    }

    /** Calls {@link FailureTrial#run}. */
    FailureReport run(Simulation simulation, List<Function<Cluster, Set<Integer>>> losses) {
        if (losses.size() < 2) {
            return FailureTrial.run(simulation, losses);
        }
        List<Shard> shards = new ArrayList<>();
        List<Function<Cluster, Set<Integer>>> observed = new ArrayList<>(losses);
        observed.set(0, cluster -> {
            shards.addAll(shards(cluster));
            return losses.get(0).apply(cluster);
        });
        FailureReport report = FailureTrial.run(simulation, observed);
        if (holdsBackSpareReplica(shards)) {
            isMigrationOff = true;
        } else if (report.isRecovered() && shards.stream().anyMatch(Shard::hasSavedAnotherShard)) {
            savedRuns.incrementAndGet();
        }
        return report;
    }

    private static List<Shard> shards(Cluster cluster) {
        Map<NodeId, List<SimulatedNode>> byPrimary = new HashMap<>();
        for (SimulatedNode node : cluster.nodes()) {
            if (node.isRunning()) {
                NodeId primary = Objects.requireNonNullElse(node.state().primary(), node.id());
                byPrimary.computeIfAbsent(primary, any -> new ArrayList<>()).add(node);
            }
        }
        return cluster.nodes().stream()
                .filter(SimulatedNode::isPrimary)
                .map(node -> new Shard(node.state().slots(), byPrimary.getOrDefault(node.id(), List.of())))
                .toList();
    }

    /** Whether {@link FailureTrial} turns migration off, although a primary has a second replica. */
    private static boolean holdsBackSpareReplica(List<Shard> shards) {
        return shards.stream()
                        .anyMatch(shard ->
                                !shard.slots().isEmpty() && shard.nodes().size() == 1)
                && shards.stream().anyMatch(shard -> shard.nodes().size() > 2);
    }

    /** Returns the notes on all runs, usually none. */
    List<String> lines(int runs) {
        List<String> lines = new ArrayList<>();
        if (isMigrationOff) {
            lines.add("replica migration is not simulated, because a primary has no running replica before the first"
                    + " failure. The result of --then may be pessimistic.");
        }
        if (savedRuns.get() > 0) {
            lines.add(savedRuns.get() + " of " + runs + " runs recovered only because a replica migrated between"
                    + " failures. Check cluster-allow-replica-migration (assumed: yes) and cluster-migration-barrier"
                    + " (assumed: 1) on your servers.");
        }
        return lines;
    }
}

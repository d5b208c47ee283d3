package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.nodes.internal.check.rules.PlacementCheck;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Spreads shards and votes over hosts and zones. Each replica changes its shard at most once, and then each shard fails over at most once. */
public final class PlacementRepair {
    private static final int MOST_NODES = 2000;
    /** Warnings during which replicas can be moved; any other is repaired first. */
    private static final Set<String> HARMLESS =
            Set.of(Finding.NO_REPLICA, Finding.FAILED_MEMBER, Finding.LINK_DOWN, Finding.NO_ADDRESS);

    /** A replica that changes from one shard to another. */
    private record Change(ClusterNode replica, int from, int to) {}

    private final PlacementCheck placement;
    private final PlacementSearch search;
    private final List<Repair> repairs = new ArrayList<>();

    private PlacementRepair(PlacementCheck placement) {
        this.placement = placement;
        search = new PlacementSearch(placement);
    }

    /** One sequence for all findings about placement; none while the cluster has other trouble. */
    public static List<Repair> of(PlacementCheck placement, List<Finding> findings) {
        boolean calm = findings.stream()
                .allMatch(finding -> finding.severity() == Severity.INFO
                        || repairs(finding)
                        || finding.details().containsKey(Details.AT_REPLICA)
                        || (finding.severity() == Severity.WARNING && HARMLESS.contains(finding.code())));
        if (!calm
                || findings.stream().noneMatch(PlacementRepair::repairs)
                || placement.facts.view.nodes().size() > MOST_NODES
                || placement.shards.stream()
                        .flatMap(List::stream)
                        .anyMatch(node -> NodeCli.of(placement.facts, node) == null)) {
            return List.of();
        }
        PlacementRepair repair = new PlacementRepair(placement);
        repair.search.run();
        repair.moveReplicas();
        repair.failOver();
        return repair.repairs;
    }

    static boolean repairs(Finding finding) {
        return finding.severity() == Severity.WARNING && finding.details().containsKey(Finding.DETAIL_PLACE);
    }

    private void moveReplicas() {
        int[] replicas =
                placement.shards.stream().mapToInt(shard -> shard.size() - 1).toArray();
        Map<NodeId, Integer> shardOf = new HashMap<>();
        for (int i = 0; i < replicas.length; i++) {
            shardOf.put(primary(i).id(), i);
        }
        List<Change> changes = new ArrayList<>();
        for (int to = 0; to < replicas.length; to++) {
            for (ClusterNode node : search.shards.get(to)) {
                int from = shardOf.getOrDefault(ViewFacts.primaryId(node), to);
                if (from != to) {
                    changes.add(new Change(node, from, to));
                }
            }
        }
        while (!changes.isEmpty()) { // Shards that can spare a replica give first, so that few are ever without one.
            Change next = Collections.min(
                    changes,
                    Comparator.comparing((Change change) -> replicas[change.from] == 1)
                            .thenComparing(change -> replicas[change.to]));
            changes.remove(next);
            replicas[next.to]++;
            replicas[next.from]--;
            repairs.add(replicate(next, replicas[next.from] == 0));
        }
    }

    private Repair replicate(Change change, boolean last) {
        NodeCli replica = cli(change.replica);
        NodeCli from = primary(change.from);
        NodeCli to = primary(change.to);
        String summary = "Make " + replica.address() + " a replica of " + to.address() + "."
                + (last ? " Until a later step, " + from.address() + " has no second copy." : "");
        return Repair.of(
                Repair.Kind.REPLICATE,
                replica.id(),
                Risk.OUTAGE,
                summary,
                List.of(replica, to.node.firstSlot(0), from.node.firstSlot(0)));
    }

    private void failOver() {
        for (int i = 0; i < search.primaries.size(); i++) {
            NodeCli old = primary(i);
            NodeCli next = cli(search.primaries.get(i));
            if (!next.id().equals(old.id())) {
                String summary = "Make " + next.address() + " the primary instead of " + old.address()
                        + "; writes pause for a moment.";
                repairs.add(Repair.of(Repair.Kind.FAIL_OVER, old.id(), Risk.OUTAGE, summary, List.of(next, old)));
            }
        }
    }

    private NodeCli primary(int shard) {
        return cli(placement.shards.get(shard).get(0));
    }

    private NodeCli cli(ClusterNode node) {
        return Objects.requireNonNull(NodeCli.of(placement.facts, node));
    }
}

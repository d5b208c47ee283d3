package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.Copies;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.Strays;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.nodes.internal.check.rules.ReplicationCheck;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Brings nodes that lost their nodes.conf back: first their shard gets an owner, then they join, then their former ids are forgotten. */
final class StrayRepair {
    private final ViewFacts cluster;
    private final Premises premises;
    private final FailoverRepair failover;
    private final MemberRepair members;
    private final ReplicationCheck replication;
    /** The former ids of the stray nodes, and whether each is certain. */
    private final Map<NodeId, Boolean> formers = new HashMap<>();
    /** For owners that are down, the nodes that get their slots. */
    private final Map<NodeId, NodeCli> successors = new HashMap<>();
    /** The number of stray nodes that each shard has got. */
    private final Map<NodeId, Integer> joined = new HashMap<>();

    private StrayRepair(List<Strays.Stray> strays, Premises premises, ReplicationCheck replication, SlotSet open) {
        cluster = strays.get(0).cluster();
        this.premises = premises;
        this.replication = replication;
        failover = new FailoverRepair(cluster, premises.alive, premises, replication);
        for (Strays.Stray stray : strays) {
            ClusterNode former = stray.former();
            if (former != null) {
                formers.put(former.id(), stray.certain());
            }
        }
        members = new MemberRepair(cluster, formers.keySet(), open);
    }

    /** The repairs of the stray nodes of one cluster, by their new ids. */
    static Map<NodeId, List<Repair>> of(
            List<Strays.Stray> strays, Premises premises, ReplicationCheck replication, SlotSet open) {
        Map<NodeId, List<Repair>> repairs = new HashMap<>();
        if (!strays.isEmpty() && Repairs.allowsRepair(strays.get(0).cluster())) {
            StrayRepair repair = new StrayRepair(strays, premises, replication, open);
            strays.stream() // Of several nodes of one shard, the one with the most keys becomes its primary.
                    .sorted(Comparator.comparingInt(
                                    (Strays.Stray stray) -> -stray.node().slotCount())
                            .thenComparing(
                                    stray -> -stray.facts().observation.keys().orElse(0))
                            .thenComparing(stray -> stray.shard() == null)
                            .thenComparing(stray -> stray.node().id()))
                    .forEach(stray -> repairs.put(stray.node().id(), repair.bringBack(stray)));
        }
        return repairs;
    }

    private List<Repair> bringBack(Strays.Stray stray) {
        NodeCli node = NodeCli.of(stray.facts(), stray.node());
        NodeCli member = members.any();
        boolean hasKeys = stray.facts().hasOwners();
        ClusterNode shard = stray.shard() != null || hasKeys ? stray.shard() : leastProtected();
        if (node == null || member == null) {
            return List.of();
        }
        if (shard == null) { // Its former id was forgotten with its slots.
            boolean owner = hasKeys
                    && Premises.fillsGap(stray)
                    && !premises.claimed.union(premises.slotsOfOthers(null)).intersects(node.node.slots())
                    && failover.ofUnlistedPrimaries().isEmpty();
            return owner ? MeetRepair.meetStray(node, member) : List.of();
        }
        List<Repair> repairs = new ArrayList<>();
        NodeCli primary = successors.get(shard.id());
        if (primary == null && !formers.containsKey(shard.id())) {
            primary = NodeCli.of(cluster, shard);
        }
        if (primary == null) {
            if (premises.alive.contains(shard.id())) {
                return List.of();
            }
            boolean fits = !hasKeys || shard.slots().intersects(node.node.slots());
            primary =
                    hasKeys && fits && outranksReplicas(stray, shard) ? null : failover.successor(shard.id(), hasKeys);
            if (primary != null) {
                repairs.addAll(
                        failover.ofLostPrimary(shard.id(), formers.getOrDefault(shard.id(), false) ? node : null));
            } else if (fits) {
                primary = node;
                repairs.add(restore(node, member, shard));
            } else {
                return List.of();
            }
            successors.put(shard.id(), primary);
        }
        if (!primary.id().equals(node.id())) {
            joined.merge(shard.id(), 1, Integer::sum);
            repairs.add(rejoin(node, member, primary, shard));
        }
        ClusterNode former = stray.former();
        if (former != null) {
            boolean unsure = !stray.certain() || repairs.get(0).action().onlyIfGone();
            repairs.add(members.remove(former.id()).onlyIfGone(unsure));
        }
        return repairs;
    }

    private boolean outranksReplicas(Strays.Stray stray, ClusterNode shard) {
        return failover.replicas(shard.id()).stream()
                .map(replica -> replication.copyAt(replica.id()))
                .allMatch(copy -> copy != null && Copies.outranks(stray.facts().observation, copy));
    }

    private @Nullable ClusterNode leastProtected() {
        return cluster.voters().stream()
                .filter(ViewFacts::isHealthy)
                .min(Comparator.comparingLong(node -> joined.getOrDefault(node.id(), 0)
                        + cluster.replicasOf(node.id()).stream()
                                .filter(ViewFacts::isHealthy)
                                .count()))
                .orElse(null);
    }

    private Repair rejoin(NodeCli node, NodeCli member, NodeCli primary, ClusterNode shard) {
        String summary = "Bring " + node.address() + " back as a replica in the shard of " + primary.address()
                + "; its own keys are deleted." + (node.blank ? " It had none when the dump was collected." : "");
        return Repair.of(
                Repair.Kind.REJOIN,
                node.id(),
                Risk.DATA_LOSS,
                summary,
                List.of(node, member, members.lastingSlot(shard)));
    }

    private Repair restore(NodeCli node, NodeCli member, ClusterNode owner) {
        boolean lastCopy = formers.getOrDefault(owner.id(), false)
                && cluster.replicasOf(owner.id()).stream()
                        .allMatch(replica -> ViewFacts.isHealthy(replica) || formers.containsKey(replica.id()));
        String summary = "Bring " + node.address() + " back as the owner of " + Findings.slots(owner.slots())
                + (node.node.slotRangeCount() == 0
                        ? ". It has no keys: all keys of these slots are lost."
                        : ", with the keys that it has.")
                + (failover.replicas(owner.id()).isEmpty()
                        ? ""
                        : " Its replicas have older or fewer keys, and will copy it.");
        return Repair.of(
                        Repair.Kind.RESTORE,
                        owner.id(),
                        Risk.DATA_LOSS,
                        summary,
                        List.of(node, member, owner.id(), owner.slots()))
                .onlyIfGone(!lastCopy);
    }
}

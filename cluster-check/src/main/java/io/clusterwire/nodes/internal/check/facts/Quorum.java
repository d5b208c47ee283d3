package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The votes of one view. A voter is a primary that owns slots; replicas are elected, and writes accepted, only if a majority is reachable. */
public final class Quorum {
    /** The voters without the flags {@code fail} and {@code fail?}. */
    public final Set<NodeId> reachable;
    /** The other voters, ascending. */
    public final SortedSet<NodeId> unreachable = new TreeSet<>();
    /** The slots of the unreachable voters, as far as they are known. */
    public final SlotSet slots;

    private final boolean known;
    /** Whether each slot has exactly one voter, so that even an excerpt lacks none. */
    private final boolean hasAllVoters;
    /** Whether the voters are known, although not which of them are suspected. */
    private final boolean counted;

    private final boolean alone;

    Quorum(ViewFacts facts) {
        boolean hidden = facts.lacksReplies()
                && facts.unlisted.isEmpty()
                && !facts.missingSlots().isEmpty();
        known = ViewFacts.showsVoters(facts.format()) && !facts.mayOmitMembers && !hidden;
        boolean reply = facts.format() == TopologyFormat.SLOTS || facts.format() == TopologyFormat.SHARDS;
        counted = reply && !facts.forbidsRepair();
        alone = facts.view.nodes().size() < 2;
        reachable = new HashSet<>(facts.view.nodes().size());
        SlotSet.Builder lost = SlotSet.builder();
        long owned = 0;
        for (ClusterNode node : facts.view.nodes()) {
            if (node.role() != NodeRole.PRIMARY || node.slotRangeCount() == 0) {
                continue;
            }
            owned += node.slotCount();
            if (node.hasFlag(ClusterNode.FAIL) || node.hasFlag(ClusterNode.SUSPECTED)) {
                unreachable.add(node.id());
                for (int i = 0; i < node.slotRangeCount(); i++) {
                    lost.addRange(node.firstSlot(i), node.lastSlot(i));
                }
            } else {
                reachable.add(node.id());
            }
        }
        unreachable.removeAll(reachable); // Of several lines with one id, any counts.
        if (facts.format() == TopologyFormat.CLUSTER_CHECK
                && !facts.missingSlots().isEmpty()) {
            unreachable.addAll(facts.unlisted); // The listing has only nodes that replied.
        }
        slots = lost.build();
        hasAllVoters = ViewFacts.isNodesText(facts.format())
                && owned == SlotHash.SLOT_COUNT
                && !facts.repeatsSlots
                && !(reachable.isEmpty() && selectsFailures(facts));
    }

    /** In a loop, {@code grep fail} collects the suspicions of several nodes, each of which can reach a majority. */
    private static boolean selectsFailures(ViewFacts facts) {
        return facts.dump.problems().stream()
                .anyMatch(problem -> problem.detail().contains(ClusterNode.FAIL)
                        || problem.detail().contains(ClusterNode.DISCONNECTED));
    }

    public int voters() {
        return reachable.size() + unreachable.size();
    }

    /** How many voters a majority has. */
    public int needed() {
        return voters() / 2 + 1;
    }

    public boolean isLost() {
        return (known || hasAllVoters) && voters() > 0 && reachable.size() < needed();
    }

    /** Whether the loss of one more voter stops elections and writes. */
    public boolean isAtRisk() {
        return (known || (counted && unreachable.isEmpty())) && !alone && reachable.size() == needed();
    }
}

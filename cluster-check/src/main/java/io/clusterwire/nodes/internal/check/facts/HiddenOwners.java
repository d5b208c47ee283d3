package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Shard;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The slots that have no owner in a view, but can belong to one of its {@link ClusterView#ambiguousShards}. */
public final class HiddenOwners {
    /** The slots that can have an owner. No repair may assign them. */
    public final SlotSet slots;
    /** Those of {@link #slots} whose possible owners have all failed. */
    final SlotSet failedSlots;
    /** The primaries of the ambiguous shards in which all have failed. */
    public final SortedSet<NodeId> failedPrimaries = new TreeSet<>();

    HiddenOwners(ClusterView view, SlotSet covered) {
        if (view.ambiguousShards().isEmpty()) {
            slots = SlotSet.EMPTY;
            failedSlots = SlotSet.EMPTY;
            return;
        }
        SlotSet.Builder listed = SlotSet.builder();
        view.ambiguousShards().forEach(shard -> addSlots(shard, listed));
        SlotSet unlisted = listed.build().complement();
        SlotSet.Builder ofFailed = SlotSet.builder();
        SlotSet.Builder ofOthers = SlotSet.builder();
        for (Shard shard : view.ambiguousShards()) {
            List<Shard.Node> primaries = shard.nodes().stream()
                    .filter(node -> node.role() == NodeRole.PRIMARY)
                    .toList();
            boolean failed = !primaries.isEmpty() && primaries.stream().allMatch(Shard.Node::hasFailed);
            SlotSet.Builder possible = failed ? ofFailed : ofOthers;
            // Servers print the slots of one primary. Another one that runs can own any that no shard lists.
            if (shard.slots().isEmpty() || (primaries.size() > 1 && !failed)) {
                possible.addAll(unlisted);
            }
            addSlots(shard, possible);
            if (failed) {
                primaries.forEach(node -> failedPrimaries.add(node.id()));
            }
        }
        SlotSet possiblyServed = ofOthers.build();
        slots = ofFailed.build().union(possiblyServed).minus(covered);
        failedSlots = slots.minus(possiblyServed);
    }

    private static void addSlots(Shard shard, SlotSet.Builder slots) {
        shard.slots().forEach(range -> slots.addRange(range.first(), range.last()));
    }
}

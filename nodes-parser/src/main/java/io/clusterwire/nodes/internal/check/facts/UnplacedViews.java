package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.slot.SlotSet;
import java.util.List;

/**
 * Facts of the views that can belong to any cluster of the input.
 *
 * @param assignedSlots the most slots that a CLUSTER INFO without a listing counts; 0 if there is none
 * @param ownedSlots the slots of the healthy owners in excerpts and lone views that share no node with a cluster
 */
public record UnplacedViews(long assignedSlots, SlotSet ownedSlots) {
    public static UnplacedViews of(List<ViewGroup> groups) {
        long assigned = 0;
        SlotSet.Builder owned = SlotSet.builder();
        for (ViewGroup group : groups) {
            for (ViewFacts facts : group.current) {
                if (facts.dump.content() instanceof Dump.Info) {
                    assigned = Math.max(assigned, facts.countedSlots());
                }
                if (group.mayBeFragment()) {
                    facts.healthyOwners().forEach(node -> owned.addAll(node.slots()));
                }
            }
        }
        return new UnplacedViews(assigned, owned.build());
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Gives the slots of a primary without replicas to an empty node. The new node claims them in a new epoch, so no member ever lacks their owner. */
public final class EmptyReplacement {
    private EmptyReplacement() {}

    /** Ends a primary, and returns its successor: the same node if it has lost its disk before, otherwise a new one. */
    public static Node run(Control control, Node lost) throws IOException {
        Cluster cluster = control.cluster;
        control.settle("agreement before the replacement");
        Survey survey = control.survey();
        List<NodeId> formerIds = lost.ids();
        SlotSet slots = slots(cluster, survey, lost);
        long epoch = 1
                + survey.members.stream()
                        .mapToLong(member -> Long.parseLong(member.field("cluster_current_epoch")))
                        .max()
                        .orElse(0);
        Node successor;
        if (cluster.strays.contains(lost.id())) {
            successor = lost;
            lost.wipe(); // Only a node that has met no other accepts an epoch.
            lost.isolate(false);
            lost.start();
        } else {
            successor = cluster.add();
            lost.kill();
            cluster.remove(lost);
        }
        control.ask(successor, "CLUSTER", "SET-CONFIG-EPOCH", epoch);
        Formation.addSlots(control, successor, slots);
        Membership.meet(
                control,
                Stream.concat(
                                Stream.of(successor),
                                survey.members.stream().map(Status::node).filter(node -> node != lost))
                        .toList());
        control.awaitGossip("the new owner of " + slots, new Goals(control)::informed);
        Membership.forget(control, formerIds);
        control.settle("the replacement of " + lost);
        return successor;
    }

    /** Returns the slots of a primary. Throws unless it can be replaced. */
    private static SlotSet slots(Cluster cluster, Survey survey, Node lost) {
        List<NodeId> ids = lost.ids();
        SlotSet slots = survey.members.isEmpty() && cluster.nodes().size() == 1
                ? SlotSet.ALL
                : survey.lines()
                        .filter(line -> ids.contains(line.id()))
                        .map(ClusterNode::slots)
                        .reduce(SlotSet.EMPTY, SlotSet::union);
        if (slots.isEmpty()) {
            throw survey.refusal("no reachable member reports " + lost + " as the owner of a slot");
        }
        if (survey.lines().anyMatch(line -> line.primaryId() != null && ids.contains(line.primaryId()))) {
            throw survey.refusal(lost + " has a replica: call failOver(), or remove the replica first");
        }
        cluster.heldMoves.forEach((slot, importers) -> {
            if (slots.contains(slot) || importers.stream().anyMatch(ids::contains)) {
                throw new IllegalStateException(
                        "slot " + slot + " is half moved from or to " + lost + ": finish that move first");
            }
        });
        return slots;
    }
}

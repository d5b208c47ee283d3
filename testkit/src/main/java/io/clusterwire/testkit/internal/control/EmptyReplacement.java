package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Poll;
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
        SlotSet slots = slots(cluster, survey, lost);
        if (survey.members.stream().allMatch(member -> member.node() == lost)
                && survey.lines().anyMatch(line -> survey.isAbsent(line.id()))) {
            throw survey.refusal("the successor of " + lost + " would meet no member: bring one back first");
        }
        Node successor;
        if (cluster.strays.contains(lost.id())) {
            successor = lost;
            restartUnknown(control, survey, lost);
        } else {
            successor = cluster.add();
            lost.kill();
            cluster.remove(lost);
        }
        long epoch = control.survey().members.stream()
                .mapToLong(member -> Long.parseLong(member.field("cluster_current_epoch")))
                .max()
                .orElse(0);
        control.ask(successor, "CLUSTER", "SET-CONFIG-EPOCH", epoch + 1);
        Formation.addSlots(control, successor, slots);
        Membership.meet(
                control,
                Stream.concat(
                                Stream.of(successor),
                                survey.members.stream().map(Status::node).filter(node -> node != lost))
                        .toList());
        control.awaitGossip("the new owner of " + slots, new Goals(control)::informed);
        Membership.forget(
                control,
                lost.ids().stream().filter(id -> !id.equals(successor.id())).toList());
        control.settle("the replacement of " + lost);
        return successor;
    }

    /**
     * Starts a node anew when no member connects to its address any more. Only a node that has met no other accepts an epoch. And a member that reaches the
     * node under a former id gives that id the new epoch, so that the id keeps its slots.
     */
    private static void restartUnknown(Control control, Survey survey, Node node) throws IOException {
        for (Node any : control.cluster.nodes()) {
            if (!any.isReachable()) {
                throw survey.refusal(
                        any + " would not learn that " + node + " has a new id: bring it back or remove it first");
            }
        }
        List<NodeId> former =
                node.ids().stream().filter(id -> !id.equals(node.id())).toList();
        control.awaitDetection(
                "the members to notice the new id of " + node,
                () -> Poll.unless(
                        control.survey()
                                .lines()
                                .noneMatch(line -> former.contains(line.id()) && !line.hasFlag(ClusterNode.NOADDR)),
                        "a member still has the address under a former id"));
        node.wipe();
        control.awaitDetection("the end of all handshakes", new Goals(control)::informed);
        Membership.forget(control, List.of(node.id()));
        node.start();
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

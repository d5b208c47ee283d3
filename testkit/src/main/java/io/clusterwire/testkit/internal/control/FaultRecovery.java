package io.clusterwire.testkit.internal.control;

import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/**
 * Ends all faults as an operator would: the data stays, and so do the members, roles and slots that the faults have
 * left.
 */
final class FaultRecovery {
    private FaultRecovery() {}

    /** Makes a node reachable, without waiting for the others. */
    static void revive(Node node) throws IOException {
        if (node.isFrozen()) {
            node.freeze(false);
        }
        if (node.isLoading()) {
            node.load(false);
        }
        if (node.isReplicationPaused()) {
            node.pauseReplication(false);
        }
        node.isolate(false);
        if (!node.isRunning()) {
            node.start();
        }
    }

    /**
     * Repairs the cluster, gives a role to each node that has lost it, and ends all moves. All nodes are reachable. The
     * search for misplaced keys takes a command for each slot, so it runs only if the topology was changed.
     */
    static void complete(Control control, boolean hadFault, boolean wasChanged) throws IOException {
        Cluster cluster = control.cluster;
        if (cluster.nodes().isEmpty()) {
            throw new IllegalStateException("all nodes were removed");
        }
        ClusterRepair repair = new ClusterRepair(control);
        control.checkInAllWaits(repair::replaceSilentOwners);
        if (!hadFault && !wasChanged) {
            control.settle("the replication");
            return;
        }
        repair.run(hadFault);
        for (Node node : strays(cluster)) {
            Survey survey = control.survey();
            if (survey.members.isEmpty() || survey.voters().stream().anyMatch(node.ids()::contains)) {
                if (survey.replicasOf(node).isEmpty()) {
                    EmptyReplacement.run(control, node);
                } else {
                    Failover.run(control, node);
                }
            }
        }
        for (Node node : cluster.nodes()) {
            if (!cluster.history.hasLostRole(control.status(node))) {
                continue;
            }
            Survey survey = control.survey();
            Status neediest = survey.members.stream()
                    .filter(member -> member.self().slotCount() > 0)
                    .min(Comparator.comparingInt(
                            primary -> survey.replicasOf(primary.node()).size()))
                    .orElseThrow(() -> survey.refusal("no primary is left for " + node));
            Membership.join(control, node, neediest.node());
        }
        control.settle("the end of all faults");
        finishMoves(control);
        if (wasChanged) {
            repair.closeSlots();
        }
    }

    static void finishMoves(Control control) throws IOException {
        for (int slot : List.copyOf(control.cluster.heldMoves.keySet())) {
            SlotMover.continuing(control, slot).move(SlotSet.of(slot));
        }
    }

    static List<Node> strays(Cluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> cluster.strays.contains(node.id()))
                .toList();
    }
}

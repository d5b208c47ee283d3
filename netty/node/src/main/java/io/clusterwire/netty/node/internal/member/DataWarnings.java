package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.NodeFolder;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeState;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns of keys that are in danger or out of reach, and records which slots a restart must not drop. */
final class DataWarnings {
    private final NodeState state;
    private final NodeFolder folder;
    private final NodeLog log;
    private SlotSet saved;
    private SlotSet reported = SlotSet.EMPTY;
    private Set<NodeId> emptyReplicas = Set.of();

    DataWarnings(NodeState state, NodeFolder folder, NodeLog log) throws IOException {
        this.state = state;
        this.folder = folder;
        this.log = log;
        saved = folder.kept();
    }

    SlotSet savedKeptSlots() {
        return saved;
    }

    /** Called before nodes.conf is written. Slots are only added: the old nodes.conf may still name another owner for the others. */
    void beforeSave() throws IOException {
        if (!saved.containsAll(state.keptSlots())) {
            save(saved.union(state.keptSlots()));
        }
    }

    /** Called when nodes.conf is current. */
    void settle() throws IOException {
        SlotSet kept = state.keptSlots();
        if (!kept.equals(saved)) {
            save(kept);
        }
        if (!kept.equals(reported) && !reported.containsAll(kept)) {
            log.line(
                    Level.WARNING,
                    "keeps the keys of " + kept.size() + " slots that other nodes own, and clients cannot reach them: "
                            + abbreviated(kept) + ". To serve them again, move these slots to this node");
        }
        reported = kept;
    }

    private static String abbreviated(SlotSet slots) {
        String text = slots.toString();
        return text.length() <= 200 ? text : text.substring(0, text.lastIndexOf(' ', 200)) + " ...";
    }

    private void save(SlotSet slots) throws IOException {
        folder.saveKept(slots);
        saved = slots;
    }

    /** For a store that does not replicate: warns once of each replica. */
    void checkReplicas() {
        List<ClusterNode> replicas = state.view().replicasOf(state.id());
        for (ClusterNode replica : replicas) {
            if (!emptyReplicas.contains(replica.id())) {
                log.line(
                        Level.WARNING,
                        "node " + replica.id() + " at " + replica.host() + ":" + replica.port()
                                + " is now a replica of this node, whose store does not replicate. The replica gets no keys, but it can be elected."
                                + " Send it CONFIG SET cluster-allow-replica-migration no, and then CLUSTER REPLICATE with the id of another primary."
                                + " Change that setting at the other replicas too, or one of them takes its place");
            }
        }
        emptyReplicas = replicas.stream().map(ClusterNode::id).collect(Collectors.toSet());
    }
}

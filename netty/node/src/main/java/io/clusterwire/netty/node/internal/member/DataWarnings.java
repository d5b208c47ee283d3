package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.NodeFolder;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeState;
import io.clusterwire.slot.SlotSet;
import java.io.IOException;
import java.lang.System.Logger.Level;

/** Warns of keys that are in danger or out of reach, and records which slots a restart must not drop. */
final class DataWarnings {
    private final NodeState state;
    private final NodeFolder folder;
    private final NodeLog log;
    private SlotSet saved;
    private SlotSet reported = SlotSet.EMPTY;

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
    void settle(boolean isLoading) throws IOException {
        SlotSet kept = state.keptSlots();
        if (!kept.equals(saved)) {
            save(kept);
        }
        if (isLoading) {
            return; // It is not known yet which of these slots have keys.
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
}

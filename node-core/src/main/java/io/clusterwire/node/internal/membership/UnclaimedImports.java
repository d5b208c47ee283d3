package io.clusterwire.node.internal.membership;

import io.clusterwire.node.internal.state.Epochs;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.OpenSlots;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.SlotOwners;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Takes the IMPORTING slots that their source has given up. The source does not say to whom: the move may have been
 * cancelled, and a third node may own the slot by now. That node would delete its keys. So a slot is taken only when
 * every other node has replied to a later ping, and none claims it.
 */
public final class UnclaimedImports {
    private final NodeTable table;
    private final Epochs epochs;
    private final OpenSlots openSlots;
    private final SlotOwners owners;
    private final ServingState serving;
    private final Heartbeat heartbeat;

    /** The slots that each source has given up. */
    private final Map<KnownNode, SlotSet> givenUp = new HashMap<>();
    /** The number of replies that are due from each node. */
    private final Map<KnownNode, Integer> due = new HashMap<>();

    public UnclaimedImports(
            NodeTable table,
            Epochs epochs,
            OpenSlots openSlots,
            SlotOwners owners,
            ServingState serving,
            Heartbeat heartbeat) {
        this.table = table;
        this.epochs = epochs;
        this.openSlots = openSlots;
        this.owners = owners;
        this.serving = serving;
        this.heartbeat = heartbeat;
    }

    /**
     * Called after the role and the slots in a frame have been applied.
     *
     * @param isReply whether the frame is the reply to a ping of this core
     */
    public void observe(KnownNode sender, SlotSet claimed, boolean isReply) {
        SlotSet slots = sender.isPrimary() ? importsOutside(sender, claimed) : SlotSet.EMPTY;
        if (slots.isEmpty() && givenUp.isEmpty()) {
            return;
        }
        if (isReply && due.computeIfPresent(sender, (same, count) -> count == 1 ? null : count - 1) != null) {
            heartbeat.ping(sender);
        }
        if (!givenUp.getOrDefault(sender, SlotSet.EMPTY).containsAll(slots)) {
            pingAll();
        }
        givenUp.compute(sender, (same, old) -> slots.isEmpty() ? null : slots);
        if (isSafe()) {
            givenUp.forEach(this::take);
            givenUp.clear();
        }
    }

    private SlotSet importsOutside(KnownNode source, SlotSet excluded) {
        SlotSet slots = table.self().isPrimary() ? openSlots.commandedImports(source, excluded) : SlotSet.EMPTY;
        return slots.isEmpty() ? slots : slots.intersect(source.slots());
    }

    private void pingAll() {
        due.clear();
        for (int i = 0; i < table.end(); i++) {
            KnownNode node = table.at(i);
            if (node != null && node != table.self() && !node.isInHandshake()) {
                // The reply to an outstanding ping can be older than the news of the source.
                due.put(node, node.pingSent() == 0 ? 1 : 2);
                if (node.pingSent() == 0) {
                    heartbeat.ping(node);
                }
            }
        }
    }

    private boolean isSafe() {
        due.keySet().removeIf(KnownNode::isRemoved);
        if (!due.keySet().stream().allMatch(KnownNode::hasFailed)) {
            return false;
        }
        // The new epoch would also win back the other slots of a primary that was replaced and does not know yet.
        boolean hasReplicas = table.self().replicas().length > 0;
        if (hasReplicas && !serving.isOk()) {
            return false;
        }
        // An epoch without a known holder can be that of a successor, or of a failed node that has taken the slot.
        return !epochs.hasUnknownHolder() || (!hasReplicas && due.isEmpty());
    }

    private void take(KnownNode source, SlotSet slots) {
        SlotSet taken = importsOutside(source, SlotSet.ALL.minus(slots));
        if (!taken.isEmpty()) {
            openSlots.closeImports(taken);
            owners.assign(taken, table.self());
            epochs.bump();
        }
    }
}

package io.clusterwire.node.internal.membership;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Epochs;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.OpenSlots;
import io.clusterwire.node.internal.state.SlotOwners;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.NodeId;
import org.jspecify.annotations.Nullable;

/** Adopts the roles that other nodes report for themselves. */
public final class PeerRoles {
    private final NodeTable table;
    private final Epochs epochs;
    private final OpenSlots openSlots;
    private final SlotOwners owners;

    public PeerRoles(NodeTable table, Epochs epochs, OpenSlots openSlots, SlotOwners owners) {
        this.table = table;
        this.epochs = epochs;
        this.openSlots = openSlots;
        this.owners = owners;
    }

    /**
     * Adopts the role in a header.
     *
     * @return false if the header is older than what is known: the rest of the frame is to be ignored
     */
    public boolean observe(KnownNode sender, Frame frame) {
        if (frame.primary == null) {
            if (!sender.isPrimary()) {
                table.becomePrimary(sender);
            }
            return true;
        }
        KnownNode primary = find(frame.primary, sender.primary());
        boolean isOld = sender.isVoter() && Epochs.isLess(frame.configEpoch, sender.configEpoch());
        if (primary == sender || isOld) {
            return false;
        }
        if (sender.isPrimary()) {
            handOver(sender, primary, frame.configEpoch);
            sender.change(NodeFlags.MASTER | NodeFlags.MIGRATE_TO, NodeFlags.SLAVE);
        }
        if (primary != null && sender.primary() != primary) {
            table.setPrimary(sender, primary);
        }

        return true;
    }

    @SuppressWarnings("ReferenceEquality") // the same object has the same id; others are looked up
    private @Nullable KnownNode find(NodeId id, @Nullable KnownNode expected) {
        return expected != null && expected.id() == id ? expected : table.find(id);
    }

    /** Called when a primary became a replica. Within its shard, its slots go to the successor; otherwise they have no owner. */
    private void handOver(KnownNode sender, @Nullable KnownNode successor, long epoch) {
        boolean isItself = successor == table.self() && successor.isReplica();
        if (successor == null || isItself || !sender.isInShardOf(successor)) {
            owners.assign(sender.slots(), null);
            return;
        }
        if (successor.isReplica()) {
            table.becomePrimary(successor);
            if (Epochs.isLess(successor.configEpoch(), epoch)) {
                epochs.setConfigEpoch(successor, epoch);
            }
        }
        owners.assign(sender.slots(), successor);
        openSlots.replace(sender, successor);
    }
}

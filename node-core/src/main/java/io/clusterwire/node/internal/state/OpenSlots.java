package io.clusterwire.node.internal.state;

import io.clusterwire.node.internal.host.HostEvents;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The slots that move from or to the shard of this core, each with the node at the other side. */
public final class OpenSlots {
    private final HostEvents events;
    private final NodeTable table;
    private final Marks migrating = new Marks();
    private final Marks importing = new Marks();
    /** The imports that come from the saved state. Their moves may have been cancelled while this core was down. */
    private final BitSet restored = new BitSet();

    public OpenSlots(HostEvents events, NodeTable table) {
        this.events = events;
        this.table = table;
    }

    /** One direction. */
    private final class Marks {
        private final BitSet open = new BitSet();
        private @Nullable KnownNode[] bySlot = {};

        @Nullable
        KnownNode get(int slot) {
            return slot >= 0 && slot < bySlot.length ? bySlot[slot] : null;
        }

        void set(int slot, @Nullable KnownNode other) {
            if (get(slot) != other) {
                bySlot = bySlot.length == 0 ? new KnownNode[SlotHash.SLOT_COUNT] : bySlot;
                bySlot[slot] = other;
                open.set(slot, other != null);
                table.changed();
                events.changed();
            }
        }

        void replace(BiPredicate<Integer, KnownNode> which, @Nullable KnownNode by) {
            for (int slot = open.nextSetBit(0); slot >= 0; slot = open.nextSetBit(slot + 1)) {
                if (which.test(slot, other(slot))) {
                    set(slot, by);
                }
            }
        }

        KnownNode other(int slot) {
            return Objects.requireNonNull(bySlot[slot]);
        }

        List<OpenSlot> list() {
            return open.stream()
                    .mapToObj(slot ->
                            new OpenSlot(new SlotRange(slot, slot), other(slot).id()))
                    .toList();
        }
    }

    public @Nullable KnownNode target(int slot) {
        return migrating.get(slot);
    }

    public @Nullable KnownNode source(int slot) {
        return importing.get(slot);
    }

    public List<OpenSlot> migrating() {
        return migrating.list();
    }

    public List<OpenSlot> importing() {
        return importing.list();
    }

    public void setTarget(int slot, @Nullable KnownNode target) {
        migrating.set(slot, target);
    }

    public void setSource(int slot, @Nullable KnownNode source) {
        importing.set(slot, source);
        restored.clear(slot);
    }

    public void restoreSource(int slot, @Nullable KnownNode source) {
        importing.set(slot, source);
        restored.set(slot);
    }

    public void closeImports(SlotSet closed) {
        importing.replace((slot, source) -> closed.contains(slot), null);
    }

    public void closeAll() {
        migrating.replace((slot, target) -> true, null);
        closeImports(SlotSet.ALL);
    }

    /** Continues all moves of a node with its successor; ends them if there is none. */
    public void replace(KnownNode old, @Nullable KnownNode successor) {
        migrating.replace((slot, target) -> target == old, successor);
        importing.replace((slot, source) -> source == old, successor);
    }

    /** Called when slots have a new owner. A move continues only if that owner is the successor of its source. */
    public void ownerChanged(SlotSet won, KnownNode owner, boolean isInOwnShard) {
        migrating.replace((slot, target) -> !isInOwnShard && won.contains(slot), null);
        importing.replace((slot, source) -> won.contains(slot) && source.isInShardOf(owner), owner);
        importing.replace((slot, source) -> won.contains(slot) && source != owner, null);
    }

    /** Directs migrations to a primary that has replaced their target. */
    public void followTarget(KnownNode primary, long epoch, SlotSet claimed) {
        migrating.replace(
                (slot, target) -> !claimed.contains(slot)
                        && target.isInShardOf(primary)
                        && (target.isReplica() || Epochs.isLess(target.configEpoch(), epoch)),
                primary);
    }

    /** Returns the slots whose import from a node was commanded in this run, except for some. */
    public SlotSet commandedImports(KnownNode source, SlotSet excluded) {
        if (importing.open.isEmpty()) {
            return SlotSet.EMPTY;
        }
        SlotSet.Builder builder = SlotSet.builder();
        importing.open.stream()
                .filter(slot -> importing.get(slot) == source && !restored.get(slot) && !excluded.contains(slot))
                .forEach(builder::add);
        return builder.build();
    }
}

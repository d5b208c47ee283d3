package io.clusterwire.node.internal.state;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.HostEvents;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The owners of the slots, and the slots in which the host has keys. */
public final class SlotOwners {
    private final HostEvents events;
    private final NodeTable table;
    private final OpenSlots openSlots;
    /** By slot: position of the owner plus one, 0 for none. */
    private final char[] owners = new char[SlotHash.SLOT_COUNT];

    private int unowned = SlotHash.SLOT_COUNT;
    /** Slots that their owner no longer claims: any node can take them, regardless of epochs. */
    private final BitSet released = new BitSet();

    private final BitSet filled = new BitSet();
    /** Slots that have keys here although this core does not own them, and whose keys must not be deleted. */
    private SlotSet kept = SlotSet.EMPTY;

    public SlotOwners(HostEvents events, NodeTable table, OpenSlots openSlots) {
        this.events = events;
        this.table = table;
        this.openSlots = openSlots;
    }

    public int unowned() {
        return unowned;
    }

    public @Nullable KnownNode owner(int slot) {
        int position = owners[slot];
        return position == 0 ? null : table.at(position - 1);
    }

    public boolean isReleased(int slot) {
        return released.get(slot);
    }

    public void release(int slot) {
        released.set(slot);
    }

    /** Ends the release of the slots that their owner claims again. */
    public void reclaim(KnownNode member, SlotSet claimed) {
        for (int slot = released.nextSetBit(0); slot >= 0; slot = released.nextSetBit(slot + 1)) {
            if (owner(slot) == member && claimed.contains(slot)) {
                released.clear(slot);
            }
        }
    }

    /** Returns the slots that a node still claims, for an UPDATE. */
    public SlotSet claimedBy(KnownNode member) {
        if (released.isEmpty()) {
            return member.slots();
        }
        SlotSet.Builder unclaimed = SlotSet.builder();
        released.stream().forEach(unclaimed::add);
        return member.slots().minus(unclaimed.build());
    }

    public void setFilled(int slot, boolean value) {
        filled.set(slot, value);
        if (!value && kept.contains(slot)) {
            kept = kept.minus(SlotSet.of(slot));
        }
    }

    public boolean isFilled(int slot) {
        return filled.get(slot);
    }

    /** Returns those of some slots that have keys. */
    public SlotSet filled(SlotSet slots) {
        SlotSet.Builder found = SlotSet.builder();
        filled.stream().filter(slots::contains).forEach(found::add);
        return found.build();
    }

    public SlotSet kept() {
        return kept;
    }

    public void keep(SlotSet slots) {
        kept = kept.union(slots);
    }

    public boolean hasKeys() {
        return !filled.isEmpty();
    }

    /** Called after a start: takes the slots with keys that have no owner, and has the keys of other owners' slots deleted, except for those to keep. */
    public void adoptFilled(SlotSet toKeep) {
        if (!table.self().isPrimary()) {
            return;
        }
        SlotSet.Builder found = SlotSet.builder();
        SlotSet.Builder foreign = SlotSet.builder();
        for (int slot = filled.nextSetBit(0); slot >= 0; slot = filled.nextSetBit(slot + 1)) {
            KnownNode owner = owner(slot);
            if (owner == null) {
                found.add(slot);
            } else if (owner != table.self() && openSlots.source(slot) == null) {
                foreign.add(slot);
            }
        }
        assign(found.build(), table.self());
        keep(filled(toKeep.minus(table.self().slots())));
        events.drop(foreign.build().minus(kept));
    }

    /** Changes the owner of slots; null for none. */
    public void assign(SlotSet slots, @Nullable KnownNode to) {
        if (slots.isEmpty()) {
            return;
        }
        for (int slot = slots.nextSet(0); slot < SlotHash.SLOT_COUNT; slot = slots.nextSet(slot + 1)) {
            KnownNode from = owner(slot);
            if (from != null && from != to && from.slots().contains(slot)) {
                from.slots(from.slots().minus(slots));
            }
            unowned += (to == null ? 1 : 0) - (from == null ? 1 : 0);
            owners[slot] = to == null ? 0 : (char) (to.index + 1);
            released.clear(slot);
        }
        if (to == table.self() && kept.intersects(slots)) {
            kept = kept.minus(slots);
        }
        if (to != null) {
            if (to.slots().isEmpty() && table.hasReplicas()) {
                to.change(0, NodeFlags.MIGRATE_TO);
            }
            to.slots(to.slots().isEmpty() ? slots : to.slots().union(slots));
        }
        table.changed();
        events.changed();
    }

    /** Returns whether a node owns exactly these slots. If so, it keeps this object, which the cores of a process share. */
    public boolean confirm(KnownNode member, SlotSet claimed) {
        boolean isEqual = member.slots().equals(claimed);
        if (isEqual) {
            member.slots(claimed);
        }
        return isEqual;
    }
}

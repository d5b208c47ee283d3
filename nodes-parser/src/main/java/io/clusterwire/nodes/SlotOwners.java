package io.clusterwire.nodes;

import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first node of a list that claims each slot. Immutable; its final fields make it safe to publish without a lock. */
final class SlotOwners {
    /** For each slot a position in {@link #owners}, plus one; 0 for none. */
    private final char[] positions = new char[SlotHash.SLOT_COUNT];

    /** A node is added only for a slot that has no owner yet, so there are at most 16384. */
    private final List<ClusterNode> owners = new ArrayList<>();

    SlotOwners(List<ClusterNode> nodes) {
        BitSet owned = new BitSet(SlotHash.SLOT_COUNT);
        for (ClusterNode node : nodes) {
            int position = owners.size() + 1;
            for (int range = 0; range < node.slotRangeCount(); range++) {
                int end = node.lastSlot(range) + 1;
                for (int from = owned.nextClearBit(node.firstSlot(range));
                        from < end;
                        from = owned.nextClearBit(from)) {
                    int next = owned.nextSetBit(from);
                    int to = next < 0 ? end : Math.min(next, end);
                    Arrays.fill(positions, from, to, (char) position);
                    owned.set(from, to);
                    if (owners.size() < position) {
                        owners.add(node);
                    }
                }
            }
        }
    }

    @Nullable
    ClusterNode owner(int slot) {
        int position = slot >= 0 && slot < positions.length ? positions[slot] : 0;
        return position == 0 ? null : owners.get(position - 1);
    }
}

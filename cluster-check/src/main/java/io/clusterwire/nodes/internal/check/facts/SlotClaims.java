package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Finds the slots of a view that several members own, grouped by their owners. The work is linear in the size of the view: owners enter and leave
 * a set while the slots are walked through once, and a hash of the set identifies the group.
 */
public final class SlotClaims {
    /** If the groups have more owners than this in total, they are reported as one. */
    private static final int MOST_OWNERS = 100_000;

    /** Slots with the same owners. */
    private static final class Group {
        final SlotSet.Builder slots = SlotSet.builder();
        List<NodeId> owners = List.of();
    }

    private final List<ClusterNode> owners = new ArrayList<>();
    /** The first slot of each range and the index of its owner, ascending. */
    private final long[] starts;
    /** The slot after each range and the index of its owner, ascending. */
    private final long[] ends;

    public SlotClaims(ClusterView view) {
        Set<NodeId> seen = new HashSet<>();
        int ranges = 0;
        for (ClusterNode node : view.nodes()) {
            if (node.slotRangeCount() > 0 && seen.add(node.id())) {
                owners.add(node);
                ranges += node.slotRangeCount();
            }
        }
        owners.sort(Comparator.comparing(ClusterNode::id));
        starts = new long[ranges];
        ends = new long[ranges];
        int next = 0;
        for (int i = 0; i < owners.size(); i++) {
            for (int range = 0; range < owners.get(i).slotRangeCount(); range++) {
                starts[next] = (long) owners.get(i).firstSlot(range) << Integer.SIZE | i;
                ends[next++] = (long) (owners.get(i).lastSlot(range) + 1) << Integer.SIZE | i;
            }
        }
        Arrays.sort(starts);
        Arrays.sort(ends);
    }

    /** Calls {@code action} for each group of slots that several members own, with the owners ascending. */
    public void forEachContested(BiConsumer<List<NodeId>, SlotSet> action) {
        if (IntStream.range(1, starts.length).allMatch(i -> starts[i] >> Integer.SIZE >= ends[i - 1] >> Integer.SIZE)) {
            return;
        }
        Map<Long, Group> groups = new LinkedHashMap<>();
        BitSet current = new BitSet();
        BitSet contesting = new BitSet();
        long hash = 0;
        int count = 0;
        long listed = 0;
        int started = 0;
        int ended = 0;
        for (int slot = 0; slot < SlotHash.SLOT_COUNT; slot++) {
            for (; ended < ends.length && ends[ended] >> Integer.SIZE == slot; ended++) {
                int owner = (int) ends[ended];
                current.clear(owner);
                hash ^= mix(owner);
                count--;
            }
            for (; started < starts.length && starts[started] >> Integer.SIZE == slot; started++) {
                int owner = (int) starts[started];
                current.set(owner);
                hash ^= mix(owner);
                count++;
            }
            if (count > 1) {
                Group group = groups.get(hash);
                if (group == null) {
                    group = new Group();
                    groups.put(hash, group);
                    listed += count;
                    contesting.or(current);
                    group.owners = listed > MOST_OWNERS ? List.of() : ids(current);
                }
                group.slots.add(slot);
            }
        }
        if (listed <= MOST_OWNERS) {
            groups.values().forEach(group -> action.accept(group.owners, group.slots.build()));
            return;
        }
        SlotSet.Builder all = SlotSet.builder();
        groups.values().forEach(group -> all.addAll(group.slots.build()));
        action.accept(ids(contesting), all.build());
    }

    private List<NodeId> ids(BitSet members) {
        return members.stream().mapToObj(i -> owners.get(i).id()).toList();
    }

    /** A value whose combinations by exclusive or are practically unique (the finaliser of SplitMix64). */
    private static long mix(int owner) {
        long z = (owner + 1L) * 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}

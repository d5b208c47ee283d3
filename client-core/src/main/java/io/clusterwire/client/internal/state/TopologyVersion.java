package io.clusterwire.client.internal.state;

import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Numbers the different topologies. It compares them only when it is asked, so that a driver which never asks pays nothing. */
public final class TopologyVersion {
    /** Slots with one owner, up to the next range. Nodes list the replicas in any order. */
    private record Range(int first, @Nullable Node primary, Set<Node> replicas) {
        boolean hasOwnerOf(Range other) {
            return primary == other.primary && replicas.equals(other.replicas);
        }
    }

    private List<Range> ranges = List.of();
    private long refreshes;
    private long version;

    public long get(Cluster cluster, Counters counters) {
        if (refreshes != counters.refreshes()) {
            refreshes = counters.refreshes();
            List<Range> current = ranges(cluster);
            version += current.equals(ranges) ? 0 : 1;
            ranges = current;
        }
        return version;
    }

    private static List<Range> ranges(Cluster cluster) {
        List<Range> ranges = new ArrayList<>();
        for (int slot = 0; slot < SlotHash.SLOT_COUNT; slot++) {
            Shard owner = cluster.owner(slot);
            if (slot == 0 || !Objects.equals(owner, cluster.owner(slot - 1))) {
                Range range = owner == null
                        ? new Range(slot, null, Set.of())
                        : new Range(slot, owner.primary(), Set.copyOf(owner.replicas()));
                if (slot == 0 || !range.hasOwnerOf(ranges.getLast())) {
                    ranges.add(range);
                }
            }
        }
        return ranges;
    }
}

package io.clusterwire.client.internal.wire;

import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.reply.SlotTableReader;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotTable;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A reply to CLUSTER SLOTS, whose entries can be judged and corrected before they become owners of slots. */
public final class TopologyReply {
    private final List<List<SlotEntry.Node>> entries = new ArrayList<>();
    /** For each slot, the position of its shard in {@link #entries}. */
    private final SlotTable.Draft<Integer> positions = new SlotTable<Integer>().draft();

    /** Reads a whole reply, and throws as {@link SlotTableReader#read} does. */
    public TopologyReply(ByteBuf reply) {
        SlotTableReader<Integer> reader = new SlotTableReader<>(nodes -> {
            entries.add(nodes);
            return entries.size() - 1;
        });
        reader.begin(positions);
        reader.read(reply);
    }

    /** {@return the nodes of each shard, the primary first} */
    public List<List<SlotEntry.Node>> entries() {
        return entries;
    }

    /** Gives the slots of each of the {@link #entries} to the owner at the same position. */
    public <T> void assign(List<T> owners, SlotTable.Draft<T> draft) {
        for (int first = 0, end = 1; first < SlotHash.SLOT_COUNT; first = end++) {
            Integer position = positions.get(first);
            while (end < SlotHash.SLOT_COUNT && Objects.equals(position, positions.get(end))) {
                end++;
            }
            if (position != null) {
                draft.assign(first, end - 1, owners.get(position));
            }
        }
    }
}

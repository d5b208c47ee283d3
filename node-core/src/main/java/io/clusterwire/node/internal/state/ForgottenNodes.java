package io.clusterwire.node.internal.state;

import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Nodes that an operator removed. Gossip does not add them again until their time is over. */
public final class ForgottenNodes {
    private final Clock clock;
    private final SequencedMap<NodeId, Long> until = new LinkedHashMap<>();

    /**
     * An entry, as in a ping extension.
     *
     * @param id the forgotten node
     * @param seconds for how long, unsigned
     */
    public record Entry(NodeId id, long seconds) {}

    public ForgottenNodes(Clock clock) {
        this.clock = clock;
    }

    public void add(NodeId id, long millis) {
        until.put(id, clock.now() + millis);
        // Each ping lists all entries, and has room for 65,535 extensions.
        if (until.size() > NodeTable.MAX) {
            until.pollFirstEntry();
        }
    }

    public boolean contains(NodeId id) {
        return until.getOrDefault(id, 0L) > clock.now();
    }

    public void clear() {
        until.clear();
    }

    public List<Entry> entries() {
        removeOld();
        if (until.isEmpty()) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>(until.size());
        until.forEach((id, end) -> entries.add(new Entry(id, (end - clock.now() + 999) / 1000)));
        return entries;
    }

    private void removeOld() {
        if (!until.isEmpty()) {
            until.values().removeIf(end -> end <= clock.now());
        }
    }
}

package io.clusterwire.nodes.internal;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the first node with an id in a list. Unlike a map it needs no object for each node; the views of a large cluster have a million. */
public final class NodeIndex {
    private static final int PROBES = 8;
    private static final int MOST_EXPECTED = 1 << 14;

    private final List<ClusterNode> nodes;
    /** A hash table of positions + 1; 0 is a free cell. */
    private final int[] cells;
    /** The positions of ids that found no free cell, so that many or colliding ids cost no more than in a map. */
    private final Map<NodeId, Integer> overflow = new HashMap<>();

    /** Indexes the nodes that the list has now, with space for {@code more} that {@link #addNext} announces. */
    public NodeIndex(List<ClusterNode> nodes, int more) {
        this.nodes = nodes;
        cells = new int[4 * Integer.highestOneBit(Math.min(MOST_EXPECTED, nodes.size() + more) | 1)];
        for (int i = 0; i < nodes.size(); i++) {
            add(nodes.get(i).id(), i);
        }
    }

    /** Adds the id of a node that the caller appends to the list before the next call. Returns whether the id is new. */
    public boolean addNext(NodeId id) {
        return add(id, nodes.size());
    }

    /** The position of the first node with this id, or -1. */
    public int positionOf(NodeId id) {
        int cell = cellOf(id);
        return cell < 0 ? overflow.getOrDefault(id, -1) : cells[cell] - 1;
    }

    private boolean add(NodeId id, int position) {
        int cell = cellOf(id);
        if (cell < 0) {
            return overflow.putIfAbsent(id, position) == null;
        }
        boolean free = cells[cell] == 0;
        if (free) {
            cells[cell] = position + 1;
        }
        return free;
    }

    /** The cell that has this id or is free for it; -1 if there is none. */
    private int cellOf(NodeId id) {
        int hash = id.hashCode();
        for (int i = 0; i < PROBES; i++) {
            int cell = (hash + i) & (cells.length - 1);
            if (cells[cell] == 0 || nodes.get(cells[cell] - 1).id().equals(id)) {
                return cell;
            }
        }
        return -1;
    }
}

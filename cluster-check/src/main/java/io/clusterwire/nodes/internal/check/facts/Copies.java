package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.dump.Observation;
import java.util.HashMap;
import java.util.Map;

/** Compares two copies of a shard, as far as the text shows them. The repair script compares them again at the nodes. */
public final class Copies {
    /** Bytes of a PING in the replication stream. A few of them are no data. */
    private static final int PING = 14;

    private static final int MOST_PINGS = 20;

    private Copies() {}

    /** Whether a copy has more keys than another. */
    public static boolean isLarger(Observation one, Observation other) {
        return one.keys().orElse(0) > other.keys().orElse(Long.MAX_VALUE);
    }

    /** Whether a copy has writes that another has not received. Offsets compare only within one replication id. */
    public static boolean isNewer(Observation one, Observation other) {
        Map<String, Long> theirs = history(other);
        return one.keys().orElse(0) > 0
                && history(one).entrySet().stream().anyMatch(point -> {
                    long lead = point.getValue() - theirs.getOrDefault(point.getKey(), point.getValue());
                    return lead > 0 && (lead % PING != 0 || lead > PING * MOST_PINGS);
                });
    }

    /** Whether a copy is the one to keep: newer, or larger and not older. */
    public static boolean outranks(Observation one, Observation other) {
        return isNewer(one, other) || (isLarger(one, other) && !isNewer(other, one));
    }

    /** The offset that a node has reached in its present stream, and in the one before its restart or promotion. */
    private static Map<String, Long> history(Observation node) {
        Map<String, Long> points = new HashMap<>();
        add(points, node, "master_replid", "master_repl_offset", 0);
        add(points, node, "master_replid2", "second_repl_offset", -1);
        return points;
    }

    private static void add(Map<String, Long> points, Observation node, String idField, String offsetField, int shift) {
        String id = node.replication().getOrDefault(idField, "");
        String offset = node.replication().getOrDefault(offsetField, "");
        if (!id.matches("0*") && offset.matches("[0-9]{1,18}")) {
            points.put(id, Long.parseLong(offset) + shift);
        }
    }
}

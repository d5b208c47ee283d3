package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.dump.Observation;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares two copies of a shard, as far as the text shows them. The repair script compares them again at the nodes. */
public final class Copies {
    /** Bytes of a PING in the replication stream. A few of them are no data. */
    private static final int PING = 14;

    private static final int MOST_PINGS = 20;

    private static final Pattern DATABASE = Pattern.compile("keys=([0-9]{1,12}),expires=([0-9]{1,12})\\b.*");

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

    /**
     * Whether a primary has had no replica since it started, and has fewer keys without a time to live than its
     * replica. An append-only file has no offset, so only the counts can show that the file was outdated.
     */
    public static boolean hasLoadedFewerKeys(Observation primary, Observation replica) {
        return "0".equals(primary.replication().get("repl_backlog_active"))
                && isLarger(replica, primary)
                && persistentKeys(replica) > persistentKeys(primary);
    }

    private static long persistentKeys(Observation node) {
        return node.usage().values().stream()
                .map(DATABASE::matcher)
                .filter(Matcher::matches)
                .mapToLong(counts -> Long.parseLong(counts.group(1)) - Long.parseLong(counts.group(2)))
                .sum();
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

package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.notation.FlatFields;
import io.clusterwire.nodes.internal.dump.notation.FlatTokens;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The shards of CLUSTER SHARDS, or the links of CLUSTER LINKS. */
final class RawMaps extends RawEntries {
    /** Those of the members whose shard has no slots. */
    private final Set<String> withoutSlots = new HashSet<>();

    private boolean shardHasSlots;
    /** The last id, until its node is complete. */
    private String id = "";
    /** Whether the last node or link has its last field. */
    private boolean complete;

    RawMaps(List<Line> section, int first) {
        super(section, first);
    }

    @Override
    boolean startsEntry(int at) {
        return key(at).equals(opener) && startsMap(at);
    }

    @Override
    boolean repeats(int at) {
        int next = at + (resp3 ? 1 : 2);
        if (!opener.equals("slots")) {
            return opener.equals("direction") && !members.add(value(at) + value(next));
        }
        int slot = number(value(at));
        shardHasSlots = slot >= 0;
        if (!shardHasSlots) {
            // Proxies list one node in several shards, but only with slots.
            return members.contains(firstId(next));
        }
        boolean repeats = false;
        for (; slot >= 0 && number(next) >= 0; slot = number(next + 1), next += 2) {
            repeats |= repeatsSlots(slot, number(next));
        }
        return at > first && (repeats || withoutSlots.contains(firstId(next - 1)));
    }

    /** The id of the first node after the key {@code nodes} at an index. */
    private String firstId(int at) {
        return resp3 ? text(at).replace("nodes id ", "") : text(at + 2);
    }

    @Override
    void take(int at) {
        String key = key(at);
        boolean isOfEntry = key.equals(opener) || key.equals("slots") || key.equals("nodes");
        // An id after a complete node belongs to the shard, unless further fields follow.
        int next = at + (resp3 ? 1 : 2);
        boolean startsNode =
                !id.isEmpty() && FlatTokens.isPair(text(next)) && !key(next).equals(key) && !startsEntry(next);
        boolean isOfNode = !complete || FlatFields.AFTER_LAST.contains(key) || startsNode;
        if (key.equals("nodes") && !resp3) {
            known = at + 1;
        } else if (FlatTokens.isPair(key) && (isOfEntry || isOfNode)) {
            takePair(at);
            while (key.equals("slots") && number(known) >= 0) {
                known++;
            }
            if (key.equals("id") || key.equals("nodes")) {
                id = value(at).replace("id ", "");
            } else if (FlatFields.LAST.contains(key)) {
                members.add(id);
                if (!shardHasSlots) {
                    withoutSlots.add(id);
                }
                id = "";
            }
            complete = FlatFields.LAST.contains(key) || (complete && FlatFields.AFTER_LAST.contains(key));
        }
    }

    @Override
    boolean mayBeCutOff(int end) {
        String word = text(firstUnknown(end));
        return !complete || "port".startsWith(word) || "tls-port".startsWith(word);
    }

    @Override
    boolean endsBeforeEmptyLine() {
        return complete;
    }

    private String value(int at) {
        return resp3 ? text(at).substring(key(at).length()).strip() : text(at + 1);
    }
}

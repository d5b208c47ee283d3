package io.clusterwire.nodes.internal.dump.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of nodes with headings, as scripts and tools print it:
 *
 * <pre>
 * NodeId                                   Addr           Flags  Master ConfigEpoch Slots
 * 38b602b4eb0789c08348f9427910baaa676678b9 127.0.0.1:7001 master -      2           5461-10922
 * </pre>
 *
 * <p>Columns are separated by blanks or by {@code |}. Rows are converted to lines of CLUSTER NODES; fields without a column get default values.
 */
public final class NodeTable {
    private static final List<String> ROLE_WORDS = List.of("flags", "Flags", "FLAGS", "role", "Role", "ROLE");
    private static final int PRIMARY = 3;
    private static final int SLOTS = 8;
    private static final String[] DEFAULTS = {"", "", "noflags", "-", "0", "0", "0", "connected", ""};

    /** The field of CLUSTER NODES, from 0, for the heading of a column, in lower case without blanks and signs. */
    private static final Map<String, Integer> FIELDS = Map.ofEntries(
            Map.entry("id", 0),
            Map.entry("nodeid", 0),
            Map.entry("node", 0),
            Map.entry("addr", 1),
            Map.entry("address", 1),
            Map.entry("ipport", 1),
            Map.entry("hostport", 1),
            Map.entry("endpoint", 1),
            Map.entry("flags", 2),
            Map.entry("role", 2),
            Map.entry("master", PRIMARY),
            Map.entry("primary", PRIMARY),
            Map.entry("masterid", PRIMARY),
            Map.entry("replicaof", PRIMARY),
            Map.entry("slaveof", PRIMARY),
            Map.entry("pingsent", 4),
            Map.entry("pongrecv", 5),
            Map.entry("pongreceived", 5),
            Map.entry("epoch", 6),
            Map.entry("configepoch", 6),
            Map.entry("link", 7),
            Map.entry("linkstate", 7),
            Map.entry("slot", SLOTS),
            Map.entry("slots", SLOTS));

    private static final Pattern SIGNS = Pattern.compile("[^a-z]");
    private static final Pattern TWO_WORDS = Pattern.compile(
            "(?i)\\b(node|master|primary|config|link|ping|pong) (id|epoch|state|sent|recv|received)\\b");

    private final List<Integer> columns = new ArrayList<>();

    public NodeTable(String heading) {
        for (String cell : cells(TWO_WORDS.matcher(heading).replaceAll("$1$2"))) {
            columns.add(FIELDS.getOrDefault(
                    SIGNS.matcher(cell.toLowerCase(Locale.ROOT)).replaceAll(""), -1));
        }
    }

    /** Whether a line is the heading of such a table: it has at least id, address and flags or role. */
    public static boolean isHeading(SearchedText text) {
        if (!text.containsAny(ROLE_WORDS)) {
            return false;
        }
        String line = text.text;
        String lower = line.toLowerCase(Locale.ROOT);
        return (lower.contains("addr") || lower.contains("port") || lower.contains("endpoint"))
                && new NodeTable(line).columns.containsAll(List.of(0, 1, 2));
    }

    /** Whether a column contains the primaries of replicas. */
    public boolean hasPrimaries() {
        return columns.contains(PRIMARY);
    }

    private static String[] cells(String line) {
        return line.indexOf('|') >= 0
                ? Stream.of(line.strip().replaceAll("^\\||\\|$", "").split("\\|", -1))
                        .map(String::strip)
                        .toArray(String[]::new)
                : line.strip().split("\\s+");
    }

    /** The row as a line of CLUSTER NODES; null if it has no address. */
    @Nullable
    public String toNodeLine(String row) {
        String[] cells = cells(row);
        String[] fields = DEFAULTS.clone();
        StringBuilder slots = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            int field = columns.get(Math.min(i, columns.size() - 1));
            if (field == SLOTS) {
                slots.append(' ').append(cells[i].replace(',', ' '));
            } else if (field >= 0 && !cells[i].isEmpty()) {
                fields[field] = cells[i];
            }
        }
        fields[SLOTS] = slots.toString();
        return fields[1].indexOf(':') >= 0 ? String.join(" ", fields).stripTrailing() : null;
    }
}

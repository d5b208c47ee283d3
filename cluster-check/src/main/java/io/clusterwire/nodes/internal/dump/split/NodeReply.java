package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A reply that describes only the node that was asked, in any notation of redis-cli.
 *
 * @param subject what it describes
 * @param values the fields of INFO; or one value with the key {@link #VALUE}
 * @param lines the number of its lines
 */
public record NodeReply(Subject subject, Map<String, String> values, int lines) {
    public enum Subject {
        /** INFO replication or ROLE. */
        REPLICATION,
        /** DBSIZE. */
        KEYS,
        /** CONFIG GET availability-zone. */
        ZONE,
        /** INFO keyspace. */
        KEYSPACE,
        /** INFO memory. */
        MEMORY,
        /** The number of keys in slots that the node neither owns nor imports. */
        STRANDED,
        /** The run of the collect script that has printed the view. */
        RUN,
        /** What the collect script has found out about refused writes, and its probes that failed. */
        PROBES,
        /** What had changed at the node when the collect script asked it again. */
        CHANGES
    }

    public static final String VALUE = "";
    public static final String ROLE = "role";
    public static final String PRIMARY_HOST = "master_host";
    public static final String PRIMARY_PORT = "master_port";

    private static final String LINK = "master_link_status";
    private static final Pattern KNOWN = Pattern.compile(LineKind.REPLICATION_FIELD);
    private static final Pattern PAIR = Pattern.compile("([a-z][a-z0-9_]{2,60}+):(\\S*+)");
    private static final Pattern NOTATION =
            Pattern.compile("[0-9]{1,5}[)#] |\\(integer\\)|\\(empty [a-z ]++\\)|=>|\":|[\\[\\]{}\",]");
    private static final Pattern REPLICA = Pattern.compile(
            "slave (\\S++) ([0-9]{1,5}) (connect|connecting|handshake|sync|connected|none|unknown) (-?[0-9]{1,19})");
    private static final Pattern PRIMARY = Pattern.compile("master ([0-9]{1,19})(?: \\S++ [0-9]{1,5}+ [0-9]{1,19}+)*+");
    private static final Pattern ZONE = Pattern.compile("availability-zone ([!-~]++)");
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,18})");
    private static final Pattern FIRST =
            Pattern.compile("\\s*+(?:1[)#] |[\\[{])?\"?(?:(?:master|slave)(?:\"|\\s*+$)|availability-zone)");
    private static final int LONGEST = 2000;
    private static final int LINES_OF_REPLICA = 5;

    /** The reply that begins at an index of a section; null if none does. */
    static @Nullable NodeReply at(List<Line> section, int index) {
        Line line = section.get(index);
        if (line.kind == LineKind.REPLICATION) {
            return info(section, index);
        }
        NodeReply usage = UsageReply.at(section, index);
        if (usage != null) {
            return usage;
        }
        boolean keys = line.invocation.command().action() == CommandLine.Action.DBSIZE;
        if (!isElement(line) || !(keys || FIRST.matcher(line.text).lookingAt())) {
            return null;
        }
        NodeReply longest = null;
        String words = "";
        int end = index;
        for (int i = index; i < section.size() && i < end + LINES_OF_REPLICA && words.length() < LONGEST; i++) {
            Line next = section.get(i);
            if (!isElement(next) || next.invocation.line() != line.invocation.line()) {
                break;
            }
            words = (words + " " + NOTATION.matcher(next.text).replaceAll(" "))
                    .strip()
                    .replaceAll("\\s++", " ");
            NodeReply reply = of(words, keys, i + 1 - index);
            if (reply != null) {
                longest = reply;
                end = i + 1;
            }
        }
        return longest;
    }

    private static boolean isElement(Line line) {
        return (line.kind == LineKind.TEXT || line.kind == LineKind.TTY || line.kind == LineKind.JSON)
                && line.text.length() < LONGEST;
    }

    private static @Nullable NodeReply of(String words, boolean keys, int lines) {
        Map<String, String> values = new LinkedHashMap<>();
        Matcher match = REPLICA.matcher(words);
        if (match.matches()) {
            values.put(ROLE, ClusterNode.SLAVE);
            values.put(PRIMARY_HOST, match.group(1));
            values.put(PRIMARY_PORT, match.group(2));
            values.put(LINK, match.group(3).equals("connected") ? "up" : "down");
            values.put("slave_repl_offset", match.group(4));
        } else if (match.usePattern(PRIMARY).matches()) {
            values.put(ROLE, ClusterNode.MASTER);
            values.put("master_repl_offset", match.group(1));
        } else if (match.usePattern(ZONE).matches()) {
            return new NodeReply(Subject.ZONE, Map.of(VALUE, match.group(1)), lines);
        } else if (keys && match.usePattern(NUMBER).matches()) {
            return new NodeReply(Subject.KEYS, Map.of(VALUE, words), lines);
        }
        return values.isEmpty() ? null : new NodeReply(Subject.REPLICATION, values, lines);
    }

    /** Reads fields up to a line that is none, or repeats a key. Single empty lines between known fields are skipped. */
    private static NodeReply info(List<Line> section, int index) {
        Map<String, String> values = new LinkedHashMap<>();
        addField(section.get(index), values);
        int end = index + 1;
        while (end < section.size()) {
            boolean gap = section.get(end).kind == LineKind.BLANK
                    && end + 1 < section.size()
                    && section.get(end + 1).kind == LineKind.REPLICATION;
            int next = gap ? end + 1 : end;
            if (!addField(section.get(next), values)) {
                break;
            }
            end = next + 1;
        }
        if (values.containsKey(LINK)) {
            values.putIfAbsent(ROLE, ClusterNode.SLAVE);
        }
        return new NodeReply(Subject.REPLICATION, values, end - index);
    }

    private static boolean addField(Line line, Map<String, String> values) {
        String text = line.text.strip();
        Matcher known = KNOWN.matcher(text);
        Matcher pair = PAIR.matcher(text);
        boolean found = line.kind == LineKind.REPLICATION
                ? known.find() && pair.find(known.start())
                : line.kind == LineKind.TEXT && pair.matches() && pair.group(1).contains("_");
        return found && values.putIfAbsent(pair.group(1), pair.group(2)) == null;
    }
}

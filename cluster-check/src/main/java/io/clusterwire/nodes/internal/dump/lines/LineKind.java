package io.clusterwire.nodes.internal.dump.lines;

import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import io.clusterwire.nodes.internal.dump.syntax.NodeTable;
import io.clusterwire.nodes.internal.dump.syntax.SearchedText;
import io.clusterwire.nodes.internal.dump.syntax.TroubleLine;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The kind of a cleaned line, determined without the lines around it. */
public enum LineKind {
    /** Nothing but blanks. */
    BLANK,
    /** A Markdown fence, a ruler or a tag. */
    FENCE,
    /** A prompt or a sentence with a command: see {@link CommandLine}. */
    COMMAND,
    /** A node of CLUSTER NODES or nodes.conf: see {@link NodeLine}. */
    NODE,
    /** The rest of the node on the line before. Only {@link LineEnds} and {@code ListingSplitter} can see this. */
    NODE_REST,
    /** Some fields of a node, too few to be read. */
    NODE_PART,
    /** The heading of a table of nodes: see {@link NodeTable}. */
    TABLE,
    /** A line of INFO replication. */
    REPLICATION,
    /** The last line of a nodes.conf. */
    VARS,
    /** A line of CLUSTER INFO. */
    INFO,
    /** {@code M: ID HOST:PORT}: an entry of {@code redis-cli --cluster check}. */
    MEMBER,
    /** A line below such an entry: its slots, its primary, or how many replicas it has. */
    MEMBER_DETAIL,
    /** {@code HOST:PORT (ID...) -> N keys | N slots | N slaves.} */
    MEMBER_SUMMARY,
    /** The entries after it show the current state. */
    CHECK_BEGIN,
    /** The entries after it show the planned state. */
    PLAN_BEGIN,
    /** The entries after it repeat some of those before, as {@code --cluster reshard} does. */
    REPEAT_BEGIN,
    /** A node or slot range in the log of a client library: see {@code ClientLog}. */
    CLIENT,
    /** A line that reports trouble: see {@link TroubleLine}. */
    TROUBLE,
    /** A part of a reply as redis-cli prints it on a terminal. */
    TTY,
    /** The beginning of an array or object in the notation of JSON, JavaScript or Python. */
    JSON,
    /** The beginning of an array in RESP. */
    RESP,
    /** A reply in CSV. */
    CSV,
    /** A progress message or warning of a tool, without facts about the cluster. */
    NOISE,
    /** Any other line. */
    TEXT;

    /** Lines of a kind: they contain a marker, which is quick to find, and match a pattern if there is one. */
    private record Rule(
            LineKind kind, String marker, @Nullable Pattern pattern) {
        Rule(LineKind kind, String marker) {
            this(kind, marker, (Pattern) null);
        }

        Rule(LineKind kind, String marker, String regex) {
            this(kind, marker, Pattern.compile(regex, Pattern.DOTALL));
        }

        boolean matches(SearchedText line) {
            return line.contains(marker)
                    && (pattern == null || pattern.matcher(line.text).matches());
        }
    }

    /** The beginning of a line that only INFO replication has. */
    public static final String REPLICATION_FIELD =
            "(?:role:(?=master|slave)|(?:master_(?:host|port|link_[a-z_]++|last_io_[a-z_]++|sync_[a-z_]++"
                    + "|repl[a-z_2]++|failover_state)"
                    + "|slave_(?:repl_offset|read_[a-z_]++|priority)|slave[0-9]++(?=:ip=)|connected_slaves):(?=\\S))";

    /** The beginning of an entry of CLUSTER SLOTS as Go prints it. */
    public static final String GO_RANGE =
            "\\{(?:Start:)?([0-9]{1,5}),? (?:End:)?([0-9]{1,5}),? (?:Nodes:)?(?:\\[\\]redis\\.ClusterNode\\{|\\[)";

    /** The kind of a line is seen from its beginning, which bounds the work of the patterns. */
    private static final int MAX_HEAD = 2048;

    private static final String REPLICATION_LINE =
            "(?>(?:.{0,200}?[\":] ?)??" + REPLICATION_FIELD + ")\\S*+(?: ++(?:<[-=]|#|//).*)?";
    private static final String PYTHON_NODE = "\\{ ?['\"][^'\"]{0,255}:[0-9@]+['\"] ?: ?\\{";

    /** In the order in which they are tried. */
    private static final List<Rule> RULES = List.of(
            new Rule(CHECK_BEGIN, "Performing Cluster Check"),
            new Rule(PLAN_BEGIN, "Performing hash slots allocation"),
            new Rule(REPEAT_BEGIN, "Source nodes:"),
            new Rule(REPEAT_BEGIN, "Destination node:"),
            new Rule(MEMBER, "M: ", "(?:.*[^0-9A-Za-z])?M: \\S{1,64} \\S*:[0-9]{1,5}\\b.*"),
            new Rule(MEMBER, "S: ", "(?:.*[^0-9A-Za-z])?S: \\S{1,64} \\S*:[0-9]{1,5}\\b.*"),
            new Rule(
                    MEMBER_DETAIL,
                    "slots:",
                    "(?>.*?\\bslots:)(?:[^(]*+\\((?>.*?slots)[^)]*+\\) ?\\S*+|\\[?[0-9][0-9\\[\\],-]*+(?: \\([0-9a-z ]*+)?)"),
            new Rule(MEMBER_DETAIL, "replicates ", ".*\\breplicates \\S{8,64}"),
            new Rule(MEMBER_DETAIL, "additional replica(s)"),
            new Rule(MEMBER_SUMMARY, " keys | "),
            new Rule(CLIENT, "RedisClusterNode"),
            new Rule(CLIENT, "cluster slots result ["),
            new Rule(CLIENT, "{", ".*" + GO_RANGE + ".*"),
            new Rule(
                    INFO,
                    "cluster_",
                    "(?:.*[\\s\":])?(?:cluster_(?:state|size|known_nodes|current_epoch|my_epoch|slots_[a-z]+|stats_[a-z_-]+)"
                            + "|total_cluster_links_[a-z_]+) ?:.*"),
            new Rule(REPLICATION, "# Replication", "(?:.*[\":] ?)?# Replication\"?"),
            new Rule(REPLICATION, "role:", REPLICATION_LINE),
            new Rule(REPLICATION, "master_", REPLICATION_LINE),
            new Rule(REPLICATION, "slave", REPLICATION_LINE),
            new Rule(VARS, "vars", "(?:.*\\s)?vars\\s++(?:currentEpoch|lastVoteEpoch)\\b.*|vars\\s+\\S{1,20}"),
            new Rule(
                    TTY,
                    ")",
                    "[0-9]{1,9}\\) .*|\\((?:integer|double|error)\\) .*|\\((?:nil|true|false|empty .{3,11})\\)"),
            new Rule(TTY, " =>", "[0-9]{1,9}# .*"),
            new Rule(TTY, "~ ", "[0-9]{1,9}~ .*"),
            new Rule(RESP, "*", "\\*[0-9]{1,9}"),
            new Rule(NOISE, "$", "\\$[0-9]{1,9}"), // the length of a string in RESP
            new Rule(NOISE, "=", "=[0-9]{1,9}"),
            new Rule(CSV, ",", "[0-9]{1,5},[0-9]{1,5},.*|\"(?:direction|create-time|slots|nodes)\",.*"),
            new Rule(JSON, "[", "\\[ *(?:[\\[{('\"\\]].*|[0-9]+ *,.*|)|[^\\[]{0,200}\\[ ?\\[ ?[0-9]+ ?, ?[0-9].*"),
            new Rule(JSON, "{", "\\{ *(?:['\"(}].*|[a-z]+ ?:.*|)|.{0,200}?" + PYTHON_NODE + ".*"),
            new Rule(JSON, "error:\"", "error:\".*"),
            new Rule(TTY, "\"", "\".*"),
            new Rule(NOISE, " ", ForeignText.HARMLESS));

    private static final Pattern FENCES = Pattern.compile(
            "`{1,9}[a-zA-Z]{0,12}|~{3,}.*|[-=_*#.|+: ]{3,}|\\{(?:code|noformat).*\\}|(?:</?[a-z]+/?>)++|[\"'`,.;|\\]})]{1,4}|[#%]");

    /** Whether lines of this kind never end in a quote, a separator or a backslash themselves. */
    public boolean isUnquoted() {
        return switch (this) {
            case NODE, NODE_REST, VARS, INFO, REPLICATION, MEMBER, MEMBER_DETAIL -> true;
            default -> false;
        };
    }

    static LineKind of(String whole) {
        if (!whole.startsWith("[\"") && NodeLine.find(whole) >= 0) {
            return NODE;
        }
        String stripped = whole.strip();
        String line = stripped.substring(0, Math.min(MAX_HEAD, stripped.length()));
        if (line.isEmpty()) {
            return BLANK;
        }
        if (line.length() <= 200
                && !Character.isLetterOrDigit(line.charAt(0))
                && FENCES.matcher(line).matches()) {
            return FENCE;
        }
        SearchedText text = new SearchedText(line);
        if (TroubleLine.isTrouble(text) && !line.contains("cluster_state")) {
            return TROUBLE;
        }
        if (CommandLine.isCommand(text)) {
            return COMMAND;
        }
        for (Rule rule : RULES) {
            if (rule.matches(text)) {
                return rule.kind;
            }
        }
        return NodeTable.isHeading(text) ? TABLE : NodeLine.isPart(text) ? NODE_PART : TEXT;
    }
}

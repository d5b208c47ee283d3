package io.clusterwire.nodes.text;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.internal.IdCheck;
import io.clusterwire.nodes.internal.NodeIds;
import io.clusterwire.nodes.internal.NodeIndex;
import io.clusterwire.nodes.internal.Numbers;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.slot.internal.Escaped;
import io.clusterwire.slot.internal.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One pass over one text: lines, their eight fields, and what follows them. The grammar is in {@link NodesTextReader}. */
final class NodesTextParser {
    private static final int FIELDS = 8;
    private static final int SHORT_LINE = 80;

    private static final byte[] VERBATIM = "txt:".getBytes(UTF_8);
    private static final byte[] VARS = "vars".getBytes(UTF_8);
    private static final byte[] CONNECTED = ClusterNode.CONNECTED.getBytes(UTF_8);
    private static final byte[] DISCONNECTED = ClusterNode.DISCONNECTED.getBytes(UTF_8);
    private static final Set<String> KNOWN_VARS = Set.of("currentepoch", "lastvoteepoch");
    private static final String ID_EXPECTED = "40 characters of 0-9 and a-z";

    private final TopologyFormat format;
    private final byte[] in;
    private final int end;
    private final Problems problems;
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final NodeIndex ids;
    private final IdCheck idCheck;
    private final Map<String, String> vars = new LinkedHashMap<>();
    private final FlagWords flags;
    private final AddressWords address;
    private final SlotWords slots;
    private final ClusterNodeBuilder node = ClusterNode.builder(NodeId.of(new byte[0]));
    /** Start of each of the eight fields, and the end of the last one + 1. A field ends one byte before the next one starts. */
    private final int[] starts = new int[FIELDS + 1];

    private int at;
    private int line;
    private boolean carriageReturn;
    /** Whether the line starts with a valid id and a space. The id is then not searched for separators. */
    private boolean startsWithId;

    NodesTextParser(TopologyFormat format, byte[] in, int from, int to, Problems problems) {
        this.format = format;
        this.in = in;
        this.at = from;
        this.end = to;
        this.problems = problems;
        this.flags = new FlagWords(in, problems);
        this.address = new AddressWords(in, problems);
        this.idCheck = new IdCheck(problems, format != TopologyFormat.NODES_CONF);
        this.slots = new SlotWords(in, problems, idCheck);
        this.ids = new NodeIndex(nodes, (to - from) / SHORT_LINE);
    }

    /** Whether {@code bytes[from..to)} contains a control character of ASCII. */
    static boolean hasControl(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if ((bytes[i] >= 0 && bytes[i] < ' ') || bytes[i] == 0x7f) {
                return true;
            }
        }
        return false;
    }

    ClusterView parse() {
        while (at < end) {
            line++;
            startsWithId = end - at > ID_LENGTH && in[at + ID_LENGTH] == ' ' && Words.isNodeId(in, at);
            // The fields of most lines are split first, so that they need not be searched again for the line end.
            boolean isSplit = startsWithId && split(at, end) == FIELDS;
            int newline = Words.indexOf(in, isSplit ? starts[FIELDS] - 1 : at, end, '\n');
            int stop = newline;
            if (stop > at && in[stop - 1] == '\r') {
                stop--;
                reportCarriageReturn(newline == end ? "\\x0d" : "\\x0d\\x0a");
            }
            if (isSplit) {
                starts[FIELDS] = Math.min(starts[FIELDS], stop + 1);
                parseNode(stop);
            } else {
                parseLine(line == 1 ? skipVerbatimPrefix(stop) : at, stop);
            }
            at = newline + 1;
        }
        return ClusterView.of(format, nodes, vars);
    }

    private void reportCarriageReturn(String lineEnd) {
        if (!carriageReturn) {
            carriageReturn = true;
            problems.add(Problem.CARRIAGE_RETURN, 0, "line ends", lineEnd, "LF alone");
        }
    }

    private int skipVerbatimPrefix(int stop) {
        if (!startsWith(VERBATIM, at, stop)) {
            return at;
        }
        problems.add(Problem.VERBATIM_PREFIX, 1, "", "txt:", "the text without its format");
        return at + VERBATIM.length;
    }

    private void parseLine(int from, int stop) {
        int first = from;
        while (first < stop && (in[first] == ' ' || in[first] == '\t')) {
            first++;
        }
        if (first == stop) {
            return;
        }
        // Some systems indent their lines; others leave an empty id before the first space.
        int start = first == from || isNodeId(first, wordEnd(first, stop)) ? first : from;
        int found = split(start, stop);
        if (isVars(start)) {
            parseVars(stop);
        } else if (found == FIELDS) {
            parseNode(stop);
        } else {
            reportShortLine(start, stop, found);
        }
    }

    /** Notes where the first eight words of a line begin and where the eighth ends. Returns how many of them there are. */
    private int split(int from, int stop) {
        starts[0] = from;
        int word = 0;
        for (int i = from + (startsWithId ? ID_LENGTH : 0); i < stop; i += Long.BYTES) {
            for (long marks = Words.within(Words.getPadded(in, i), '\n', ' '); marks != 0; marks &= marks - 1) {
                int mark = Math.min(stop, i + (Long.numberOfTrailingZeros(marks) >>> 3));
                boolean last = mark == stop || in[mark] == '\n';
                if (last || in[mark] == ' ') {
                    starts[++word] = mark + 1;
                    if (last || word == FIELDS) {
                        return word;
                    }
                }
            }
        }
        starts[++word] = stop + 1;
        return word;
    }

    private void reportShortLine(int start, int stop, int found) {
        int idEnd = wordEnd(start, stop);
        boolean nodeLike = isHex(start, idEnd) || (found > 1 && contains(':', starts[1], starts[2] - 1));
        if (nodeLike) {
            problems.add(Problem.MISSING_FIELDS, line, "", String.valueOf(found), "at least 8 fields");
        } else {
            reportUnknownLine(start, idEnd);
        }
    }

    /** Newer releases write more lines such as {@code vars}, which begin with a word of letters. */
    private void reportUnknownLine(int start, int end) {
        boolean word = format == TopologyFormat.NODES_CONF;
        for (int i = start; i < end; i++) {
            word &= in[i] >= 'a' && in[i] <= 'z';
        }
        if (word) {
            problems.addUnknown(Problem.UNKNOWN_LINE, line, "", quote(start, end), "a node id or vars");
        } else {
            problems.add(Problem.UNKNOWN_LINE, line, "", quote(start, end), "a node id");
        }
    }

    private void parseNode(int stop) {
        int idEnd = starts[1] - 1;
        NodeId id = NodeId.of(in, starts[0], idEnd - starts[0]);
        node.id(id).slots(SlotSet.EMPTY);
        if (!address.parse(line, starts[1], starts[2] - 1, node)) {
            return;
        }
        if (startsWithId || isNodeId(starts[0], idEnd)) {
            idCheck.addUsual();
        } else {
            otherId(Problem.BAD_NODE_ID, 1, "node id", starts[0], idEnd, ID_EXPECTED);
        }
        if (!ids.addNext(id)) {
            problem(Problem.DUPLICATE_NODE_ID, 1, "node id", starts[0], idEnd, "an id that no earlier line has");
        }
        address.parseAux(line, node);
        node.flags(flags.parse(line, starts[2], starts[3] - 1));
        node.primaryId(primaryId());
        node.pingSent(number(5, "ping sent"));
        node.pongReceived(number(6, "pong received"));
        node.configEpoch(number(7, "config epoch"));
        node.linkState(linkState());
        slots.parse(line, starts[FIELDS], stop, node);
        nodes.add(node.build());
    }

    private @Nullable NodeId primaryId() {
        int from = starts[3];
        int to = starts[4] - 1;
        if (to == from + 1 && in[from] == '-') {
            return null;
        }
        if (isNodeId(from, to)) {
            idCheck.addUsual();
        } else {
            otherId(Problem.BAD_PRIMARY_ID, 4, "primary", from, to, ID_EXPECTED + ", or -");
        }
        return to > from ? NodeId.of(in, from, to - from) : null;
    }

    private long number(int field, String name) {
        int from = starts[field - 1];
        int to = starts[field] - 1;
        long value = Numbers.shortLong(in, from, to);
        if (value >= 0) {
            return value;
        }
        OptionalLong large = Numbers.unsigned(new String(in, from, to - from, UTF_8));
        if (large.isEmpty()) {
            problem(Problem.BAD_NUMBER, field, name, from, to, "0..18446744073709551615");
        }
        return large.orElse(0);
    }

    private String linkState() {
        int from = starts[7];
        int to = starts[8] - 1;
        if (to - from == CONNECTED.length
                && in[from] == CONNECTED[0]
                && Words.get(in, from + 1) == Words.get(CONNECTED, 1)) {
            return ClusterNode.CONNECTED;
        }
        if (to - from == DISCONNECTED.length && startsWith(DISCONNECTED, from, to)) {
            return ClusterNode.DISCONNECTED;
        }
        problem(Problem.BAD_LINK_STATE, 8, "link state", from, to, "connected or disconnected");
        return hasControl(in, from, to) ? "" : new String(in, from, to - from, UTF_8);
    }

    private void parseVars(int stop) {
        int from = wordEnd(starts[0], stop);
        String name = "";
        for (int i = from; i < stop; ) {
            int word = i + 1;
            i = wordEnd(word, stop);
            if (i == word) {
                continue;
            }
            String text = new String(in, word, i - word, UTF_8);
            if (name.isEmpty()) {
                name = text;
                continue;
            }
            boolean known = KNOWN_VARS.contains(name.toLowerCase(Locale.ROOT));
            if (!known) {
                problems.addUnknown(
                        Problem.UNKNOWN_VAR, line, "vars", Escaped.of(name), "currentEpoch or lastVoteEpoch");
            } else if (Numbers.unsigned(text).isEmpty()) {
                problems.add(Problem.BAD_NUMBER, line, "vars, " + name, quote(word, i), "0..18446744073709551615");
            }
            vars.put(name, text);
            name = "";
        }
        if (!name.isEmpty()) {
            problems.add(Problem.SHORT_VARS, line, "vars", Escaped.of(name), "a value after each name");
        }
    }

    private void problem(String code, int field, String name, int from, int to, String expected) {
        problems.add(code, line, place(field, name), quote(from, to), expected);
    }

    private void otherId(String code, int field, String name, int from, int to, String expected) {
        idCheck.addOther(in, from, to, new Problem(code, line, place(field, name), quote(from, to), expected));
    }

    private static String place(int field, String name) {
        return "field " + field + " (" + name + ")";
    }

    private String quote(int from, int to) {
        return Escaped.of(in, from, to);
    }

    private int wordEnd(int from, int stop) {
        return Words.indexOf(in, from, stop, ' ');
    }

    private boolean isVars(int from) {
        int to = from + VARS.length;
        return format == TopologyFormat.NODES_CONF
                && startsWith(VARS, from, end)
                && (to == end || ConfWords.isBlank(in[to]));
    }

    private boolean contains(char c, int from, int to) {
        for (int i = from; i < to; i++) {
            if (in[i] == c) {
                return true;
            }
        }
        return false;
    }

    private boolean isHex(int from, int to) {
        for (int i = from; i < to; i++) {
            if (Character.digit(in[i], 16) < 0) {
                return false;
            }
        }
        return true;
    }

    private boolean startsWith(byte[] text, int from, int to) {
        return to - from >= text.length && Arrays.equals(in, from, from + text.length, text, 0, text.length);
    }

    private boolean isNodeId(int from, int to) {
        return NodeIds.isWellFormed(in, from, to);
    }
}

package io.clusterwire.nodes.internal.dump.syntax;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.internal.NodeIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the line of a node, as CLUSTER NODES and nodes.conf have it, in a line of text that may have something before it. */
public final class NodeLine {
    /** The index of the last field before the slots. */
    public static final int LINK_STATE = 7;

    private static final int SHORTEST_DAMAGED_ID = 8;
    private static final Set<String> FLAGS = Set.of(
            "myself", "master", "slave", "primary", "replica", "fail?", "fail", "handshake", "noaddr", "noflags");

    /** Two or more fields that follow each other only in the line of a node, or an open slot. */
    private static final Pattern PART = Pattern.compile("[0-9][ \\t]++[0-9]++[ \\t]++(?:dis)?connected"
            + "|@[0-9]{1,5}+[ \\t]++(?:myself|master|slave)"
            + "|(?:master|slave|fail\\??|noaddr)[ \\t]++(?:-|[0-9a-f]{40})[ \\t]++[0-9]++[ \\t]++[0-9]"
            + "|[0-9]-[<>]-[0-9a-f]{8}");

    private static final List<String> PART_MARKERS =
            List.of("connected", "master", "slave", "myself", "fail", "->-", "-<-");
    private static final Pattern TRACE =
            Pattern.compile("(?:master|slave|^),(?:fail|noaddr)(?!\\??[.,]? [A-Za-z]{1,20}+[ .,])"
                    + "|:[0-9]++@[0-9]|[0-9]-[<>]-|\\[[0-9]{1,5}+-?[<>]?$|^[0-9a-f]{40}[^:].*(?:fail|connected)");

    /** The beginning of the line of a node, with too few fields for a server. */
    private static final Pattern NODE_START = Pattern.compile("[0-9a-f]{1,40}+|[0-9a-f]{40}(?: \\S++){1,6}+");

    /** The bytes in the fields of a regular line. */
    private static final boolean[] IN_FIELD = new boolean[256];

    static {
        for (char c = 0; c < IN_FIELD.length; c++) {
            IN_FIELD[c] = isWord(c) || ",-.:=?@".indexOf(c) >= 0;
        }
    }

    private final String text;
    private int at;

    private NodeLine(String text) {
        this.text = text;
    }

    /** Index of the id, or of the address if the id is missing; -1 if the line is not that of a node. */
    public static int find(String text) {
        int whole = new NodeLine(text).wholeId();
        return whole >= 0 ? whole : new NodeLine(text).damagedId();
    }

    /** Whether a line has a whole id, seven more fields and slots, with single blanks between them and no signs of markup. */
    public static boolean isRegular(byte[] line, int from, int to) {
        int at = from + ID_LENGTH;
        if (at >= to || line[at] != ' ' || line[to - 1] == ' ' || !NodeIds.isWellFormed(line, from, at)) {
            return false;
        }
        int start = at;
        for (int field = 1; field <= LINK_STATE; field++) {
            start = ++at;
            while (at < to && IN_FIELD[line[at] & 0xff]) {
                at++;
            }
            if (at == start || (at < to && line[at] != ' ')) {
                return false;
            }
        }
        return isLinkState(new String(line, start, at - start, ISO_8859_1))
                && (at == to || SlotText.isSlots(new String(line, at, to - at, ISO_8859_1)));
    }

    /** Whether this is the beginning of the last line of a nodes.conf. */
    public static boolean isTruncatedVars(String line) {
        return line.matches("va?r?s?\\s*");
    }

    public static boolean isTruncatedNode(String line) {
        return NODE_START.matcher(line).matches() && !line.contains(ClusterNode.CONNECTED);
    }

    static boolean isLinkState(String word) {
        return word.equals(ClusterNode.CONNECTED) || word.equals(ClusterNode.DISCONNECTED);
    }

    public static boolean beginsWithId(String text) {
        return text.length() > ID_LENGTH && text.charAt(ID_LENGTH) == ' ' && wordStart(text, ID_LENGTH) == 0;
    }

    /** Whether the line of a node begins with its address. */
    public static boolean lacksId(String text) {
        return new NodeLine(text).areFieldsNext();
    }

    /** Whether a text is a part of the line of a node, wherever it is. */
    public static boolean isPart(SearchedText text) {
        return text.containsAny(PART_MARKERS) && PART.matcher(text.text).find();
    }

    /** Whether a text next to the line of a node may be a part of another. */
    public static boolean mayBePart(String text) {
        return TRACE.matcher(text).find() || PART.matcher(text).find();
    }

    /** The indexes at which the second and further nodes begin in a text that has lost its line ends. */
    public static List<Integer> furtherStarts(String text) {
        List<Integer> starts = new ArrayList<>();
        NodeLine line = new NodeLine(text);
        boolean first = true;
        String before = "";
        int beforeAt = 0;
        while (line.at < text.length()) {
            int address = line.at;
            if (line.areFieldsNext()) {
                int id = before.length() - wordStart(before, before.length());
                boolean noId = before.endsWith(ClusterNode.CONNECTED)
                        || before.endsWith("]")
                        || (id <= 5 && SlotText.isSlots(before));
                if (!first) {
                    starts.add(noId ? address : id >= ID_LENGTH ? beforeAt + before.length() - ID_LENGTH : beforeAt);
                }
                first = false;
            }
            line.at = address;
            beforeAt = address;
            before = line.word();
        }
        return starts;
    }

    private static int wordStart(String text, int end) {
        int start = end;
        while (start > 0 && isWord(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /** An id of 40 characters and an address after it, wherever they are. */
    private int wholeId() {
        for (int end = ID_LENGTH; end < text.length(); end++) {
            if (!isBlank(text.charAt(end)) || !isWord(text.charAt(end - ID_LENGTH))) {
                continue;
            }
            int start = wordStart(text, end);
            if (end - start >= ID_LENGTH) {
                at = end;
                skipBlanks();
                if (end - start == ID_LENGTH
                        ? isAddress() || (start == 0 && areFlagsNext())
                        : start > 0 && areFieldsNext()) {
                    return isOther(start) ? -1 : end - ID_LENGTH;
                }
            }
        }
        return -1;
    }

    /** Whether the id belongs to an entry of {@code --cluster check}, to gossip in a server's log, or to an object that Go printed. */
    private boolean isOther(int id) {
        String before = text.substring(Math.max(0, id - 7), id);
        return before.endsWith("M: ")
                || before.endsWith("S: ")
                || before.endsWith("GOSSIP ")
                || before.endsWith("{ID:")
                || before.endsWith("{");
    }

    /** The fields after the id, at the beginning of the line or after any first word. */
    private int damagedId() {
        skipBlanks();
        int id = at;
        if (areFieldsNext() && at < text.length() && Character.isDigit(text.charAt(at))) {
            return id;
        }
        at = id;
        return !word().endsWith(":") && areFieldsNext() ? id : -1;
    }

    /** Whether an address, flags, and {@code -} or the id of a primary are next. Moves over some of them. */
    private boolean areFieldsNext() {
        if (!isAddress() || !areFlagsNext()) {
            return false;
        }
        String primary = word();
        return primary.equals("-") || primary.length() >= SHORTEST_DAMAGED_ID;
    }

    /** Moves over an address, whatever it is, and a word. Returns whether that word is a list of flags. */
    private boolean areFlagsNext() {
        word();
        String flags = word().toLowerCase(Locale.ROOT);
        int comma = flags.indexOf(',');
        return FLAGS.contains(comma < 0 ? flags : flags.substring(0, comma));
    }

    /** Whether {@code host:port}, with or without more after it, or a placeholder with a colon is next. */
    private boolean isAddress() {
        int colon = -1;
        for (int i = at; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isBlank(c) || c == '@' || c == ',') {
                break;
            }
            if (c == '(' || c == '"') {
                return false;
            }
            colon = c == ':' ? i : colon;
        }
        return colon >= 0
                && colon + 1 < text.length()
                && (Character.isDigit(text.charAt(colon + 1)) || text.charAt(at) == '<');
    }

    private String word() {
        int start = at;
        while (at < text.length() && !isBlank(text.charAt(at))) {
            at++;
        }
        String word = text.substring(start, at);
        skipBlanks();
        return word;
    }

    private void skipBlanks() {
        while (at < text.length() && isBlank(text.charAt(at))) {
            at++;
        }
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    private static boolean isWord(char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }
}

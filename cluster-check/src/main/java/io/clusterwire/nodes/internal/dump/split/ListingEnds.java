package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.split.Listing.Form;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides where a listing ends: whether a line continues it, or at which line its reply is complete. Two forms do not
 * mark their end: see {@link RawLines} for raw output, and {@link JoinedViews} for CLUSTER NODES.
 */
public final class ListingEnds {
    /** The greatest number of other lines between two lines of a reply. */
    private static final int MAX_GAP = 3;

    private static final int MAX_LOG_GAP = 8;
    private static final Pattern FIRST_ITEM = Pattern.compile("( *+)1[)] ");

    static final Pattern KEY_OF_INFO = Pattern.compile("[a-z][a-z0-9_()]{2,60}:.*");
    private static final Pattern SLOTS_OF_TOOL = Pattern.compile("[0-9\\[\\],-]*+ ?(?:\\(.*)?|[0-9a-z ]{0,12}\\).*");

    private final List<Line> section;

    private ListingEnds(List<Line> section) {
        this.section = section;
    }

    /** The index after the last line of the reply that begins at {@code first}. A reply has at least one line. */
    static int end(List<Line> section, int first, Form form) {
        ListingEnds reply = new ListingEnds(section);
        return switch (form) {
            case TTY -> reply.endOfTty(first + 1);
            case JSON -> reply.endOfJson(first);
            case RESP -> reply.endOfResp(first);
            case RAW -> RawLines.end(section, first);
            case TABLE -> reply.endOfTable(first + 1);
            case CLIENT -> reply.endOfLog(first + 1);
            default -> first + 1;
        };
    }

    /** Whether lines of a terminal can be the reply of a CLUSTER command: no text or list of texts is. */
    static boolean isTopology(List<Line> section, int from, int end) {
        for (int i = from; i < end; i++) {
            String text = section.get(i).text;
            if (text.contains("(integer) ")
                    || text.contains("(error) ")
                    || text.contains("(nil)")
                    || text.contains("(empty ")) {
                return true;
            }
        }
        return false;
    }

    private LineKind kind(int index) {
        return section.get(index).kind;
    }

    private String text(int index) {
        return section.get(index).text;
    }

    /** Items follow each other; the first of another reply has the index 1, aligned to its greatest index. */
    private int endOfTty(int from) {
        // The items of a nested array are indented by the width of an index, a bracket and a blank.
        int nested = Math.max(0, indentOfFirstItem(from - 1)) + "1) ".length();
        int end = from;
        for (int i = from; i < section.size() && i - end <= MAX_GAP; i++) {
            LineKind kind = kind(i);
            int indent = indentOfFirstItem(i);
            if (kind == LineKind.COMMAND
                    || kind == LineKind.NODE
                    || kind == LineKind.REPLICATION
                    || (indent >= 0 && indent < nested)) {
                break;
            }
            if (kind == LineKind.TTY) {
                end = i + 1;
            }
        }
        return end;
    }

    /** The number of blanks before the index 1; -1 for any other line. */
    private int indentOfFirstItem(int index) {
        Matcher item = FIRST_ITEM.matcher(text(index));
        return item.lookingAt() ? item.end(1) : -1;
    }

    /** Up to the bracket that closes the first. Strings end on the line on which they begin. */
    private int endOfJson(int first) {
        int depth = 0;
        for (int i = first; i < section.size(); i++) {
            LineKind kind = kind(i);
            boolean other = kind == LineKind.COMMAND || kind == LineKind.NODE || kind == LineKind.MEMBER;
            if (i > first && (other || text(i).startsWith("```"))) {
                return i;
            }
            depth = depthAfter(text(i), depth);
            if (depth <= 0) {
                return i + 1;
            }
        }
        return section.size();
    }

    private static int depthAfter(String line, int before) {
        int depth = before;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                i += c == '\\' ? 1 : 0;
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '[' || c == '{' || c == '(') {
                depth++;
            } else if (c == ']' || c == '}' || c == ')') {
                depth--;
            }
        }
        return depth;
    }

    private int endOfTable(int from) {
        int end = from;
        while (end < section.size() && kind(end) != LineKind.BLANK && !text(end).startsWith("```")) {
            end++;
        }
        return end;
    }

    /** A node or slot range can have several lines, with other log lines between them. */
    private int endOfLog(int from) {
        int end = from;
        for (int i = from; i < section.size() && i - end <= MAX_LOG_GAP; i++) {
            end = kind(i) == LineKind.CLIENT ? i + 1 : end;
        }
        int last = Math.min(section.size(), end + MAX_LOG_GAP);
        while (end < last && !kind(end).isUnquoted()) {
            end++;
        }
        return end;
    }

    /** Up to the last element that the headers announce, or to the first line that is not RESP. */
    private int endOfResp(int first) {
        long missing = 1;
        int i = first;
        for (; i < section.size() && missing > 0; i++) {
            String line = text(i).strip();
            if (!line.matches("[*%~|>$=](?:-1|[0-9]{1,9})|[:+,#(_-].*")) {
                return i;
            }
            missing--;
            switch (line.charAt(0)) {
                case '*', '~', '>' -> missing += count(line);
                case '%' -> missing += 2L * count(line);
                case '|' -> missing += 2L * count(line) + 1;
                default -> i += isRespString(line) ? 1 : 0;
            }
        }
        return Math.min(i, section.size());
    }

    private static int count(String line) {
        return Math.max(0, Integer.parseInt(line.substring(1)));
    }

    /** Whether the next line is the content of a string. */
    public static boolean isRespString(String line) {
        return (line.startsWith("$") || line.startsWith("=")) && !line.endsWith("-1");
    }

    /** Whether the unrecognised line at an index belongs to the listing directly before it. */
    static boolean continuesWithText(Listing listing, List<Line> section, int index) {
        String text = section.get(index).text.strip();
        String next = index + 1 < section.size() ? section.get(index + 1).text.strip() : "";
        return (listing.form == Form.NODES && endsNodesConf(listing, text, next))
                || (listing.form == Form.INFO && KEY_OF_INFO.matcher(text).matches());
    }

    /** Whether a text is the incomplete last line of a nodes.conf. */
    private static boolean endsNodesConf(Listing listing, String text, String next) {
        return NodeLine.isTruncatedVars(text)
                || (next.isEmpty()
                        && NodeLine.isTruncatedNode(text)
                        && listing.hasAuxFields()
                        && listing.line(listing.size() - 1).kind == LineKind.NODE);
    }

    /** Whether a line is the rest of the last line of a listing: of a malformed node, or of the slots of a tool. */
    static boolean continuesLastLine(Listing listing, Line line) {
        if (listing.size() == 0
                || (line.kind != LineKind.TEXT && line.kind != LineKind.NODE_PART && line.kind != LineKind.CSV)) {
            return false;
        }
        Line last = listing.line(listing.size() - 1);
        if (listing.form == Form.TOOL) {
            boolean slots = last.kind == LineKind.NODE_REST || last.text.contains("slots:");
            return slots
                    && !last.text.contains(")")
                    && SLOTS_OF_TOOL.matcher(line.text.strip()).matches();
        }
        if (listing.form != Form.NODES || last.kind != LineKind.NODE || last.text.contains(ClusterNode.CONNECTED)) {
            return false;
        }
        String[] fields = last.text.split(" +", 9);
        return fields.length < 8 || (fields.length == 8 && ClusterNode.DISCONNECTED.contains(fields[7]));
    }
}

package io.clusterwire.nodes.internal.dump.lines;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Joins lines that were wrapped inside the first eight fields of a node. Such a line end replaces a blank or nothing; both are tried, and lines are
 * joined only if the result has the fields as servers print them. For wrapped slots see {@code SlotText}.
 */
final class WrappedFields {
    private static final Pattern FIELDS =
            Pattern.compile("[0-9a-z]{40}\\s++(?![0-9a-f]{40})(?:\\[[0-9a-f:]*+\\]|[^\\s,@\\]]{0,255})"
                    + ":[0-9]{1,5}+(?:@[0-9]{1,5}+)?+(?:,\\S*+)?+\\s++"
                    + "(?:myself|master|slave|primary|replica|fail|handshake|noaddr|noflags)[a-z?,]*+\\s++(?:-|[0-9a-z]{40})"
                    + "(?:\\s++(?:0|[1-9][0-9]{0,19}+)){3}\\s++(?:dis)?connected");
    /** Prefers one of several ways to join digits. */
    private static final Pattern USUAL_TIMES = Pattern.compile("(?: (?:0|[0-9]{13})){2} [0-9]++ (?:dis)?connected");

    private static final int NARROWEST = 8;
    private static final int LONGEST = 1000;
    private static final int MAX_LINES = 64;
    private static final int MAX_READINGS = 32;
    /** Bounds the work for a text in which many lines could begin a node and none does. */
    private static final long FAILED_READINGS_PER_LINE = 4;

    private final List<Line> lines;
    private final List<Line> result = new ArrayList<>();
    private final Matcher fields = FIELDS.matcher("");
    private int next;
    /** The first line from {@link #next} on in which a link state ends. */
    private int linkState;

    private long failedReadings = -MAX_LINES * MAX_READINGS;

    private WrappedFields(List<Line> lines) {
        this.lines = lines;
    }

    static List<Line> join(List<Line> lines) {
        WrappedFields all = new WrappedFields(lines);
        while (all.next < lines.size()) {
            Line line = lines.get(all.next++);
            while (line != null) {
                line = all.take(line);
            }
        }
        return all.result;
    }

    /** Adds a line up to a node whose fields continue on the next lines, and returns that node; null if there is none. */
    private @Nullable Line take(Line line) {
        if (next < lines.size()
                && !lines.get(next).regular
                && isLinkStateNear()
                && failedReadings < FAILED_READINGS_PER_LINE * next
                && Math.max(line.text.length(), lines.get(next).text.length()) >= NARROWEST) {
            String text = withoutEnd(line.text);
            int end = text.length();
            for (int word = 0; word <= NodeLine.LINK_STATE && end > 0; word++) {
                int start = Math.max(text.lastIndexOf(' ', end - 1) + 1, end - ID_LENGTH);
                String joined = word == 0 || end - start == ID_LENGTH ? complete(text.substring(start)) : null;
                if (joined != null) {
                    return line.with(addUnlessPrefix(line, text.substring(0, start)) + joined, LineKind.NODE);
                }
                end = text.lastIndexOf(' ', end - 1);
                while (end > 0 && text.charAt(end - 1) == ' ') {
                    end--;
                }
            }
        }
        result.add(line);
        return null;
    }

    private boolean isLinkStateNear() {
        if (linkState < next) {
            linkState = next;
            String before = withoutEnd(lines.get(next - 1).text);
            for (; linkState < lines.size(); linkState++) {
                String end = before.substring(Math.max(0, before.length() - ClusterNode.CONNECTED.length() + 1));
                before = end + withoutEnd(lines.get(linkState).text).stripLeading();
                if (before.contains(ClusterNode.CONNECTED)) {
                    break;
                }
            }
        }
        return linkState < Math.min(lines.size(), next + MAX_LINES);
    }

    /** Adds the text before a node as a line if it has another node. Otherwise returns it. */
    private String addUnlessPrefix(Line line, String before) {
        if (NodeLine.find(before) < 0 && before.length() < LONGEST) {
            return before;
        }
        result.add(line.with(before));
        return "";
    }

    /** Completes the fields with the next lines, and moves over these; null if the text is not an incomplete beginning that they complete. */
    private @Nullable String complete(String begun) {
        List<String> readings = isIncomplete(begun) ? List.of(begun) : List.of();
        int tried = 0;
        for (int i = next; i < lines.size() && i < next + MAX_LINES && !readings.isEmpty(); i++) {
            String rest = withoutEnd(lines.get(i).text).stripLeading();
            if (rest.isEmpty()) {
                continue;
            }
            List<String> longer = new ArrayList<>();
            String best = null;
            for (String reading : readings) {
                for (String text : List.of(reading + " " + rest, reading + rest)) {
                    if (fields.reset(text).lookingAt()) {
                        best = best == null
                                        || USUAL_TIMES.matcher(fields.group()).find()
                                ? text
                                : best;
                    } else if (longer.size() < MAX_READINGS && isIncomplete(text)) {
                        longer.add(text);
                    }
                }
            }
            if (best != null) {
                next = i + 1;
                return best;
            }
            tried += readings.size();
            readings = longer;
        }
        failedReadings += tried;
        return null;
    }

    private boolean isIncomplete(String text) {
        return text.length() < LONGEST && !fields.reset(text).lookingAt() && fields.hitEnd();
    }

    /** Removes blanks and the backslash that marks a continued line. */
    private static String withoutEnd(String line) {
        String text = line.stripTrailing();
        return text.endsWith("\\") ? text.substring(0, text.length() - 1).stripTrailing() : text;
    }
}

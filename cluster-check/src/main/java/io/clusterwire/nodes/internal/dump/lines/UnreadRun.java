package io.clusterwire.nodes.internal.dump.lines;

import java.util.List;
import java.util.regex.Pattern;

/** Finds a node that is both wrapped and damaged, so that none of its lines shows it: looks at unrecognised lines without blanks, signs and line ends. */
final class UnreadRun {
    private static final int REMEMBERED = 100;
    private static final int LONGEST = 500;
    private static final Pattern SIGNS = Pattern.compile("[^0-9a-z:@<>-]++");
    private static final List<String> MARKERS = List.of("connected", "@", ">-", "<-", "fail");
    private static final Pattern FIELDS = Pattern.compile(
            "(?:[0-9]{14}|master-[0-9]{3}|[0-9a-f]{40}[0-9]{3})(?:dis)?connected"
                    + "|[0-9a-f]{40}:[0-9]{1,5}@[0-9]|@[0-9]{1,5}(?:myself|master|slave)|(?:master|slave)fail(?:-[0-9]|[0-9a-f]{16})|[<>]-[0-9a-f]{16}");

    private String run = "";

    /** Adds the next line of a section. Returns whether it completes some fields of a node. */
    boolean add(Line line) {
        boolean unread = switch (line.kind) {
            case TEXT, TTY, JSON, FENCE, BLANK -> line.text.length() <= LONGEST;
            case NOISE -> line.text.startsWith("->-");
            default -> false;
        };
        if (!unread) {
            run = "";
            return false;
        }
        String text = run + SIGNS.matcher(line.text).replaceAll("");
        boolean found = MARKERS.stream().anyMatch(text::contains)
                && FIELDS.matcher(text).find();
        run = found ? "" : text.substring(Math.max(0, text.length() - REMEMBERED));
        return found && line.kind != LineKind.JSON && line.kind != LineKind.TTY;
    }
}

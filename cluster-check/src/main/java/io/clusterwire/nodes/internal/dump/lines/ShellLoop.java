package io.clusterwire.nodes.internal.dump.lines;

import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ShellFilter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows the commands of a text, joins the lines of a loop, and knows the filter of the current output.
 * It is in this package because the replies of a loop can have the prefixes of different hosts.
 *
 * <pre>
 * $ for h in a b c; do
 * &gt;   redis-cli -h $h cluster nodes
 * &gt; done | grep master
 * </pre>
 */
final class ShellLoop {
    /** A loop without {@code done} has ended after so many lines. */
    private static final int MAX_LINES = 50;

    private static final Pattern HEAD =
            Pattern.compile("(?:^|[$#%>] )for (?:\\w++ in |\\(\\()|^while .*; *+do\\b|^do$");
    private static final Pattern DO = Pattern.compile("(?:^|;) *+do\\b");
    private static final Pattern DONE = Pattern.compile("(?:^|[;&]) *+(?:done|end)\\b");
    /** The name of a file as {@code head} prints it, or an element of raw output. */
    private static final Pattern START_OF_LISTING = Pattern.compile("==> .*|\\w++");

    private static final Pattern PROMPT_OF_ZSH = Pattern.compile("^(?:for|while|pipe)[a-z ]{0,20}+> ");

    /** The lines of the loop whose {@code done} has not come yet; empty if there is none. */
    private final StringBuilder loop = new StringBuilder();

    private int start;
    private long depth;
    /** Whether the last command is a loop, which can print headings. */
    private boolean isLoop;
    /** Whether a line has followed the last command. */
    private boolean hasOutput;

    private @Nullable ShellFilter filter;

    /** The last command, if it can have removed nodes; else null. */
    @Nullable
    ShellFilter filter() {
        return filter;
    }

    void add(Line line, LineKind previous) {
        boolean followsListing = previous.isUnquoted() || previous == LineKind.TTY || previous == LineKind.JSON;
        if (followsListing
                || line.text.startsWith("$ ")
                || line.number - start >= MAX_LINES
                || loop.length() > ShellFilter.LONGEST) {
            loop.setLength(0);
        }
        hasOutput |= followsListing;
        String text = line.text;
        if (!loop.isEmpty() || startsLoop(line)) {
            addToLoop(line);
        } else if (line.kind == LineKind.COMMAND
                && !CommandLine.isEcho(text)
                && !text.startsWith("+ ")) { // set -x repeats a command.
            ShellFilter next = new ShellFilter(text.strip(), line.number);
            // The output of the last command can still follow.
            boolean stays = filter != null
                    && filter.asksForListing()
                    && (filter.writesFile()
                            ? !line.invocation.command().asksForListing()
                            : !hasOutput && !next.asksForListing());
            isLoop = false;
            filter = next.canRemoveNodes() ? next : stays ? filter : null;
            hasOutput = false;
        } else if (line.kind != LineKind.BLANK) {
            boolean endsBlock = text.startsWith("```") && previous.isUnquoted();
            filter = endsBlock || printsOtherFile(line) ? null : filter;
            hasOutput = true;
        }
    }

    /**
     * Whether the first line after {@code tail} or the like shows that its file is no listing, but a log or settings.
     */
    private boolean printsOtherFile(Line line) {
        return !hasOutput
                && !isLoop
                && filter != null
                && filter.readsFiles()
                && !filter.asksForListing()
                && (line.kind == LineKind.NOISE
                        || line.kind == LineKind.FENCE
                        || (line.kind == LineKind.TEXT
                                && !START_OF_LISTING.matcher(line.text).matches()));
    }

    private static boolean startsLoop(Line line) {
        String text = line.text;
        if (line.kind == LineKind.COMMAND) {
            return HEAD.matcher(text).find() || DO.matcher(text).find();
        }
        return line.kind == LineKind.TEXT
                && (text.startsWith("for ") || text.startsWith("while ") || text.equals("do"))
                && HEAD.matcher(text).lookingAt();
    }

    private void addToLoop(Line line) {
        if (loop.isEmpty()) {
            start = line.number;
            depth = 0;
            isLoop = true;
        }
        String text = PROMPT_OF_ZSH.matcher(line.text.strip()).replaceFirst("");
        // The line after a continued command has the whole command.
        boolean isSkipped = line.kind == LineKind.COMMAND ? text.endsWith(" \\") : text.startsWith("#");
        text = isSkipped ? "" : text;
        loop.append(text).append('\n');
        long ends = DONE.matcher(text).results().count();
        depth += DO.matcher(text).results().count() - ends;
        if (ends > 0 || line.number == start || (line.kind == LineKind.COMMAND && filter == null)) {
            ShellFilter whole = new ShellFilter(loop.toString(), start);
            filter = whole.canRemoveNodes() ? whole : null;
        }
        hasOutput = false;
        if (ends > 0 && depth <= 0 && !text.endsWith("|") && !text.endsWith("\\")) {
            loop.setLength(0);
        }
    }
}

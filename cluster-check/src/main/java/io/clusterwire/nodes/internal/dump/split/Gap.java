package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.lines.Omissions;
import io.clusterwire.nodes.internal.dump.split.Listing.Form;
import io.clusterwire.nodes.internal.dump.split.Listing.Notes;
import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lines between two listings: commands, headings, errors and marks of an excerpt. Decides whether each concerns the
 * listing before it or the next one. The parameter {@code open} is the listing before them, null if there is none.
 */
final class Gap {
    /** The greatest distance, in lines, between a mark of an excerpt and its listing. */
    private static final int NEARBY = 4;

    private final String section;
    private final Headings headings = new Headings();
    /** The notes for the next listing. */
    private Notes notes;

    private boolean hasLines;
    /** The lines after a command do not concern the listing before it. */
    private boolean hasCommand;

    /** Whether a line that reports trouble follows the last command. */
    private boolean hasTrouble;

    Gap(String section) {
        this.section = section;
        notes = Notes.of(section);
        notes.name = section;
    }

    boolean isEmpty() {
        return !hasLines;
    }

    void addText(Line line, @Nullable Listing open) {
        headings.add(line, !hasLines && open != null);
        hasLines = true;
    }

    void addDropped(Line line) {
        headings.addDropped(line);
    }

    void report(Problem problem) {
        notes.ignore(problem);
    }

    void addTrouble(Trouble trouble, @Nullable Listing open) {
        boolean announced =
                trouble.kind() == Trouble.Kind.UNREACHABLE || trouble.kind() == Trouble.Kind.UNKNOWN_PRIMARY;
        (open == null || hasCommand || announced ? notes : open.notes).add(trouble);
        hasTrouble = true;
        hasLines = true;
    }

    /** Adds a command, a harmless message, a ruler or an empty line. */
    void addOther(Line line, @Nullable Listing open) {
        String text = line.text.strip();
        if (line.kind == LineKind.COMMAND) {
            addCommand(CommandLine.of(text), open);
        } else if (line.kind == LineKind.NOISE) {
            notes.name = ForeignText.pod(text).orElse(notes.name);
            if (open != null && open.form == Form.TOOL && !hasCommand) {
                open.noteResult(text);
            }
        }
        hasLines = true;
    }

    private void addCommand(CommandLine command, @Nullable Listing open) {
        if (hasCommand) {
            headings.unanswered(hasTrouble, notes);
        }
        headings.beforeCommand();
        hasTrouble = false;
        hasCommand = true;
        if (open != null) {
            notes.moveTroublesTo(open.notes);
        }
        notes.name = command.name();
        notes.queried = command.queried();
        notes.origin = command.pod().isEmpty() ? Notes.of(section).origin : command.pod();
    }

    /** A mark concerns the listings before and after it, unless other text is between them. */
    void addOmission(List<Line> section, int index, @Nullable Listing open) {
        Line line = section.get(index);
        Problem mark = Omissions.problem(line.number, line.text);
        if (open != null
                && !hasCommand
                && !isText(section, index, -1)
                && !line.text.strip().endsWith(":")) {
            open.notes.ignore(mark);
        }
        if (!isText(section, index, 1)) {
            notes.ignore(mark);
        }
    }

    /**
     * Whether the next line in a direction is other text, or there is none nearby. Empty lines, fences and a command
     * after a line do not count.
     */
    private static boolean isText(List<Line> section, int index, int direction) {
        for (int i = index + direction; i >= 0 && i < section.size() && Math.abs(i - index) <= NEARBY; i += direction) {
            Line line = section.get(i);
            if (line.kind == LineKind.COMMAND && direction > 0) {
                if (!section.get(index).text.strip().endsWith(":")) {
                    return true;
                }
            } else if (line.kind != LineKind.BLANK && line.kind != LineKind.FENCE) {
                return switch (line.kind) {
                    case NOISE, TROUBLE -> true;
                    case CHECK_BEGIN, PLAN_BEGIN -> direction > 0; // Tools print dots while they wait.
                    case TEXT -> line.text.strip().contains(" ");
                    default -> false;
                };
            }
        }
        return true;
    }

    /** A listing begins, or may begin. Returns its notes. */
    Notes beforeListing(boolean raw) {
        Notes result = notes;
        headings.begin(result, raw);
        notes = Notes.of(section);
        close();
        return result;
    }

    /** A line of a listing follows. */
    void close() {
        hasLines = false;
        hasCommand = false;
    }

    /** The section ends. Returns the notes from its last lines. */
    Notes atEnd(boolean raw) {
        headings.end(notes, raw);
        return notes;
    }
}

package io.clusterwire.nodes.internal.dump.split;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.notation.TextFault;
import io.clusterwire.nodes.internal.dump.syntax.Addresses;
import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import io.clusterwire.nodes.internal.dump.syntax.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines between listings that are not recognised: the last before a listing is its heading, the others are reported as ignored. */
final class Headings {
    /** What is expected of replies that cannot be told apart. A heading that is only a number can be read as a slot. */
    static final String ADVICE = "a heading before each reply, as from echo \"port $p\"";

    private static final int LONGEST = 80;
    private static final int LONGEST_READ = 500;
    private static final Pattern ADDRESS =
            Pattern.compile("(?:^|[\\s/(])((?!\\w++\\.[a-z]{1,5}:)[^\\s/()]*:[0-9]{1,5})[:)]*+$");
    /** The line of a node that is cut off in its id or address. */
    private static final Pattern BEGUN_NODE = Pattern.compile("(?=[a-f]*[0-9])[0-9a-f]{2,40}(?: [0-9a-f.:\\[]*)?");

    private static final Pattern NUMBER = Pattern.compile("[0-9]++");
    private static final Pattern MARKUP = Pattern.compile(
            "</?[a-z]+(?: [^>]{0,80})?/?>|[*`]|\\p{Cntrl}|^[\\s>#_=<+$\"-]+|[\\s:#_=><\\[{\"-]{1,100}+$");

    /** The first lines, which can be quoted. */
    private final List<Line> lines = new ArrayList<>();

    private @Nullable Line last;
    private int count;
    /** Whether the first of them follows a line of a listing directly. */
    private boolean inside;
    /** The line before the last command; null if there was none. */
    private @Nullable Line title;
    /** How many lines follow that command. */
    private int afterCommand;
    /** Whether the last heading was a number, such as a port. Another number is then no part of an id. */
    private boolean numbered;

    /** Counts the unrecognised lines that were dropped before a line. */
    void addDropped(Line line) {
        int total = count + line.dropped;
        if (count == 0) {
            add(line.with(""), false);
        }
        count = total;
    }

    void add(Line line, boolean followsListing) {
        if (count == 0) {
            lines.clear();
            inside = followsListing;
        }
        if (count++ == lines.size() && lines.size() < Problems.LISTED) {
            lines.add(line);
        }
        last = line;
        afterCommand++;
    }

    /** A command follows the lines so far. */
    void beforeCommand() {
        title = count > 0 ? last : null;
        afterCommand = 0;
    }

    /**
     * The last command got no listing. If it asked for one, the lines after it are its error. The last of them can
     * still be the next heading: if an error precedes it, or if it differs from the previous heading only in numbers.
     *
     * @param hasTrouble whether a line that reports trouble followed the command
     */
    void unanswered(boolean hasTrouble, Listing.Notes notes) {
        Line line = last;
        if (afterCommand == 0 || line == null || !line.invocation.command().asksForListing()) {
            return;
        }
        boolean isHeading = hasTrouble
                || afterCommand > 1
                || (title != null && withoutNumbers(title).equals(withoutNumbers(line)));
        count -= isHeading ? 1 : 0;
        end(notes, true);
        if (isHeading) {
            add(line, false);
        }
    }

    private static String withoutNumbers(Line line) {
        return NUMBER.matcher(line.text).replaceAll("");
    }

    /**
     * A listing begins, or may begin: names it by the last line, unless that is an error, and reports the others.
     *
     * @param raw whether the lines are next to raw output. Nothing marks an error there, so each line is quoted
     */
    void begin(Listing.Notes notes, boolean raw) {
        if (count == 0 || last == null) {
            return;
        }
        String line = last.text;
        String text = line.length() > LONGEST_READ
                ? ""
                : new String(Passwords.cut(line).getBytes(ISO_8859_1), UTF_8);
        if (ForeignText.isError(text)) {
            end(notes, raw);
            return;
        }
        name(text, notes);
        notes.heading = problem(last, 1, raw);
        count--;
        end(notes, raw);
        numbered = NUMBER.matcher(line).matches();
    }

    /** Takes an address or a name from a heading, if the listing has neither. Returns whether it did. */
    private static boolean name(String text, Listing.Notes notes) {
        if (!notes.name.isEmpty() || notes.queried != null) {
            return false;
        }
        if (address(text, notes)) {
            return true;
        }
        String name = MARKUP.matcher(text).replaceAll("").strip();
        notes.name = name.length() <= LONGEST ? name : "";
        return !notes.name.isEmpty();
    }

    /** Reports the lines, none of which is a heading. */
    void end(Listing.Notes notes, boolean raw) {
        int quoted = Math.min(count, raw ? lines.size() : 1);
        for (int i = 0; i < quoted; i++) {
            notes.ignore(problem(lines.get(i), i == quoted - 1 ? count - i : 1, raw));
        }
        count = 0;
    }

    private Problem problem(Line line, int number, boolean raw) {
        String place = number == 1 ? "" : "and " + (number - 1) + (number == 2 ? " more line" : " more lines");
        String found = Passwords.quote(line.text.strip());
        boolean isHeading = numbered && NUMBER.matcher(line.text).matches();
        if (inside
                && !raw
                && !isHeading
                && BEGUN_NODE.matcher(line.text.strip()).matches()) {
            return new Problem(Problem.MISSING_FIELDS, line.number, place, found, "all fields of a node");
        }
        return inside
                ? TextFault.LINE_AFTER_LISTING.at(line.number, place, found)
                : new Problem(Dump.IGNORED_TEXT, line.number, place, found, "");
    }

    /** Takes the address at the end of a text, as in {@code nodes state got from /192.0.2.1:6379:}. Returns whether there is one. */
    static boolean address(String text, Listing.Notes notes) {
        Matcher address = ADDRESS.matcher(text);
        Endpoint queried = address.find() ? Addresses.parse(address.group(1)) : null;
        if (queried != null) {
            notes.queried = queried;
        }
        return queried != null;
    }
}

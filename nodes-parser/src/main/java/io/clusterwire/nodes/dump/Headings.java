package io.clusterwire.nodes.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Problem;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines between listings that are not recognised: the last before a listing is its heading, the others are reported as ignored. */
final class Headings {
    /** What is expected of an unrecognised line directly after a listing. */
    static final String LINE_OF_LISTING = "a line of the listing";

    private static final int LONGEST = 80;
    private static final int LONGEST_READ = 500;
    private static final Pattern ADDRESS =
            Pattern.compile("(?:^|[\\s/(])((?!\\w++\\.[a-z]{1,5}:)[^\\s/()]*:[0-9]{1,5})[:)]*+$");
    /** The line of a node that is cut off in its id or address. */
    private static final Pattern BEGUN_NODE = Pattern.compile("(?=[a-f]*[0-9])[0-9a-f]{2,40}(?: [0-9a-f.:\\[]*)?");

    private static final Pattern MARKUP = Pattern.compile(
            "</?[a-z]+(?: [^>]{0,80})?/?>|[*`]|\\p{Cntrl}|^[\\s>#_=<+$\"-]+|[\\s:#_=><\\[{\"-]{1,100}+$");

    private @Nullable Line first;
    private @Nullable Line last;
    private int count;
    /** Whether the first of them follows a line of a listing directly. */
    private boolean inside;

    /** Counts the unrecognised lines that were dropped before a line. */
    void addDropped(Line line) {
        if (count == 0) {
            first = line.with("");
            last = first;
            inside = false;
        }
        count += line.dropped;
    }

    void add(Line line, boolean followsListing) {
        if (count++ == 0) {
            first = line;
            inside = followsListing;
        }
        last = line;
    }

    /** A listing begins, or may begin: names it by the last line and reports the others. */
    void begin(Listing.Notes notes) {
        if (count == 0 || first == null || last == null) {
            return;
        }
        String line = last.text;
        String text = line.length() > LONGEST_READ
                ? ""
                : new String(Passwords.cut(line).getBytes(ISO_8859_1), UTF_8);
        boolean named = !notes.name.isEmpty() || notes.queried != null || address(text, notes);
        String name = MARKUP.matcher(text).replaceAll("").strip();
        if (!named && name.length() <= LONGEST) {
            notes.name = name;
        }
        notes.heading = problem(last, 1);
        if (count > 1) {
            notes.ignore(problem(first, count - 1));
        }
        count = 0;
    }

    /** No listing follows. */
    void end(Listing.Notes notes) {
        if (count > 0 && first != null) {
            notes.ignore(problem(first, count));
            count = 0;
        }
    }

    private Problem problem(Line line, int number) {
        String place = number == 1 ? "" : "and " + (number - 1) + (number == 2 ? " more line" : " more lines");
        String found = Passwords.quote(line.text.strip());
        if (inside && BEGUN_NODE.matcher(line.text.strip()).matches()) {
            return new Problem(Problem.MISSING_FIELDS, line.number, place, found, "all fields of a node");
        }
        return inside
                ? new Problem(Problem.UNKNOWN_LINE, line.number, place, found, LINE_OF_LISTING)
                : new Problem(Problem.IGNORED_TEXT, line.number, place, found, "");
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

package io.clusterwire.nodes.internal.dump.lines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What other programs put before a line. Several may follow each other.
 *
 * <pre>
 * &gt; &gt; text                                          Markdown quotes
 * redis-1  | text                                   docker compose logs
 * [pod/redis-0/redis] text                          kubectl logs --prefix
 * 2026-06-08T05:12:43.040173707Z stderr F text      --timestamps, container logs
 * Jun  8 05:12:43 host redis[123]: text             syslog, journald
 * 192.0.2.1:7000: text                              redis-cli --cluster call: a heading for the lines after it
 * host: text, nodes.conf:text                       pdsh, grep
 * &lt;pre&gt;&lt;code&gt;text                                   HTML
 * </pre>
 */
final class LinePrefix {
    private static final int LONGEST = 300;
    private static final int MAX_PREFIXES = 32;

    /** Has a group for the container, host or file if it names one. */
    private static final Pattern LOG = Pattern.compile("(?:"
            + "\\[pod/([^/\\]]++)[^\\]]*+\\] ?"
            + "|([A-Za-z0-9]++[._-][\\w.-]{0,120}+) *+\\| ?+(?!CHANGED|SUCCESS|FAILED|UNREACHABLE)"
            + "|\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?(?:Z|[+-]\\d\\d:?\\d\\d)?"
            + "(?: std(?:out|err) [FP]| \\S+ [\\w.@/-]+\\[\\d+\\]:| *[^ -~]{1,6} {2})?(?:\\s|$)"
            + "|[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d \\S+ [^\\s:\\[\\]]+(?:\\[\\d+\\])?: ?"
            + "|\\| (?=[0-9a-zA-Z])"
            + "|<(?:pre|code)>"
            + ")");

    /** Has a group for the host or file, and one that is only present before a line of CLUSTER NODES, nodes.conf or CLUSTER INFO. */
    private static final Pattern SOURCE = Pattern.compile(
            "(?!cluster_|total_)([^\\s\"'(\\[{]{1,255}?):(?:( ?)(?=[0-9a-z]{40} \\s*+\\S|vars |cluster_[a-z_]+:|"
                    + LineKind.REPLICATION_FIELD + ")| (?=\\d{1,5}$| *\\d+\\) |[\"\\[(]))");

    /** The address before another reply that {@code --cluster call} prints. */
    private static final Pattern CALLED =
            Pattern.compile("([\\w.:%-]{1,255}:\\d{1,5}): (?=# [A-Z]|" + ForeignText.ERROR_REPLY
                    + "|(?:\\d{1,19}|master|slave|slots|direction|availability-zone|[0-9a-f]{8,40})$)");

    private static final Pattern ADDRESS = Pattern.compile(".*[.:\\w]:\\d{1,5}");

    /** The format of a verbatim string, and the parts of an entry of {@code redis-cli --cluster check}. */
    private static final Set<String> OTHERS = Set.of("txt", "M", "S", "slots");

    private final byte[] text;
    private int end;
    private String name = "";
    private String container = "";
    private boolean heading;

    LinePrefix(byte[] text) {
        this.text = text;
    }

    /** Finds the end of the prefixes of the line {@code text[from..to)}. */
    void skip(int from, int to) {
        end = from;
        while (end < to && (text[end] == ' ' || text[end] == '\t')) {
            end++;
        }
        int indented = end;
        name = "";
        container = "";
        heading = false;
        int count = 0;
        while (count < MAX_PREFIXES && (skipQuote(to) || (mayHaveLogPrefix(to) && skipLogPrefix(to)))) {
            count++;
        }
        boolean inReply = end == indented && indented > from;
        if (mayHaveSource(to)) {
            Matcher source = SOURCE.matcher(head(to));
            boolean found =
                    source.lookingAt() && !OTHERS.contains(source.group(1)) && (!inReply || source.group(2) != null);
            if (found || source.usePattern(CALLED).lookingAt()) {
                inReply = false;
                container = name;
                name = source.group(1);
                heading = ADDRESS.matcher(name).matches();
                end += source.end();
            }
        }
        if (inReply) {
            end = from; // The indentation shows the nesting.
        }
    }

    /** {@code > } of Markdown, but not {@code >>> } of redis-cli or the rest of an open slot; a fence in front of a line. */
    private boolean skipQuote(int to) {
        if (end == to || (text[end] != '>' && text[end] != '`')) {
            return false;
        }
        if (text[end] == '>' && end + 1 < to && (text[end + 1] == '>' || text[end + 1] == '-')) {
            return false;
        }
        if (text[end] == '`' && isFence(to)) {
            return false;
        }
        boolean quote = text[end++] == '>';
        end += quote && end < to && text[end] == ' ' ? 1 : 0;
        return true;
    }

    private boolean isFence(int to) {
        for (int i = end; i < to; i++) {
            if (text[i] != '`' && !Character.isLetter(text[i])) {
                return false;
            }
        }
        return true;
    }

    /** Rules out most lines without a regular expression. */
    private boolean mayHaveLogPrefix(int to) {
        if (to - end < 3) {
            return false;
        }
        boolean date = Character.isDigit(text[end]) && text[Math.min(to - 1, end + 4)] == '-';
        boolean month = Character.isUpperCase(text[end]) && text[Math.min(to - 1, end + 3)] == ' ';
        return date || month || text[end] == '[' || text[end] == '<' || indexOf('|', to) < to;
    }

    private boolean skipLogPrefix(int to) {
        Matcher log = LOG.matcher(head(to));
        if (!log.lookingAt()) {
            return false;
        }
        end += log.end();
        if (log.group(1) != null || log.group(2) != null) {
            name = log.group(1) != null ? log.group(1) : log.group(2);
        }
        return true;
    }

    /** Whether the line has a colon before its first blank, other than in {@code 123:M} of a server's log. */
    private boolean mayHaveSource(int to) {
        int i = end;
        int last = Math.min(to, end + LONGEST);
        while (i < last && text[i] != ' ' && text[i] != ':') {
            i++;
        }
        boolean serverLog = i + 2 < last && text[i + 2] == ' ' && Character.isUpperCase(text[i + 1]);
        return i < last && text[i] == ':' && !serverLog;
    }

    private int indexOf(char wanted, int to) {
        int i = end;
        int last = Math.min(to, end + LONGEST);
        while (i < last && text[i] != wanted) {
            i++;
        }
        return i == last ? to : i;
    }

    private String head(int to) {
        return new String(text, end, Math.min(LONGEST, to - end), ISO_8859_1);
    }

    /** Whether the last prefix is a bar without a name. In a continued command, that is a pipe. */
    boolean endsWithBar() {
        return name.isEmpty() && end >= 2 && text[end - 2] == '|';
    }

    /** Where the line itself begins. */
    int end() {
        return end;
    }

    /** The container, host or file; empty if no prefix names one. */
    String name() {
        return name;
    }

    /** The container before a host or file; empty if there is none. */
    String container() {
        return container;
    }

    /** Whether the name is that of the lines after this one too. */
    boolean isHeading() {
        return heading;
    }
}

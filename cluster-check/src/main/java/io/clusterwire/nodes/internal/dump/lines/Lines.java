package io.clusterwire.nodes.internal.dump.lines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.internal.InputLines;
import io.clusterwire.nodes.internal.Limit;
import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import io.clusterwire.nodes.internal.dump.syntax.TroubleLine;
import io.clusterwire.slot.internal.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Cleans the lines of an input, and sorts them into sections by what other programs put before them: see {@link LinePrefix}. */
public final class Lines {
    private static final int MAX_SECTIONS = 20_000;
    /** So many commands, and lines of each kind of trouble, are kept wherever they are. */
    private static final int MAX_NOTED = 10_000;

    /** In other lines, several blanks can show the nesting of a reply, or an empty field. */
    private static final EnumSet<LineKind> OF_TOOLS = EnumSet.range(LineKind.INFO, LineKind.TROUBLE);

    private static final int LONGEST_COMMAND = 2048;
    private static final Pattern TABS = Pattern.compile("(?<=\\S) *+\\t[ \\t]*+");
    private static final Pattern BLANKS = Pattern.compile("(?<=\\S) {2,}+");
    private static final Pattern BEGUN_NODE = Pattern.compile("[0-9a-f]{8,40}+(?: \\S*+)?");

    private final Map<String, Section> sections = new LinkedHashMap<>();
    /** The address that {@code --cluster call} printed last, by container. */
    private final Map<String, String> headings = new HashMap<>();

    private final Map<Enum<?>, Integer> noted = new HashMap<>();
    private final ShellLoop loop = new ShellLoop();
    private Invocation invocation = Invocation.NONE;
    private Line previous = new Line("", LineKind.BLANK, 0, Invocation.NONE);
    private @Nullable Section last;
    private @Nullable Line first;
    private int kept;
    /** Whether the last line belongs to a node that began after a prefix; wrapping does not repeat the prefix. */
    private boolean inNode;

    private boolean hasErrorReply;

    private Lines() {}

    /** Whether a node has replied to {@code --cluster call} with an error instead of its listing. */
    public boolean hasErrorReply() {
        return hasErrorReply;
    }

    public static Lines read(InputLines input) throws IOException {
        Lines lines = new Lines();
        for (byte[] raw = input.next(); raw != null; raw = input.next()) {
            if (NodeLine.isRegular(raw, 0, raw.length)) {
                // Nearly all lines of a large input; none of the passes below would change them.
                Line line = lines.regular(new String(raw, ISO_8859_1), input.number());
                line.carriageReturn = input.hasCarriageReturn();
                lines.add(line, new LinePrefix(raw));
            } else {
                lines.addAll(PlainText.of(raw), input);
            }
        }
        return lines;
    }

    /** Adds a line of the input, or the lines that are written out in it. */
    private void addAll(byte[] raw, InputLines input) {
        byte[] text = Words.indexOf(raw, 0, raw.length, (byte) '\t') == raw.length
                ? raw
                : TABS.matcher(new String(raw, ISO_8859_1)).replaceAll(" ").getBytes(ISO_8859_1);
        LinePrefix prefix = new LinePrefix(text);
        int start = 0;
        do {
            int end = Words.indexOf(text, start, text.length, PlainText.SOFT_LINE_END);
            prefix.skip(start, end);
            String words = new String(text, prefix.end(), end - prefix.end(), ISO_8859_1);
            Line line = NodeLine.isRegular(text, prefix.end(), end)
                    ? regular(words, input.number())
                    : line(words, prefix, input.number(), start > 0 || end < text.length);
            line.writtenOut = end < text.length;
            line.carriageReturn = input.hasCarriageReturn();
            add(line, prefix);
            start = end + 1;
        } while (start <= text.length);
    }

    private Line regular(String text, int number) {
        Line line = new Line(text, LineKind.NODE, number, invocation);
        line.regular = true;
        return line;
    }

    private Line line(String words, LinePrefix prefix, int number, boolean writtenOut) {
        boolean continued = previous.kind == LineKind.COMMAND
                && previous.text.endsWith(" \\")
                && previous.text.length() < LONGEST_COMMAND;
        String pipe = continued && prefix.endsWithBar() ? "| " : "";
        String text = continued ? previous.text.substring(0, previous.text.length() - 1) + pipe + words : words;
        boolean refused = prefix.isHeading()
                && invocation.command().action() == CommandLine.Action.NODES
                && ForeignText.isErrorReply(text);
        if (refused) {
            hasErrorReply = true;
            text = "[WARNING] Node " + prefix.name() + " did not list its nodes: " + text;
        }
        String single = text.contains("  ") ? BLANKS.matcher(text).replaceAll(" ") : text;
        text = !single.equals(text) && OF_TOOLS.contains(LineKind.of(single)) ? single : text;
        LineKind kind = refused ? LineKind.TROUBLE : LineKind.of(text);
        String plain = Emphasis.remove(text, kind);
        kind = plain.equals(text) ? kind : LineKind.of(plain);
        if (kind == LineKind.JSON && writtenOut) {
            kind = LineKind.TEXT; // The value that contains what was written out, not the listing.
        }
        invocation = kind == LineKind.COMMAND
                ? invocation.then(CommandLine.of(plain), number)
                : invocation.after(plain, number);
        Line line = new Line(plain, kind, number, invocation);
        loop.add(line, previous.kind);
        invocation = invocation.with(loop.filter());
        line.verbatim =
                kind.isUnquoted() && isVerbatim(line) && !previous.text.strip().startsWith("=");
        return line;
    }

    private static boolean isVerbatim(Line line) {
        return line.text.startsWith("txt:")
                || (line.kind == LineKind.NODE && line.text.startsWith("txt:", NodeLine.find(line.text) - 4));
    }

    private void add(Line line, LinePrefix prefix) {
        boolean named = !prefix.name().isEmpty();
        if (prefix.isHeading() && headings.size() < MAX_SECTIONS) {
            headings.put(prefix.container(), prefix.name());
        } else if (line.kind == LineKind.COMMAND) {
            headings.remove(prefix.name());
        }
        inNode = named
                ? line.kind == LineKind.NODE
                        || (line.kind == LineKind.TEXT
                                && BEGUN_NODE.matcher(line.text).matches())
                : inNode && mayContinueNode(line);
        Section section = last;
        if (section == null || named || !continues(section, line)) {
            section = section(headings.getOrDefault(prefix.name(), prefix.name()));
        }
        if (section.add(line, named, isSurplus(line))) {
            Limit.KEPT_LINES.check(++kept, line.number);
        }
        first = first == null && line.kind != LineKind.BLANK ? line : first;
        last = section;
        previous = line;
    }

    /** Whether a line without a prefix belongs to the section of the line before it. */
    private boolean continues(Section section, Line line) {
        return previous.writtenOut
                || inNode
                || (section.isNamedOnce() && line.kind != LineKind.BLANK && line.kind != LineKind.COMMAND);
    }

    private static boolean mayContinueNode(Line line) {
        return line.text.equals("]")
                || line.kind == LineKind.TEXT
                || line.kind == LineKind.NODE_PART
                || (line.kind == LineKind.NODE && !NodeLine.beginsWithId(line.text));
    }

    private boolean isSurplus(Line line) {
        if (line.kind != LineKind.COMMAND && line.kind != LineKind.TROUBLE) {
            return false;
        }
        Enum<?> kind = line.kind == LineKind.TROUBLE ? TroubleLine.kind(line.text) : line.kind;
        return noted.merge(kind, 1, Integer::sum) > MAX_NOTED;
    }

    private Section section(String name) {
        Section section = sections.get(name);
        return section != null
                ? section
                : sections.computeIfAbsent(sections.size() < MAX_SECTIONS ? name : "", Section::new);
    }

    /** The sections in the order in which they begin. */
    public List<Section> sections() {
        return new ArrayList<>(sections.values());
    }

    /** The first line that is not blank; null if there is none. */
    @Nullable
    public Line first() {
        return first;
    }
}

package io.clusterwire.nodes.internal.dump.lines;

import io.clusterwire.nodes.internal.dump.notation.FlatTokens;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import io.clusterwire.nodes.internal.dump.syntax.SlotText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Lines that belong together: those of one container, host or file, in their order. Of a long run of lines that can be no part of a listing, only the
 * first and the last are kept, so that a log around a dump needs no memory.
 */
public final class Section {
    /** The number of lines that are kept at each end of such a run. No reader looks further. */
    private static final int MARGIN = 16;

    private static final int LONGEST_ELEMENT = 64;
    private static final List<String> TOPOLOGY_KEYS = List.of("slots", "node_id", "direction", "primary", "master");

    /** The container, host or file; empty if the lines have no such prefix. */
    public final String name;

    private List<Line> lines = new ArrayList<>();
    private final Deque<Line> endOfRun = new ArrayDeque<>();
    private int startOfRun;
    private boolean inTable;
    /** How many lines have the name before them. */
    private int named;

    Section(String name) {
        this.name = name;
    }

    /** Adds a line; a {@code surplus} one matters only next to a listing. Returns false if another line was dropped for it. */
    boolean add(Line line, boolean hasName, boolean surplus) {
        named += hasName ? 1 : 0;
        inTable = (inTable && line.kind != LineKind.BLANK) || line.kind == LineKind.TABLE;
        if (inTable || (!surplus && mayBeListed(line))) {
            endRun();
            lines.add(line);
        } else if (startOfRun < MARGIN) {
            startOfRun++;
            lines.add(line);
        } else {
            endOfRun.add(line);
        }
        if (endOfRun.size() <= MARGIN) {
            return true;
        }
        Line dropped = endOfRun.remove();
        boolean silent =
                dropped.kind == LineKind.BLANK || dropped.kind == LineKind.FENCE || dropped.kind == LineKind.NOISE;
        endOfRun.element().dropped = dropped.dropped + (silent ? 0 : 1);
        return false;
    }

    private void endRun() {
        while (!endOfRun.isEmpty()) {
            lines.add(endOfRun.remove());
        }
        startOfRun = 0;
    }

    /** Every listing has such a line at least once in {@link #MARGIN} lines. */
    private static boolean mayBeListed(Line line) {
        return switch (line.kind) {
            case BLANK, FENCE, NOISE -> false;
            case TEXT -> isElement(line.text.strip());
            case JSON -> !isLogRecord(line.text);
            default -> true;
        };
    }

    private static boolean isElement(String text) {
        return (text.length() <= LONGEST_ELEMENT && (text.indexOf(' ') < 0 || FlatTokens.isPair(text)))
                || text.startsWith("'")
                || text.endsWith(",")
                || SlotText.isSlots(text)
                || NodeLine.beginsWithId(text);
    }

    private static boolean isLogRecord(String text) {
        return text.startsWith("{\"")
                && text.endsWith("}")
                && !text.contains("[[")
                && TOPOLOGY_KEYS.stream().noneMatch(key -> text.contains('"' + key + "\":"));
    }

    /** Whether the name is only before the first line of a listing ({@code nodes: ID …}), so that lines without it continue the section. */
    boolean isNamedOnce() {
        return named == 1 && lines.get(0).kind.isUnquoted();
    }

    /** Removes the lines and returns them. */
    public List<Line> take() {
        endRun();
        List<Line> all = lines;
        lines = new ArrayList<>();
        return all;
    }
}

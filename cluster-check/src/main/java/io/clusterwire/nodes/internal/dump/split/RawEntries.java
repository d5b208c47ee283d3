package io.clusterwire.nodes.internal.dump.split;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.lines.Omissions;
import io.clusterwire.nodes.internal.dump.notation.FlatTokens;
import io.clusterwire.slot.SlotHash;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The entries of a raw reply so far. A subclass knows the fields of one kind of entry; {@link RawLines} decides where
 * the reply ends. Each {@code at} and {@code end} is the index of a line in the section.
 */
abstract sealed class RawEntries permits RawRanges, RawMaps {
    final List<Line> section;
    final int first;
    /** The key that starts an entry; empty in CLUSTER SLOTS. */
    final String opener;

    final boolean hasIds;
    final BitSet slots = new BitSet();
    /** The links, or the ids of the complete nodes of shards. */
    final Set<String> members = new HashSet<>();

    boolean resp3;
    /** The index after the last known field. */
    int known;

    RawEntries(List<Line> section, int first) {
        this.section = section;
        this.first = first;
        opener = number(first) >= 0 ? "" : key(first);
        hasIds = !opener.isEmpty() || FlatTokens.isId(text(first + 4));
        resp3 = text(first).contains(" ") || text(first + 1).contains(" ");
        known = first;
    }

    static RawEntries at(List<Line> section, int first) {
        return number(text(section, first)) >= 0 ? new RawRanges(section, first) : new RawMaps(section, first);
    }

    /** Whether a reply begins at an index of a section. Headings can be numbers too, but no host follows those. */
    static boolean begins(List<Line> section, int index) {
        if (!FlatTokens.isRaw(text(section, index), text(section, index + 1))) {
            return false;
        }
        RawEntries reply = at(section, index);
        int host = index + 2;
        return reply instanceof RawMaps
                || (reply.isHost(host)
                        && host < section.size()
                        && !reply.startsMap(host)
                        && !isReply(section.get(host)));
    }

    /** Whether a line is a whole reply, which need not have a blank. */
    private static boolean isReply(Line line) {
        return line.kind == LineKind.JSON || line.kind == LineKind.CSV;
    }

    abstract boolean startsEntry(int at);

    /** Notes the entry at an index, and returns whether the reply already has one of its slots, or its member. */
    abstract boolean repeats(int at);

    /** Takes the known fields that start at an index, if there are any. */
    abstract void take(int at);

    /** Whether the unknown lines before an index can be an incomplete part of the reply. They are reported. */
    abstract boolean mayBeCutOff(int end);

    /** Whether the unknown lines before an index contain a host and a port. */
    boolean hasDamagedNode(int end) {
        return false;
    }

    /** Whether an empty line after the known fields cannot be an element of the reply. */
    boolean endsBeforeEmptyLine() {
        return false;
    }

    boolean startsOtherReply(int at) {
        boolean isShards = opener.equals("slots") || opener.equals("nodes");
        boolean isLinks = !opener.isEmpty() && !isShards;
        boolean isOtherKey = key(at).equals("direction") ? !isLinks : key(at).equals("slots") && !isShards;
        return isOtherKey ? startsMap(at) : startsRange(at);
    }

    boolean hasAllSlots() {
        return slots.nextClearBit(0) == SlotHash.SLOT_COUNT;
    }

    int firstUnknown(int end) {
        int at = known;
        while (at < end && text(at).isEmpty()) {
            at++;
        }
        return at;
    }

    boolean startsMap(int at) {
        return number(at) < 0 && FlatTokens.isRaw(text(at), text(at + 1));
    }

    boolean startsRange(int at) {
        return number(at) >= 0 && number(at + 1) >= 0 && startsNode(at + 2);
    }

    boolean startsNode(int at) {
        int port = number(at + 1);
        return isHost(at) && port >= 0 && port <= MAX_PORT && (!hasIds || FlatTokens.isId(text(at + 2)));
    }

    boolean repeatsSlots(int from, int to) {
        if (from > to || to >= SlotHash.SLOT_COUNT) {
            return false;
        }
        int listed = slots.nextSetBit(from);
        slots.set(from, to + 1);
        return listed >= 0 && listed <= to;
    }

    void takePair(int at) {
        if (isElement(at)) {
            known = !resp3 && isElement(at + 1) ? at + 2 : at + 1;
        }
    }

    /** Whether a line can be part of this reply. Only RESP3 has a name and its value on one line. */
    boolean isElement(int at) {
        if (at >= section.size() || text(at).isEmpty()) {
            return at < section.size();
        }
        Line line = section.get(at);
        String text = text(at);
        boolean isPair = resp3 && (FlatTokens.isPair(text) || (FlatTokens.isNewPair(text) && !Omissions.isMark(line)));
        return line.kind == LineKind.TEXT
                && line.invocation.line() == section.get(first).invocation.line()
                && (isPair || !text.contains(" "));
    }

    /** A hostname can be a number: then a port, an id and the field {@code ip} follow. */
    boolean isHost(int at) {
        return number(at) < 0
                ? !text(at).contains(" ")
                : FlatTokens.isId(text(at + 2)) && key(at + 3).equals("ip");
    }

    /** Whether a line has a name and a value, which may be empty. Blanks that fill lines are no values. */
    boolean hasValue(int at) {
        boolean isFilled = opener.isEmpty() && section.get(first).text.endsWith(" ");
        return text(at).contains(" ") || (!isFilled && section.get(at).text.endsWith(text(at) + " "));
    }

    String key(int at) {
        return FlatTokens.word(text(at));
    }

    int number(int at) {
        return number(text(at));
    }

    /** The value of at most five digits; -1 for any other text. */
    static int number(String text) {
        boolean digits = !text.isEmpty() && text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return digits ? Integer.parseInt(text) : -1;
    }

    String text(int at) {
        return text(section, at);
    }

    static String text(List<Line> section, int at) {
        return at < section.size() ? section.get(at).text.strip() : "";
    }
}

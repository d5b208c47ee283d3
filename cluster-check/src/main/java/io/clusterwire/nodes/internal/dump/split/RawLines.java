package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.notation.FlatTokens;
import java.util.List;

/**
 * Finds the start and the end of a reply that has one element on each line. A shell loop prints such replies with
 * headings and errors between them, and only the fields that servers send today tell these apart.
 *
 * <p>An entry is a slot range of CLUSTER SLOTS, a shard or a link. The next reply starts at an entry that repeats an
 * earlier one, or that follows unknown lines. Unknown lines with which each entry ends are a new field.
 */
final class RawLines {
    private final RawEntries reply;

    private RawLines(RawEntries reply) {
        this.reply = reply;
    }

    /** The index after the last line of the reply that begins at {@code first}. */
    static int end(List<Line> section, int first) {
        int end = Math.max(first + 1, new RawLines(RawEntries.at(section, first)).end());
        // An empty line is an empty element.
        return end < section.size() && section.get(end).kind == LineKind.BLANK ? end + 1 : end;
    }

    /**
     * Whether entries of the reply at {@code second} may have joined the one at {@code first}. With no line between
     * them, only a repeated entry shows where a reply starts, which is certain if both have the same slots and members.
     */
    static boolean mayBeMixed(List<Line> section, int first, int second) {
        RawEntries one = RawEntries.at(section, first);
        RawEntries other = RawEntries.at(section, second);
        new RawLines(one).end();
        boolean isSeparated = one.firstUnknown(second) < second || (one.known < second && one.endsBeforeEmptyLine());
        if (!one.opener.equals(other.opener) || isSeparated) {
            return false;
        }
        new RawLines(other).end();
        return !one.slots.equals(other.slots) || !one.members.equals(other.members);
    }

    private int end() {
        // The new field with which the entries so far end, and the end of the previous entry without that field.
        String field = "";
        int previous = reply.first;
        int at = reply.first;
        for (; reply.isElement(at); at = Math.max(at + 1, reply.known)) {
            boolean entry = reply.startsEntry(at);
            boolean isPartial = entry && !reply.slots.isEmpty() && !reply.hasAllSlots();
            if ((entry && reply.repeats(at)) || (!entry && reply.startsOtherReply(at))) {
                boolean isDamaged = reply.known == reply.first || reply.hasDamagedNode(at);
                return !endsWith(field, at) ? previous : isDamaged ? at : reply.known;
            }
            if (entry && at > reply.first && reply.hasIds && !reply.hasDamagedNode(at)) {
                field = previous == reply.first ? newField(at) : field;
                if (!endsWith(field, at)) {
                    return previous;
                }
                if (field.isEmpty() && reply.firstUnknown(at) < at) {
                    // Stray lines in one reply look the same, so they stay where they are reported.
                    return isPartial ? at : reply.known;
                }
                if (!isPartial && reply.known < at && reply.firstUnknown(at) == at && reply.endsBeforeEmptyLine()) {
                    return reply.known;
                }
                previous = reply.known;
            }
            reply.take(at);
        }
        if (!endsWith(field, at)) {
            return previous;
        }
        return !field.isEmpty() || reply.mayBeCutOff(at) ? at : reply.known;
    }

    private boolean endsWith(String field, int end) {
        return field.isEmpty() || field.equals(reply.key(reply.firstUnknown(end)));
    }

    /** The name of the field that the unknown lines before an index can be; empty if there is none. */
    private String newField(int end) {
        int at = reply.firstUnknown(end);
        boolean hasValue = at + 1 < end || (at < end && reply.hasValue(at));
        return hasValue && FlatTokens.isNewName(reply.key(at)) ? reply.key(at) : "";
    }
}

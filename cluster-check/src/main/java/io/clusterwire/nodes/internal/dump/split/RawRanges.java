package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.notation.FlatFields;
import io.clusterwire.nodes.internal.dump.notation.FlatTokens;
import java.util.List;

/** The slot ranges of CLUSTER SLOTS. */
final class RawRanges extends RawEntries {
    RawRanges(List<Line> section, int first) {
        super(section, first);
    }

    @Override
    boolean startsEntry(int at) {
        return startsRange(at);
    }

    @Override
    boolean repeats(int at) {
        return repeatsSlots(number(at), number(at + 1));
    }

    @Override
    void take(int at) {
        takeNode(startsRange(at) ? at + 2 : at);
    }

    /** Takes a node of CLUSTER SLOTS with its metadata, if one starts at an index. */
    private void takeNode(int at) {
        // Without ids, a heading and the slot after it look like a host and a port.
        if (startsNode(at) && (hasIds || !startsRange(at + 1))) {
            known = at + (hasIds ? 3 : 2);
            resp3 |= at == first + 2 && FlatTokens.isNewName(key(known)) && hasValue(known);
            for (String name : FlatFields.METADATA) {
                if (key(known).equals(name)) {
                    resp3 |= known == at + 3 && hasValue(known);
                    takePair(known);
                }
            }
        }
    }

    @Override
    boolean mayBeCutOff(int end) {
        boolean isLast = end == section.size() || section.get(end).kind == LineKind.FENCE;
        int at = firstUnknown(end);
        boolean followsFirstId = at == first + 5;
        boolean fits = followsFirstId || (at == end - 1 && isHost(at)) || begins(section, at);
        return (isLast && fits) || !hasAllSlots() || hasDamagedNode(end);
    }

    @Override
    boolean hasDamagedNode(int end) {
        // After the last slot, only a replica can be cut off, and no slots precede its host.
        int limit = hasAllSlots() ? Math.min(end, firstUnknown(end) + 2) : end;
        for (int i = known; i + 1 < limit; i++) {
            if (!text(i).isEmpty() && isHost(i) && number(i + 1) >= 0) {
                return true;
            }
        }
        return false;
    }
}

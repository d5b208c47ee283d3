package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.lines.Omissions;
import io.clusterwire.nodes.internal.dump.split.Listing;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides whether a listing is an excerpt, from the marks next to it and from its content. */
final class Excerpts {
    private Excerpts() {}

    /** Leaves those omissions in the notes of a listing that concern it, and adds those that its content shows. */
    static void settle(Listing listing, Dump dump, Map<NodeId, Dump.Counts> counts) {
        List<Problem> noted = listing.notes.ignored();
        boolean tool = listing.form == Listing.Form.TOOL;
        for (int i = 0; !tool && listing.form != Listing.Form.NODES && i < listing.size(); i++) {
            if (listing.line(i).kind == LineKind.FENCE && Omissions.isMark(listing.line(i))) {
                listing.notes.ignore(Omissions.problem(listing.line(i).number, listing.line(i).text));
            }
        }
        if (!tool && noted.stream().noneMatch(Excerpts::isOmission)) {
            return;
        }
        ClusterView view = dump.view().orElse(null);
        if (view == null) {
            noted.removeIf(Excerpts::isOmission);
            return;
        }
        long slots = view.format() == TopologyFormat.CLUSTER_SUMMARY
                ? counts.values().stream().mapToLong(Dump.Counts::slots).sum()
                : view.covered().size();
        int first = listing.line(0).number;
        int last = listing.line(listing.size() - 1).number;
        if (slots >= SlotHash.SLOT_COUNT && (tool || hasReplicas(view))) {
            // Next to a listing that lacks nothing, the dots belong to other text.
            noted.removeIf(mark -> isOmission(mark) && (mark.line() < first || mark.line() > last));
        } else if (listing.allCovered) {
            listing.notes.ignore(
                    new Problem(Dump.SHORTENED, last, "", "", "entries for all slots, which the tool found covered"));
        } else if (view.format() == TopologyFormat.CLUSTER_SUMMARY && !isWholeSummary(listing, view)) {
            listing.notes.ignore(
                    new Problem(Dump.SHORTENED, last, "", "", "a line for each primary, then their number"));
        }
    }

    static boolean isOmission(Problem problem) {
        return problem.code().equals(Dump.SHORTENED);
    }

    private static boolean hasReplicas(ClusterView view) {
        Set<NodeId> primaries = new HashSet<>();
        view.nodes().stream()
                .filter(node -> node.slotRangeCount() > 0)
                .map(ClusterNode::id)
                .forEach(primaries::add);
        view.nodes().forEach(node -> primaries.remove(node.primaryId()));
        return primaries.isEmpty();
    }

    private static boolean isWholeSummary(Listing listing, ClusterView view) {
        return listing.primaries >= 0
                ? listing.primaries <= view.nodes().size()
                : listing.notes.troubles().stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.UNREACHABLE);
    }
}

package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds open slots in the warnings of {@code redis-cli --cluster check}. A warning names one node. The other end of the move is the only primary that
 * reports the opposite state for the slot, or, for an import that no source reports, the owner.
 */
public final class ReportedMoves {
    private record Warning(Trouble line, @Nullable ClusterNode node, boolean migrating) {
        boolean isOfPrimary() {
            return node != null && node.role() == NodeRole.PRIMARY;
        }
    }

    private final ViewFacts facts;
    private final Findings findings;
    private final List<Warning> warnings = new ArrayList<>();

    private ReportedMoves(ViewFacts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    public static void add(ViewFacts facts, Findings findings) {
        ReportedMoves moves = new ReportedMoves(facts, findings);
        Map<String, ClusterNode> nodes = new HashMap<>();
        for (Trouble line : facts.dump.context().troubles()) {
            boolean migrating = line.kind() == Trouble.Kind.MIGRATING_SLOTS;
            if ((migrating || line.kind() == Trouble.Kind.IMPORTING_SLOTS)
                    && !line.slots().isEmpty()) {
                if (moves.warnings.isEmpty()) {
                    facts.view
                            .nodes()
                            .forEach(node -> nodes.putIfAbsent(
                                    Endpoint.of(node.host(), node.portOrTlsPort())
                                            .toString(),
                                    node));
                }
                moves.warnings.add(new Warning(line, nodes.get(String.valueOf(line.node())), migrating));
            }
        }
        SlotSet ambiguous = moves.repeated(true).union(moves.repeated(false));
        moves.warnings.forEach(warning -> moves.report(warning, ambiguous));
    }

    /** The slots for which several primaries report the same state. */
    private SlotSet repeated(boolean migrating) {
        SlotSet seen = SlotSet.EMPTY;
        SlotSet repeated = SlotSet.EMPTY;
        for (Warning warning : warnings) {
            if (warning.migrating == migrating && warning.isOfPrimary()) {
                repeated = repeated.union(seen.intersect(warning.line.slots()));
                seen = seen.union(warning.line.slots());
            }
        }
        return repeated;
    }

    private void report(Warning warning, SlotSet ambiguous) {
        SlotSet open = warning.isOfPrimary() ? warning.line.slots().minus(ambiguous) : SlotSet.EMPTY;
        SlotSet unpaired = warning.line.slots().minus(open);
        for (Warning other : warnings) {
            if (other.migrating != warning.migrating && other.isOfPrimary() && open.intersects(other.line.slots())) {
                add(warning, other.node, open.intersect(other.line.slots()));
                open = open.minus(other.line.slots());
            }
        }
        while (!warning.migrating && !open.isEmpty()) {
            ClusterNode owner = facts.owner(open.nextSet(0));
            if (owner == null) {
                break;
            }
            add(warning, owner, open.intersect(owner.slots()));
            open = open.minus(owner.slots());
        }
        if (!open.isEmpty() || !unpaired.isEmpty()) {
            add(warning, null, open.union(unpaired));
        }
    }

    private void add(Warning warning, @Nullable ClusterNode peer, SlotSet slots) {
        ClusterNode node = warning.node;
        List<NodeId> nodes = new ArrayList<>();
        Endpoint address = warning.line.node();
        String where = "in the " + (warning.migrating ? "MIGRATING" : "IMPORTING") + " state at "
                + (address == null ? "a node that the text does not name" : address.toString());
        if (node != null) {
            nodes.add(node.id());
        }
        if (node != null && peer != null) {
            if (!peer.equals(node)) {
                nodes.add(peer.id());
            }
            where = peer.equals(node)
                    ? where + ", the owner"
                    : "being moved from " + Findings.name(warning.migrating ? node : peer) + " to "
                            + Findings.name(warning.migrating ? peer : node);
        }
        findings.add(
                Severity.WARNING,
                Finding.OPEN_SLOT,
                nodes,
                slots,
                Findings.sentence(slots, "is", "are") + where + ".",
                Map.of(Finding.DETAIL_DIRECTION, warning.migrating ? Details.MIGRATING : Details.IMPORTING));
    }
}

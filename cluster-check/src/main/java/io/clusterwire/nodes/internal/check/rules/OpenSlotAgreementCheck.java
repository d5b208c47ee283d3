package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares the marks of open slots at source and target. A missing mark counts only if the view of that node is there: no other view shows it. */
public final class OpenSlotAgreementCheck {
    /** A move from one node to another. */
    private record Move(NodeId source, NodeId target) implements Comparable<Move> {
        @Override
        public int compareTo(Move other) {
            int order = source.compareTo(other.source);
            return order != 0 ? order : target.compareTo(other.target);
        }
    }

    private static final String PAIR = ": MIGRATING at the source, IMPORTING at the target.";
    private static final String SOURCE_ONLY = ", but the target lacks the IMPORTING state.";
    private static final String TARGET_ONLY = ", but the source lacks the MIGRATING state.";

    private final List<ViewFacts> views;
    private final SlotSet changed;
    private final Findings findings;
    private final Map<Move, SlotSet> migrating = new TreeMap<>();
    private final Map<Move, SlotSet> importing = new TreeMap<>();
    private final Set<NodeId> queried = new HashSet<>();

    /** A check that leaves out the slots that {@code changed} between the views. */
    public OpenSlotAgreementCheck(List<ViewFacts> views, SlotSet changed, Findings findings) {
        this.changed = changed;
        this.views = views;
        this.findings = findings;
    }

    public void run() {
        views.forEach(this::collect);
        Set<Move> moves = new HashSet<>(migrating.keySet());
        moves.addAll(importing.keySet());
        for (Move move : moves) {
            SlotSet left = migrating.getOrDefault(move, SlotSet.EMPTY).minus(changed);
            SlotSet expected = importing.getOrDefault(move, SlotSet.EMPTY).minus(changed);
            report(Severity.INFO, Finding.OPEN_SLOT_PAIR, move, left.intersect(expected), PAIR);
            if (queried.contains(move.target)) {
                report(Severity.ERROR, Finding.OPEN_SLOT_SOURCE_ONLY, move, left.minus(expected), SOURCE_ONLY);
            }
            if (queried.contains(move.source)) {
                report(Severity.ERROR, Finding.OPEN_SLOT_TARGET_ONLY, move, expected.minus(left), TARGET_ONLY);
            }
        }
    }

    private void collect(ViewFacts facts) {
        for (ClusterNode node : facts.view.nodes()) {
            if (node.isMyself() && ViewFacts.isNodesText(facts.format())) {
                queried.add(node.id());
            }
            if (node.role() == NodeRole.REPLICA) {
                continue; // Its marks can be left over: only those of primaries make a move.
            }
            NodeId marked = node.id();
            for (OpenSlot open : node.migrating()) {
                add(migrating, new Move(marked, open.node()), open);
            }
            for (OpenSlot open : node.importing()) {
                add(importing, new Move(open.node(), marked), open);
            }
        }
    }

    private static void add(Map<Move, SlotSet> to, Move move, OpenSlot open) {
        to.merge(move, SlotSet.ofRange(open.slots().first(), open.slots().last()), SlotSet::union);
    }

    private void report(Severity severity, String code, Move move, SlotSet slots, String rest) {
        if (!slots.isEmpty()) {
            String message = Findings.sentence(slots, "is", "are") + "being moved from " + name(move.source) + " to "
                    + name(move.target) + rest;
            findings.add(severity, code, List.of(move.source, move.target), slots, message);
        }
    }

    private String name(NodeId id) {
        return Findings.name(views, id);
    }
}

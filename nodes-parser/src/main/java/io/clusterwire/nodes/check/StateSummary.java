package io.clusterwire.nodes.check;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.OptionalInt;

/** Derives the state of a cluster from the states of its views: the most severe one counts. */
final class StateSummary {
    private final SlotSet disowned;
    private State state = State.UNKNOWN;
    private boolean unread;
    private boolean warned;
    private OptionalInt notServed = OptionalInt.empty();

    /** A summary without views; slots that are {@code disowned} are not served, whatever single views show. */
    StateSummary(SlotSet disowned) {
        this.disowned = disowned;
    }

    /** Adds a view and the findings about it. */
    void add(ViewFacts facts, List<Finding> findings) {
        OptionalInt count = slotsNotServed(facts, findings);
        if (count.orElse(-1) > notServed.orElse(-1)) {
            notServed = count;
        }
        unread |= facts.dump.hasUnreadText();
        warned |= warns(findings);
        State one = stateOf(facts, count.orElse(0), findings);
        if (one.compareTo(state) < 0) {
            state = one;
        }
    }

    private OptionalInt slotsNotServed(ViewFacts facts, List<Finding> findings) {
        ClusterInfo info = facts.info();
        if (!facts.view.nodes().isEmpty()) {
            SlotSet.Builder lost =
                    SlotSet.builder().addAll(facts.slotsNotServed().union(disowned));
            findings.stream().filter(Finding::isMoveToDeadNode).forEach(move -> lost.addAll(move.slots()));
            return facts.format() == TopologyFormat.CLUSTER_SUMMARY
                    ? countedSlots(facts)
                    : OptionalInt.of(Math.max(lost.build().size(), facts.slotsDownByInfo()));
        }
        if (info == null || info.number("cluster_slots_ok").isEmpty()) {
            return OptionalInt.empty();
        }
        long ok = Math.min(SlotHash.SLOT_COUNT, info.number("cluster_slots_ok").getAsLong());
        return OptionalInt.of((int) (SlotHash.SLOT_COUNT - Math.max(0, ok)));
    }

    /** The summary of {@code --cluster info} has numbers of slots, and only nodes that replied. */
    private static OptionalInt countedSlots(ViewFacts facts) {
        return facts.uncountedSlots() < 0 ? OptionalInt.empty() : OptionalInt.of(facts.uncountedSlots());
    }

    private static State stateOf(ViewFacts facts, int notServed, List<Finding> findings) {
        if (notServed > 0 || facts.quorum.isLost() || facts.isReportedDown()) {
            return State.DOWN;
        }
        boolean incomplete = facts.isExtract() || facts.format() == TopologyFormat.CLIENT;
        ClusterInfo info = facts.info();
        boolean members = !facts.view.nodes().isEmpty();
        if (!(members || (info != null && info.isOk()))
                || facts.format() == TopologyFormat.CLUSTER_PLAN
                || (members && incomplete && !facts.missingSlots().isEmpty())) {
            return State.UNKNOWN;
        }
        if (warns(findings)) {
            return State.DEGRADED;
        }
        return facts.format() == TopologyFormat.SLOTS ? State.UNKNOWN : State.OK;
    }

    /** The state of the cluster, given the findings about differences between the views. */
    State state(List<Finding> viewChecks) {
        if (state != State.OK) {
            return state;
        }
        if (warned || warns(viewChecks)) {
            return State.DEGRADED;
        }
        return unread ? State.UNKNOWN : State.OK;
    }

    private static boolean warns(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.severity() != Severity.INFO);
    }

    /** The greatest number of slots that a view shows as not served; empty if none shows any. */
    OptionalInt slotsNotServed() {
        return notServed;
    }
}

package io.clusterwire.nodes.check;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns lines that report trouble into findings, unless other findings explain them. */
final class TroubleCheck {
    private final Set<String> codes = new HashSet<>();
    private final Set<NodeId> troubled = new HashSet<>();
    private final Set<NodeId> unknownPrimaries = new HashSet<>();
    private final SlotSet open;
    private final Set<String> troubledAddresses = new HashSet<>();

    /** Knows all other findings of the run. */
    TroubleCheck(List<Finding> others, List<ViewFacts> views) {
        SlotSet.Builder slots = SlotSet.builder();
        for (Finding finding : others) {
            codes.add(finding.code());
            boolean aboutRisk = finding.details().containsKey(Finding.DETAIL_PLACE)
                    || finding.code().equals(Finding.NO_REPLICA)
                    || finding.code().equals(Finding.QUORUM_AT_RISK);
            if (finding.severity() != Severity.INFO && !aboutRisk) {
                troubled.addAll(finding.nodes());
            }
            if (finding.code().equals(Finding.UNKNOWN_PRIMARY)
                    && !finding.nodes().isEmpty()) {
                unknownPrimaries.add(finding.nodes().get(1));
            }
            if (finding.code().startsWith(Finding.OPEN_SLOT)) {
                slots.addAll(finding.slots());
            }
        }
        open = slots.build();
        views.stream()
                .flatMap(facts -> facts.view.nodes().stream())
                .filter(node -> troubled.contains(node.id()))
                .forEach(node -> troubledAddresses.add(
                        Endpoint.of(node.host(), node.portOrTlsPort()).toString()));
    }

    /** Adds what lines of a tool report about open slots and about a truncated file. */
    static void addReported(ViewFacts facts, Findings findings) {
        Map<String, NodeId> nodes = null;
        for (Trouble trouble : facts.dump.context().troubles()) {
            boolean migrating = trouble.kind() == Trouble.Kind.MIGRATING_SLOTS;
            if (trouble.kind() == Trouble.Kind.TRUNCATED) {
                String message = "The last line of this nodes.conf is incomplete.";
                findings.add(Severity.ERROR, Finding.TRUNCATED, List.of(), SlotSet.EMPTY, message, line(trouble));
            } else if ((migrating || trouble.kind() == Trouble.Kind.IMPORTING_SLOTS)
                    && !trouble.slots().isEmpty()) {
                nodes = nodes == null ? byAddress(facts) : nodes;
                NodeId id = nodes.get(String.valueOf(trouble.node()));
                String direction = migrating ? SlotCheck.MIGRATING : SlotCheck.IMPORTING;
                findings.add(
                        Severity.WARNING,
                        Finding.OPEN_SLOT,
                        id == null ? List.of() : List.of(id),
                        trouble.slots(),
                        Findings.sentence(trouble.slots(), "is", "are") + "marked as " + direction + " at "
                                + trouble.node() + "; CLUSTER NODES of that node shows the other node.",
                        Map.of(Finding.DETAIL_DIRECTION, direction));
            }
        }
    }

    private static Map<String, NodeId> byAddress(ViewFacts facts) {
        Map<String, NodeId> nodes = new HashMap<>();
        for (ClusterNode node : facts.view.nodes()) {
            nodes.putIfAbsent(Endpoint.of(node.host(), node.portOrTlsPort()).toString(), node.id());
        }
        return nodes;
    }

    /** Adds the lines of one view that nothing explains; equal lines once. */
    void addUnexplained(ViewFacts facts, boolean stray, Findings findings) {
        Set<String> texts = new HashSet<>();
        for (Trouble trouble : troubles(facts)) {
            boolean down = trouble.kind() == Trouble.Kind.CLUSTER_DOWN;
            if (texts.add(trouble.text()) && !isExplained(trouble) && !(stray && down)) {
                ClusterInfo info = facts.info();
                boolean alone = down
                        && info != null
                        && info.number("cluster_known_nodes").orElse(0) == 1;
                String message = "The input reports: \"" + trouble.text() + "\"."
                        + (alone ? SlotCheck.ALONE : advice(trouble.kind()));
                Severity severity = severity(trouble.kind());
                findings.add(severity, Finding.REPORTED_TROUBLE, List.of(), SlotSet.EMPTY, message, line(trouble));
            }
        }
    }

    /** The lines of the text; a reply without lines can report the state too. */
    private static List<Trouble> troubles(ViewFacts facts) {
        List<Trouble> troubles = facts.dump.context().troubles();
        boolean hasLine = troubles.stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.CLUSTER_DOWN);
        if (hasLine || !facts.isReportedDown()) {
            return troubles;
        }
        List<Trouble> more = new ArrayList<>(troubles);
        more.add(new Trouble(Trouble.Kind.CLUSTER_DOWN, 0, "cluster_state:fail", null, SlotSet.EMPTY, null));
        return more;
    }

    private static Map<String, @Nullable Object> line(Trouble trouble) {
        Map<String, @Nullable Object> details = new HashMap<>();
        details.put(Finding.DETAIL_LINE, trouble.line() == 0 ? null : trouble.line());
        return details;
    }

    private boolean isExplained(Trouble trouble) {
        return switch (trouble.kind()) {
            case DISAGREEMENT -> codes.contains(Finding.SLOT_OWNER_DIFFERS);
            case CLUSTER_DOWN, UNCOVERED_SLOTS ->
                codes.contains(Finding.UNCOVERED_SLOTS)
                        || codes.contains(Finding.FAILED_PRIMARY)
                        || codes.contains(Finding.QUORUM_LOST);
            case IMPORTING_SLOTS, MIGRATING_SLOTS, OPEN_SLOTS ->
                !trouble.slots().isEmpty() && open.containsAll(trouble.slots());
            case UNKNOWN_PRIMARY -> trouble.primary() != null && unknownPrimaries.contains(trouble.primary());
            case UNREACHABLE -> troubledAddresses.contains(String.valueOf(trouble.node()));
            case TRUNCATED -> true;
            case ERROR, WARNING, NOT_JOINED -> false;
        };
    }

    private static Severity severity(Trouble.Kind kind) {
        return switch (kind) {
            case CLUSTER_DOWN, UNCOVERED_SLOTS, DISAGREEMENT, TRUNCATED, ERROR -> Severity.ERROR;
            default -> Severity.WARNING;
        };
    }

    private static String advice(Trouble.Kind kind) {
        return switch (kind) {
            case CLUSTER_DOWN, UNCOVERED_SLOTS -> " Check the output of CLUSTER NODES to find out why.";
            case DISAGREEMENT -> " Check CLUSTER NODES of all nodes together: see clusterwire nodes collect.";
            case NOT_JOINED ->
                " The nodes do not reach each other: check that the bus ports (client port + 10000) are open and that"
                        + " the nodes announce addresses that the others can reach.";
            case UNREACHABLE -> " Check that the node runs and that this machine reaches it.";
            default -> "";
        };
    }
}

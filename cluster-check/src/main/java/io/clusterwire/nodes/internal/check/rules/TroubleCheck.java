package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.FindingCopy;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.KnownErrors;
import io.clusterwire.nodes.internal.check.facts.ReportedMoves;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns lines that report trouble into findings, unless other findings explain them. */
public final class TroubleCheck {
    private static final Set<String> OF_CLUSTER_INFO =
            Set.of(Finding.KEYS_REFUSED, Finding.REPORTED_TROUBLE, Finding.UNCOVERED_SLOTS);

    private final Set<String> codes = new HashSet<>();
    private final Set<NodeId> troubled = new HashSet<>();
    private final Set<NodeId> unknownPrimaries = new HashSet<>();
    private final SlotSet open;
    private final boolean hasNoReply;
    private final Set<String> troubledAddresses = new HashSet<>();

    /** Knows all other findings of the run. */
    public TroubleCheck(List<Finding> others, List<ViewFacts> views) {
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
        hasNoReply = views.stream()
                .allMatch(facts -> facts.dump.content() instanceof Dump.Empty
                        && facts.observation.replication().isEmpty());
        views.stream()
                .flatMap(facts -> facts.view.nodes().stream())
                .filter(node -> troubled.contains(node.id()))
                .forEach(node -> troubledAddresses.add(
                        Endpoint.of(node.host(), node.portOrTlsPort()).toString()));
    }

    /** The pasted views whose CLUSTER INFO reports a failure, each with the next one that reports none. */
    public static Map<ViewFacts, ViewFacts> healthyLater(List<ViewFacts> views) {
        Map<ViewFacts, ViewFacts> failing = new HashMap<>();
        ViewFacts healthy = null;
        for (int i = views.size() - 1; i >= 0; i--) {
            ViewFacts facts = views.get(i);
            ClusterInfo info = facts.info();
            boolean collected = facts.observation.usage().containsKey("server");
            if (info == null || collected) {
                continue;
            }
            if (info.isOk() && counts(info).isEmpty()) {
                healthy = facts;
            } else if (healthy != null) {
                failing.put(facts, healthy);
            }
        }
        return failing;
    }

    /** Adds {@link Details#HEALTHY_LATER} if a finding can come from CLUSTER INFO. */
    public static Finding noteLaterReply(Finding finding, @Nullable ViewFacts healthy) {
        return healthy != null && finding.severity() == Severity.ERROR && OF_CLUSTER_INFO.contains(finding.code())
                ? FindingCopy.withDetail(finding, Details.HEALTHY_LATER, healthy.name)
                : finding;
    }

    /** Adds what lines of a tool report about open slots and about a truncated file. */
    public static void addReported(ViewFacts facts, Findings findings) {
        for (Trouble trouble : facts.dump.context().troubles()) {
            if (trouble.kind() == Trouble.Kind.TRUNCATED) {
                String message = "The last line of this nodes.conf is incomplete.";
                findings.add(Severity.ERROR, Finding.TRUNCATED, List.of(), SlotSet.EMPTY, message, line(trouble));
            }
        }
        ReportedMoves.add(facts, findings);
    }

    /** Adds the lines of one view that nothing explains; equal lines once. */
    public void addUnexplained(ViewFacts facts, boolean stray, boolean current, Findings findings) {
        Set<String> texts = new HashSet<>();
        Set<String> explanations = new HashSet<>();
        List<Trouble> troubles = troubles(facts, current);
        for (Trouble trouble : troubles) {
            if (troubles.size() > 1 && KnownErrors.isConsequence(trouble.text())) {
                continue; // The other lines say why.
            }
            boolean down = trouble.kind() == Trouble.Kind.CLUSTER_DOWN;
            boolean aboutState = down || trouble.kind() == Trouble.Kind.UNCOVERED_SLOTS;
            if (texts.add(trouble.text()) && !isExplained(trouble) && !(stray && aboutState)) {
                ClusterInfo info = facts.info();
                boolean alone = down
                        && info != null
                        && info.number("cluster_known_nodes").orElse(0) == 1;
                String known = down ? "" : KnownErrors.explain(trouble.text());
                String advice = known.isEmpty() ? advice(trouble.kind()) : explanations.add(known) ? " " + known : "";
                String message = "The input reports: \"" + KnownErrors.quoted(trouble.text()) + "\"."
                        + (alone ? SlotCheck.ALONE : (down ? counts(info) : "") + advice);
                Severity severity =
                        hasNoReply && isUnanswered(facts, trouble) ? Severity.ERROR : severity(trouble.kind());
                findings.add(severity, Finding.REPORTED_TROUBLE, List.of(), SlotSet.EMPTY, message, line(trouble));
            }
        }
    }

    /** Whether a tool did not reach a node, or got an error from it. */
    private static boolean isUnanswered(ViewFacts facts, Trouble trouble) {
        return trouble.kind() == Trouble.Kind.UNREACHABLE
                || (trouble.kind() == Trouble.Kind.WARNING && facts.dump.form().equals(Problem.ERROR_REPLY));
    }

    /** The lines of the text; a reply without lines can report the state too. */
    private static List<Trouble> troubles(ViewFacts facts, boolean current) {
        List<Trouble> troubles = facts.dump.context().troubles();
        boolean hasLine = troubles.stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.CLUSTER_DOWN);
        SlotSet shown = facts.slotsNotServed();
        boolean onlyInInfo = facts.view.nodes().isEmpty() || (current && facts.slotsDownByInfo() > shown.size());
        if (onlyInInfo && !facts.isReportedDown() && !counts(facts.info()).isEmpty()) {
            List<Trouble> more = new ArrayList<>(troubles);
            String served =
                    "cluster_slots_ok:" + Objects.requireNonNull(facts.info()).get("cluster_slots_ok");
            more.add(new Trouble(Trouble.Kind.CLUSTER_DOWN, 0, served, null, SlotSet.EMPTY, null));
            return more;
        }
        if (hasLine || !facts.isReportedDown()) {
            return troubles;
        }
        List<Trouble> more = new ArrayList<>(troubles);
        more.add(new Trouble(Trouble.Kind.CLUSTER_DOWN, 0, "cluster_state:fail", null, SlotSet.EMPTY, null));
        return more;
    }

    /** Why slots are not served, as far as CLUSTER INFO shows it; empty if all are. */
    private static String counts(@Nullable ClusterInfo info) {
        if (info == null || info.number("cluster_slots_ok").orElse(SlotHash.SLOT_COUNT) >= SlotHash.SLOT_COUNT) {
            return "";
        }
        return count(
                        SlotHash.SLOT_COUNT
                                - info.number("cluster_slots_assigned").orElse(SlotHash.SLOT_COUNT),
                        "no owner")
                + count(info.number("cluster_slots_fail").orElse(0), "a failed owner")
                + count(info.number("cluster_slots_pfail").orElse(0), "an owner that does not reply");
    }

    private static String count(long slots, String owner) {
        return slots <= 0 ? "" : " " + slots + (slots == 1 ? " slot has " : " slots have ") + owner + ".";
    }

    private static Map<String, @Nullable Object> line(Trouble trouble) {
        Map<String, @Nullable Object> details = new HashMap<>();
        details.put(Finding.DETAIL_LINE, trouble.line() == 0 ? null : trouble.line());
        return details;
    }

    private boolean isExplained(Trouble trouble) {
        if (codes.contains(Finding.NOT_SERVING) && ServiceCheck.isRefusal(trouble)) {
            return true;
        }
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
            case OPEN_SLOTS, IMPORTING_SLOTS, MIGRATING_SLOTS ->
                " A slot migration is running or was interrupted. CLUSTER NODES of all nodes shows its two ends: see clusterwire nodes collect.";
            case UNKNOWN_PRIMARY ->
                " The tool could not reach the primary of this replica, or the cluster has forgotten that primary.";
            case UNREACHABLE -> " Check that the node runs and that this machine reaches it.";
            default -> "";
        };
    }
}

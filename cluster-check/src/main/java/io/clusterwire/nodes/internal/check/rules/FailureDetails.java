package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.FindingCopy;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Adds the details that select the advice for an unreachable node. They depend on all views of the cluster. */
public final class FailureDetails {
    private static final Set<String> OF_UNREACHABLE_NODES = Set.of(
            Finding.QUORUM_LOST, Finding.FAILED_PRIMARY, Finding.FAILED_MEMBER, Finding.SUSPECTED, Finding.LINK_DOWN);

    private final List<ViewFacts> views;

    // Each of these needs all views, and thousands of views can have the same finding.
    private final Map<NodeId, Boolean> failedMembers = new HashMap<>();
    private final Map<List<Object>, Optional<NodeId>> successors = new HashMap<>();

    /** The details that follow from the current views of one cluster. */
    public FailureDetails(List<ViewFacts> views) {
        this.views = views;
    }

    /**
     * Adds the detail {@link Details#REPLIED} if a finding is about unreachable nodes that are all among {@code
     * replied}.
     */
    public static Finding noteReplies(Finding finding, Set<NodeId> replied) {
        return OF_UNREACHABLE_NODES.contains(finding.code())
                        && !finding.nodes().isEmpty()
                        && replied.containsAll(finding.nodes())
                ? FindingCopy.withDetail(
                        finding, Details.REPLIED, finding.nodes().size())
                : finding;
    }

    /** Adds {@link Details#ADDRESS_UNKNOWN} if some unreachable nodes that have replied are among {@code unlocated}. */
    public static Finding noteUnknownAddress(Finding finding, Set<NodeId> unlocated) {
        int count = (int) finding.nodes().stream().filter(unlocated::contains).count();
        return count > 0 && finding.details().containsKey(Details.REPLIED)
                ? FindingCopy.withDetail(finding, Details.ADDRESS_UNKNOWN, count)
                : finding;
    }

    /** Adds {@link Details#LACKS_PRIMARY} if a finding is about a failed replica without a healthy primary. */
    public static Finding noteLackingPrimary(Finding finding, ViewFacts facts) {
        if (!finding.code().equals(Finding.FAILED_MEMBER) || finding.nodes().isEmpty()) {
            return finding;
        }
        ClusterNode node = facts.view.node(finding.nodes().get(0)).orElseThrow();
        Optional<ClusterNode> primary =
                Optional.ofNullable(ViewFacts.primaryId(node)).flatMap(facts.view::node);
        return node.role() != NodeRole.REPLICA
                        || primary.filter(ViewFacts::isHealthy).isPresent()
                ? finding
                : FindingCopy.withDetail(finding, Details.LACKS_PRIMARY, primary.isPresent() ? "down" : "unknown");
    }

    /** Adds {@link Finding#DETAIL_RESTART_RISK} if a finding is about a primary that may have been replaced. */
    public Finding noteRestartRisk(Finding finding, ViewFacts facts, Set<NodeId> replied) {
        boolean failed = finding.code().equals(Finding.FAILED_MEMBER);
        if (finding.nodes().isEmpty() || !(failed || finding.code().equals(Finding.SUSPECTED))) {
            return finding;
        }
        ClusterNode node = facts.view.node(finding.nodes().get(0)).orElseThrow();
        boolean atRisk = node.role() != NodeRole.REPLICA
                && (failed || (!replied.contains(node.id()) && isReplacedWhileSuspected(node)));
        return atRisk ? FindingCopy.withDetail(finding, Finding.DETAIL_RESTART_RISK, Details.IMPORTING) : finding;
    }

    /**
     * A TAKEOVER does not wait for the flag {@code fail}. If a view lists the node as a failed member, that finding has
     * the detail instead.
     */
    private boolean isReplacedWhileSuspected(ClusterNode node) {
        return node.slotRangeCount() == 0 && !failedMembers.computeIfAbsent(node.id(), this::isFailedMember);
    }

    private boolean isFailedMember(NodeId id) {
        return views.stream()
                .flatMap(other -> other.view.node(id).stream())
                .anyMatch(line -> line.hasFlag(ClusterNode.FAIL) && line.slotRangeCount() == 0);
    }

    /**
     * Adds {@link Details#SUCCESSOR} if a failed primary seems to lack a replica because that replica has been
     * promoted.
     */
    public Finding noteSuccessor(Finding finding, ViewFacts facts) {
        if (!finding.code().equals(Finding.FAILED_PRIMARY)
                || !finding.details().containsKey(Finding.DETAIL_HEALTHY_REPLICAS)) {
            return finding;
        }
        ClusterNode failed = facts.view.node(finding.nodes().get(0)).orElseThrow();
        List<Object> key = List.of(failed.id(), failed.configEpoch(), finding.slots());
        return successors
                .computeIfAbsent(key, absent -> successor(failed, finding.slots()))
                .map(owner -> FindingCopy.withDetail(
                        FindingCopy.withoutDetail(finding, Finding.DETAIL_HEALTHY_REPLICAS), Details.SUCCESSOR, owner))
                .orElse(finding);
    }

    private Optional<NodeId> successor(ClusterNode failed, SlotSet slots) {
        for (ViewFacts other : views) {
            boolean stillOwner = other.view
                    .node(failed.id())
                    .filter(node -> node.slotRangeCount() > 0)
                    .isPresent();
            ClusterNode owner = stillOwner ? null : other.owner(slots.nextSet(0));
            if (owner != null
                    && ViewFacts.isHealthy(owner)
                    && Long.compareUnsigned(owner.configEpoch(), failed.configEpoch()) > 0
                    && owner.slots().containsAll(slots)) {
                return Optional.of(owner.id());
            }
        }
        return Optional.empty();
    }
}

package io.clusterwire.nodes.internal.check.rules;

import static io.clusterwire.nodes.check.Finding.Severity.ERROR;
import static io.clusterwire.nodes.check.Finding.Severity.WARNING;
import static io.clusterwire.nodes.internal.check.facts.Findings.name;
import static io.clusterwire.nodes.internal.check.facts.Findings.sentence;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.SlotClaims;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that each slot has one owner, and finds slots that are being moved. */
public final class SlotCheck {
    static final String ALONE =
            " This node knows no other node: the cluster was never formed, or the node lost its nodes.conf. Check it together with the other nodes: see clusterwire nodes collect.";

    private final ViewFacts facts;
    private final Findings findings;
    private final Map<NodeId, ClusterNode> ownLines;

    public SlotCheck(ViewFacts facts, Map<NodeId, ClusterNode> ownLines, Findings findings) {
        this.ownLines = ownLines;
        this.facts = facts;
        this.findings = findings;
    }

    public void run() {
        checkUnowned();
        if (facts.repeatsSlots) {
            checkContested();
        }
        for (ClusterNode node : facts.view.nodes()) {
            if (node.role() == NodeRole.REPLICA && node.slotRangeCount() > 0) {
                Supplier<String> message =
                        () -> "Replica " + name(node) + " owns " + Findings.slots(node.slots()) + ".";
                findings.add(ERROR, Finding.SLOTS_ON_REPLICA, node, true, message);
            }
            if (ViewFacts.hasOpenSlots(node)) {
                reportOpen(node, ClusterNode::migrating, Details.MIGRATING);
                reportOpen(node, ClusterNode::importing, Details.IMPORTING);
            }
        }
    }

    private String withEpoch(NodeId id) {
        ClusterNode node = facts.view.node(id).orElseThrow();
        return name(node) + " with epoch " + Long.toUnsignedString(node.configEpoch());
    }

    private void checkContested() {
        // One view lists no node twice.
        boolean isMixed = facts.dump.lacksLines()
                && facts.dump.problems().stream().anyMatch(each -> each.code().equals(Problem.DUPLICATE_NODE_ID));
        new SlotClaims(facts.view).forEachContested((claimants, slots) -> {
            if (isMixed) {
                String message = "The owner of " + Findings.slots(slots) + " differs between lines of several views: "
                        + Findings.list(claimants.stream().map(this::withEpoch).toList()) + ".";
                findings.add(ERROR, Finding.SLOT_OWNER_DIFFERS, claimants, slots, message);
                return;
            }
            String owners = claimants.size() + " nodes in one view: " + Findings.names(facts, claimants) + ".";
            findings.add(
                    ERROR,
                    Finding.SLOT_CLAIMED_TWICE,
                    claimants,
                    slots,
                    sentence(slots, "is", "are") + "owned by " + owners);
        });
    }

    private void checkUnowned() {
        SlotSet unowned = facts.unownedSlots();
        if (!unowned.isEmpty()) {
            String message = sentence(unowned, "has", "have") + "no owner." + (facts.isAlone() ? ALONE : "");
            findings.add(ERROR, Finding.UNCOVERED_SLOTS, List.of(), unowned, message);
        } else if (facts.view.nodes().isEmpty() && hasNoOwner(facts.info())) {
            findings.add(ERROR, Finding.UNCOVERED_SLOTS, List.of(), facts.missingSlots(), "No slot has an owner.");
        } else if (facts.uncountedSlots() > 0) {
            String message = "The primaries that replied lack " + facts.uncountedSlots()
                    + " of the 16384 slots; CLUSTER NODES shows which.";
            findings.add(ERROR, Finding.UNCOVERED_SLOTS, List.of(), SlotSet.EMPTY, message);
        }
    }

    /** Whether CLUSTER INFO is of a node that knows others, and no owner of any slot. */
    static boolean hasNoOwner(@Nullable ClusterInfo info) {
        return info != null
                && info.number("cluster_slots_assigned").orElse(-1) == 0
                && info.number("cluster_known_nodes").orElse(0) > 1;
    }

    /** From Valkey 8.0 on a replica also shows the marks of its primary. Any replica can have one from its own time as a primary. */
    private void reportOpen(ClusterNode node, Function<ClusterNode, List<OpenSlot>> marks, String direction) {
        NodeId primaryId = ViewFacts.primaryId(node);
        if (primaryId == null || marks.apply(node).isEmpty()) {
            marks.apply(node).forEach(open -> reportMove(node, open, direction));
            return;
        }
        ClusterNode primary = ownLines.get(primaryId);
        Set<OpenSlot> confirmed = primary == null ? Set.of() : new HashSet<>(marks.apply(primary));
        for (OpenSlot open : marks.apply(node)) {
            if (primary != null && confirmed.contains(open)) {
                reportMove(primary, open, direction);
                continue;
            }
            SlotSet slots = SlotSet.ofRange(open.slots().first(), open.slots().last());
            String message = sentence(slots, "is", "are") + "in the " + direction.toUpperCase(Locale.ROOT)
                    + " state at replica " + name(node)
                    + (primary == null ? "; the text lacks the view of its primary " : ", and not at its primary ")
                    + name(facts, primaryId) + ".";
            Map<String, @Nullable Object> details = new LinkedHashMap<>();
            details.put(Finding.DETAIL_DIRECTION, direction);
            details.put(Details.AT_REPLICA, primaryId);
            findings.add(WARNING, Finding.OPEN_SLOT, List.of(node.id(), open.node()), slots, message, details);
        }
    }

    private void reportMove(ClusterNode node, OpenSlot open, String direction) {
        boolean leaving = direction.equals(Details.MIGRATING);
        SlotSet slots = SlotSet.ofRange(open.slots().first(), open.slots().last());
        String peer = Findings.name(facts, open.node());
        String message = sentence(slots, "is", "are") + "being moved from "
                + (leaving ? name(node) + " to " + peer : peer + " to " + name(node)) + ".";
        Map<String, @Nullable Object> details = Map.of(Finding.DETAIL_DIRECTION, direction);
        boolean lost = leaving && node.slots().intersects(slots) && isDown(open.node());
        message += lost ? " The target is down: moved keys and new keys cannot be used." : "";
        List<NodeId> nodes = List.of(node.id(), open.node());
        findings.add(lost ? ERROR : WARNING, Finding.OPEN_SLOT, nodes, slots, message, details);
    }

    /** A node that has printed a view serves its clients, whatever flags others list. */
    private boolean isDown(NodeId id) {
        ClusterNode node = facts.view.node(id).orElse(null);
        return node != null
                && (node.hasFlag(ClusterNode.NOADDR) || (node.hasFlag(ClusterNode.FAIL) && !ownLines.containsKey(id)));
    }
}

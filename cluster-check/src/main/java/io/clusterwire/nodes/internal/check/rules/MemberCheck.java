package io.clusterwire.nodes.internal.check.rules;

import static io.clusterwire.nodes.check.Finding.Severity.ERROR;
import static io.clusterwire.nodes.check.Finding.Severity.INFO;
import static io.clusterwire.nodes.check.Finding.Severity.WARNING;
import static io.clusterwire.nodes.internal.check.facts.Findings.name;
import static io.clusterwire.nodes.internal.check.facts.Findings.subject;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks whether a view is complete, and the primaries of its replicas. */
public final class MemberCheck {
    private final ViewFacts facts;
    private final Findings findings;
    private final Set<NodeId> listed;

    /** {@code listed} are the members of all views. */
    public MemberCheck(ViewFacts facts, Set<NodeId> listed, Findings findings) {
        this.listed = listed;
        this.facts = facts;
        this.findings = findings;
    }

    public void run() {
        checkMyself();
        if (facts.forbidsRepair()) {
            reportExtract();
        }
        facts.view.nodes().forEach(this::checkPrimary);
    }

    private void checkMyself() {
        SortedSet<NodeId> marked = new TreeSet<>();
        for (ClusterNode node : facts.view.nodes()) {
            if (node.isMyself()) {
                marked.add(node.id());
            }
        }
        if (marked.size() > 1) {
            String message = marked.size() + " nodes have the flag myself: " + Findings.names(facts, marked) + ".";
            findings.add(ERROR, Finding.MANY_MYSELF, marked, SlotSet.EMPTY, message);
        } else if (marked.isEmpty() && ViewFacts.isNodesText(facts.format())) {
            findings.add(INFO, Finding.NO_MYSELF, List.of(), SlotSet.EMPTY, "No line has the flag myself.");
        }
    }

    private void reportExtract() {
        SlotSet missing = facts.format() == TopologyFormat.CLUSTER_SUMMARY ? SlotSet.EMPTY : facts.missingSlots();
        if (!facts.mayOmitMembers && !facts.hidden.slots.isEmpty()) {
            String message = "CLUSTER SHARDS does not show the owner of " + Findings.slots(facts.hidden.slots)
                    + ", because a shard has several primaries or none, as after a failover.";
            int shards = facts.view.ambiguousShards().size();
            Map<String, @Nullable Object> details = Map.of(Details.AMBIGUOUS_SHARDS, shards);
            findings.add(INFO, Finding.EXTRACT, List.of(), facts.hidden.slots, message, details);
            return;
        }
        StringBuilder message = new StringBuilder("The text is incomplete");
        if (!facts.unlisted.isEmpty()) {
            message.append(": it mentions ")
                    .append(Findings.names(facts, facts.unlisted))
                    .append(" and has no line for them");
        }
        if (!missing.isEmpty()) {
            message.append("; ").append(Findings.slots(missing)).append(" have no owner in it");
        }
        findings.add(
                INFO,
                Finding.EXTRACT,
                facts.unlisted,
                missing,
                message.append('.').toString());
    }

    private void checkPrimary(ClusterNode node) {
        NodeId primaryId = ViewFacts.primaryId(node);
        if (primaryId == null) {
            return;
        }
        ClusterNode primary = facts.view.node(primaryId).orElse(null);
        if (primary == null) {
            if (facts.explainsMissingNodes() || (facts.dump.hasUnreadText() && listed.contains(primaryId))) {
                return; // Its line is in the missing or damaged part.
            }
            String predicate = " replicates " + Findings.shortId(primaryId) + ", which is not listed.";
            add(Finding.UNKNOWN_PRIMARY, node, primaryId, predicate);
            return;
        }
        if (primary.role() == NodeRole.REPLICA) {
            String predicate = " replicates " + name(primary) + ", which is itself a replica.";
            add(Finding.REPLICA_OF_REPLICA, node, primaryId, predicate);
        }
        String own = node.aux().get(AuxFields.SHARD_ID);
        String expected = primary.aux().get(AuxFields.SHARD_ID);
        if (own != null && expected != null && !own.equals(expected)) {
            String predicate = " has another shard-id than its primary " + name(primary) + ".";
            add(Finding.SHARD_ID_MISMATCH, node, primaryId, predicate);
        }
    }

    private void add(String code, ClusterNode node, NodeId primary, String predicate) {
        findings.add(WARNING, code, List.of(node.id(), primary), SlotSet.EMPTY, subject(node) + predicate);
    }
}

package io.clusterwire.nodes.internal.check.rules;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what views report for each node: role, epoch, health, address, membership. */
public final class AgreementCheck {
    /** Most views that one finding names as lacking a member: a cluster has about as many nodes at most. */
    private static final int MOST_VIEWS = 1000;

    /** The views that list a node. Most nodes are the same in all, and need no further comparison. */
    private static final class Member {
        final ClusterNode first;
        final List<ViewFacts> views = new ArrayList<>();
        int completeViews;
        boolean differs;

        Member(ClusterNode first) {
            this.first = first;
        }

        void add(ViewFacts view, ClusterNode node, boolean isComplete) {
            boolean repeated = !views.isEmpty() && views.getLast().equals(view);
            views.add(view);
            completeViews += isComplete && !repeated ? 1 : 0;
            differs |= node.role() != first.role()
                    || node.configEpoch() != first.configEpoch()
                    || node.hasFlag(ClusterNode.FAIL) != first.hasFlag(ClusterNode.FAIL)
                    || !Objects.equals(node.host(), first.host())
                    || (view.moved && node.isMyself())
                    || node.portOrTlsPort() != first.portOrTlsPort();
        }
    }

    private final List<ViewFacts> views;
    private final boolean hasWholeIds;
    private final boolean epochsMatter;
    private final Findings findings;

    public AgreementCheck(List<ViewFacts> views, boolean epochsMatter, Findings findings) {
        this.views = views;
        this.hasWholeIds = views.stream()
                .flatMap(view -> view.view.nodes().stream())
                .anyMatch(node -> node.id().length() == ID_LENGTH);
        this.epochsMatter = epochsMatter;
        this.findings = findings;
    }

    public void run() {
        Map<NodeId, Member> members = new HashMap<>();
        List<ViewFacts> complete = new ArrayList<>();
        for (ViewFacts view : views) {
            if (view.format() == TopologyFormat.CLUSTER_SUMMARY) {
                continue; // It has only the first characters of each id.
            }
            boolean isComplete = isComplete(view);
            if (isComplete) {
                complete.add(view);
            }
            for (ClusterNode node : view.view.nodes()) {
                if (!node.hasFlag(ClusterNode.HANDSHAKE) && hasComparableId(node)) {
                    members.computeIfAbsent(node.id(), id -> new Member(node)).add(view, node, isComplete);
                }
            }
        }
        members.values().removeIf(member -> !member.differs && member.completeViews == complete.size());
        new TreeMap<>(members).forEach((id, member) -> {
            Map<ViewFacts, ClusterNode> reports = new LinkedHashMap<>();
            member.views.forEach(view -> reports.put(view, view.view.node(id).orElseThrow()));
            checkRole(reports);
            checkEpoch(reports);
            checkHealth(reports);
            if (!checkAddress(reports)) {
                // A node whose new address all members know still gives its former one to clients.
                reports.replaceAll(ViewFacts::asListed);
                checkAddress(reports);
            }
            checkMembership(reports, complete);
        });
    }

    private boolean isComplete(ViewFacts view) {
        return ViewFacts.listsMembers(view.format())
                && !view.mayOmitMembers
                && view.view.nodes().stream().allMatch(this::hasComparableId);
    }

    /** Beside whole ids, a shortened id would look like one more member. */
    private boolean hasComparableId(ClusterNode node) {
        return hasWholeIds ? node.id().length() == ID_LENGTH : !ViewFacts.lacksId(node);
    }

    private void checkRole(Map<ViewFacts, ClusterNode> reports) {
        Map<String, String> roles = new LinkedHashMap<>();
        reports.forEach((view, node) -> {
            if (node.role() != NodeRole.UNKNOWN) {
                roles.put(view.name, node.role() == NodeRole.PRIMARY ? "primary" : "replica");
            }
        });
        if (new HashSet<>(roles.values()).size() > 1) {
            String predicate =
                    "is a primary in " + with(roles, "primary") + " and a replica in " + with(roles, "replica") + ".";
            add(Severity.WARNING, Finding.ROLE_DIFFERS, reports, predicate, Finding.DETAIL_ROLES, roles);
        }
    }

    private static String with(Map<String, String> roles, String role) {
        return viewsOf(roles.keySet().stream()
                .filter(view -> role.equals(roles.get(view)))
                .toList());
    }

    /** The name of a view is often an address, which alone would read as a node. */
    private static String viewsOf(List<String> names) {
        return (names.size() == 1 ? "the view of " : "the views of ") + Findings.list(names);
    }

    private void checkEpoch(Map<ViewFacts, ClusterNode> reports) {
        if (!epochsMatter || reports.values().stream().noneMatch(node -> node.role() == NodeRole.PRIMARY)) {
            return;
        }
        Map<String, Long> epochs = new LinkedHashMap<>();
        Set<Long> different = new TreeSet<>(Long::compareUnsigned);
        reports.forEach((view, node) -> {
            if (ViewFacts.isNodesText(view.format())) {
                epochs.put(view.name, node.configEpoch());
                different.add(node.configEpoch());
            }
        });
        if (different.size() > 1) {
            List<String> numbers =
                    different.stream().map(Long::toUnsignedString).toList();
            String predicate = "has the epochs " + Findings.list(numbers) + " in different views.";
            add(Severity.WARNING, Finding.EPOCH_DIFFERS, reports, predicate, Finding.DETAIL_EPOCHS, epochs);
        }
    }

    private void checkHealth(Map<ViewFacts, ClusterNode> reports) {
        List<String> failedIn = new ArrayList<>();
        reports.forEach((view, node) -> {
            if (node.hasFlag(ClusterNode.FAIL)) {
                failedIn.add(view.name);
            }
        });
        Stream<ViewFacts> withHealth = reports.keySet().stream().filter(view -> view.format() != TopologyFormat.SLOTS);
        if (!failedIn.isEmpty() && failedIn.size() < withHealth.count()) {
            String predicate = "has failed in " + viewsOf(failedIn) + ", and not in the other views.";
            add(Severity.WARNING, Finding.HEALTH_DIFFERS, reports, predicate, Finding.DETAIL_FAILED_IN, failedIn);
        }
    }

    /** Returns whether the addresses differ. */
    private boolean checkAddress(Map<ViewFacts, ClusterNode> reports) {
        Map<String, String> addresses = new LinkedHashMap<>();
        Set<String> literals = new HashSet<>();
        Set<String> names = new HashSet<>();
        reports.forEach((view, node) -> {
            String address = comparableAddress(view, node);
            if (address != null) {
                addresses.put(view.name, address);
                (NodeCli.isLiteral(node.host()) ? literals : names).add(address);
            }
        });
        boolean differs = literals.size() > 1 || names.size() > 1;
        if (differs) {
            NodeId id = reports.values().iterator().next().id();
            String message = "Node " + Findings.shortId(id) + " has the address " + whereListed(reports) + ".";
            Map<String, @Nullable Object> details = Map.of(Finding.DETAIL_ADDRESSES, addresses);
            findings.add(Severity.ERROR, Finding.ADDRESS_DIFFERS, List.of(id), SlotSet.EMPTY, message, details);
        }
        return differs;
    }

    /** Each address of a node with the views that have it, first that of its own view. */
    private static String whereListed(Map<ViewFacts, ClusterNode> reports) {
        List<String> parts = new ArrayList<>();
        Map<String, List<String>> others = new LinkedHashMap<>();
        reports.forEach((view, node) -> {
            String address = comparableAddress(view, node);
            if (address != null && view.isQueried(node)) {
                parts.add(address + " in its own view");
            } else if (address != null) {
                others.computeIfAbsent(address, key -> new ArrayList<>()).add(view.name);
            }
        });
        String further = parts.isEmpty() ? " views" : " other views";
        others.forEach((address, names) ->
                parts.add(address + " in " + (names.size() == 1 ? viewsOf(names) : names.size() + further)));
        return parts.size() == 2 ? String.join(", but ", parts) : Findings.list(parts);
    }

    /** The address that a view reports, null for none; a node need not know its own. */
    private static @Nullable String comparableAddress(ViewFacts view, ClusterNode node) {
        String host = node.host();
        int port = node.portOrTlsPort();
        boolean own =
                view.isQueried(node) && Objects.equals(host, view.asListed(node).host());
        if (host == null || node.hasFlag(ClusterNode.NOADDR)) {
            return null;
        }
        return own && (NodeCli.isLoopback(host) || port == 0) ? null : host + ":" + port;
    }

    private void checkMembership(Map<ViewFacts, ClusterNode> reports, List<ViewFacts> complete) {
        List<String> missingIn = complete.stream()
                .filter(view -> !reports.containsKey(view))
                .limit(MOST_VIEWS)
                .map(view -> view.name)
                .toList();
        if (!missingIn.isEmpty()) {
            String predicate = "is not a member in " + viewsOf(missingIn) + ".";
            add(Severity.WARNING, Finding.MEMBER_MISSING, reports, predicate, Finding.DETAIL_MISSING_IN, missingIn);
        }
    }

    private void add(
            Severity severity,
            String code,
            Map<ViewFacts, ClusterNode> reports,
            String predicate,
            String detail,
            Object value) {
        ClusterNode node = reports.values().iterator().next();
        String message = "Node " + Findings.name(node) + " " + predicate;
        findings.add(severity, code, List.of(node.id()), SlotSet.EMPTY, message, Map.of(detail, value));
    }
}

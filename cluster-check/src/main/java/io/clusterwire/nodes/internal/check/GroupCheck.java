package io.clusterwire.nodes.internal.check;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.internal.check.facts.Changes;
import io.clusterwire.nodes.internal.check.facts.FindingCopy;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.nodes.internal.check.facts.ViewGroup;
import io.clusterwire.nodes.internal.check.repairs.PlacementRepair;
import io.clusterwire.nodes.internal.check.repairs.Repair;
import io.clusterwire.nodes.internal.check.repairs.RepairPlan;
import io.clusterwire.nodes.internal.check.repairs.Repairs;
import io.clusterwire.nodes.internal.check.rules.AgreementCheck;
import io.clusterwire.nodes.internal.check.rules.FailureDetails;
import io.clusterwire.nodes.internal.check.rules.HealthCheck;
import io.clusterwire.nodes.internal.check.rules.MemberCheck;
import io.clusterwire.nodes.internal.check.rules.OpenSlotAgreementCheck;
import io.clusterwire.nodes.internal.check.rules.OwnerAgreementCheck;
import io.clusterwire.nodes.internal.check.rules.PlacementCheck;
import io.clusterwire.nodes.internal.check.rules.ReplicationCheck;
import io.clusterwire.nodes.internal.check.rules.ServiceCheck;
import io.clusterwire.nodes.internal.check.rules.SlotCheck;
import io.clusterwire.nodes.internal.check.rules.StateSummary;
import io.clusterwire.nodes.internal.check.rules.TroubleCheck;
import io.clusterwire.nodes.internal.check.rules.UniquenessCheck;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs all checks on the views of one cluster, and gives the findings their repairs. */
public final class GroupCheck {
    private final ViewGroup group;
    private final boolean epochsMatter;
    private final boolean showsReplicas;
    private final boolean queriedApart;
    private final Map<NodeId, ClusterNode> ownLines = new HashMap<>();
    private final Map<ViewFacts, Findings> found = new LinkedHashMap<>();
    /** The members of all views; empty unless a text is damaged. */
    private final Set<NodeId> listed = new HashSet<>();

    private final Findings between = new Findings();
    /** The views that say nothing about the state of the cluster. */
    private final Set<ViewFacts> detached;

    private final Set<ViewFacts> current;
    private final Changes changes;
    private final boolean collected;

    /**
     * What the checks of one cluster have found.
     *
     * @param checks the findings about each view
     * @param viewChecks the findings about differences between the views
     * @param actions their repairs, in the order to run them
     */
    public record Result(List<Finding> checks, List<Finding> viewChecks, RepairPlan actions) {}

    /** A check of views that get repairs if they are {@code collected}: one whole run of the collect script. */
    public GroupCheck(ViewGroup group, boolean collected, boolean epochsMatter) {
        this.group = group;
        this.collected = collected;
        showsReplicas = group.current.stream()
                .anyMatch(facts -> ViewFacts.showsReplicas(facts.format()) && !facts.forbidsRepair());
        queriedApart = UniquenessCheck.wereQueriedApart(group.current);
        this.epochsMatter = epochsMatter && group.current.stream().noneMatch(UniquenessCheck::hasVersionsForEpochs);
        group.current.forEach(facts -> facts.view.myself().ifPresent(node -> ownLines.put(node.id(), node)));
        if (group.views.stream().anyMatch(facts -> facts.dump.hasUnreadText())) {
            group.current.forEach(facts -> facts.view.nodes().forEach(node -> listed.add(node.id())));
        }
        changes = new Changes(group.current);
        current = new HashSet<>(group.current);
        detached = new HashSet<>(group.ofEmptyNodes());
        detached.addAll(changes.ofJoiningNodes);
        group.gone.stream().filter(facts -> !current.contains(facts)).forEach(detached::add);
        group.strays.forEach(stray -> detached.add(stray.facts()));
    }

    /**
     * Runs the checks, once, and adds the state of the cluster to a summary. If {@code named}, findings have the name
     * of their view. These steps depend on their order:
     *
     * <ol>
     *   <li>Each view is checked alone. That creates its {@link Findings}, to which the later rules add.
     *   <li>A line that reports trouble becomes a finding after the other rules, and only if none of their findings
     *       explains it.
     *   <li>The repair of the placement is planned next, because other findings can forbid it.
     *   <li>Refused writes are checked after these two steps. They must explain no line of trouble, and forbid no
     *       repair.
     *   <li>{@link StateSummary} takes the findings once they are complete.
     *   <li>Findings about several views get their repairs first. The repair of a stray node replaces the failover
     *       that a single view suggests.
     * </ol>
     */
    public Result run(Map<String, String> zones, boolean named, StateSummary summary) {
        ServiceCheck service = new ServiceCheck(group, changes.slots);
        checkEachView();
        checkService(service);
        SlotSet disowned = compare(group.current).union(service.refusedSlots());
        ReplicationCheck replication = new ReplicationCheck(group.current);
        group.current.forEach(facts -> replication.run(facts, findings(facts)));
        PlacementCheck placement = PlacementCheck.of(group.current, zones, replication);
        if (placement != null) {
            placement.run(findings(placement.facts));
        }
        addUnexplainedTroubles();
        Repairs repairs = new Repairs(group, collected, replication, changes, spreading(placement));
        Stream.concat(group.current.stream(), group.gone.stream())
                .distinct()
                .forEach(facts -> service.checkWrites(facts, findings(facts)));
        addTo(summary, disowned);
        List<Finding> viewChecks = between.sorted().stream().map(repairs::addTo).toList();
        List<Finding> checks = checks(repairs, named);
        return new Result(checks, viewChecks, repairs.actions());
    }

    private void checkEachView() {
        changes.report(between);
        group.strays.forEach(stray -> stray.report(between, collected));
        group.views.forEach(facts -> found.put(facts, detached.contains(facts) ? new Findings() : checkOne(facts)));
    }

    private void checkService(ServiceCheck service) {
        for (ViewFacts facts : group.views) {
            if (!facts.observation.isOutdated()) {
                service.checkReplies(facts, findings(facts));
            }
        }
        group.current.stream()
                .filter(facts -> !detached.contains(facts))
                .forEach(facts -> ServiceCheck.checkOwnState(facts, findings(facts)));
        group.gone.forEach(facts -> service.reportGone(facts, findings(facts)));
        group.strays.forEach(stray -> service.checkFormerId(stray, between));
        HealthCheck.checkHandshakes(group.views, between);
    }

    private void addUnexplainedTroubles() {
        TroubleCheck troubles = new TroubleCheck(all(group.views), group.views);
        found.forEach((facts, findings) ->
                troubles.addUnexplained(facts, detached.contains(facts), current.contains(facts), findings));
    }

    private List<Repair> spreading(@Nullable PlacementCheck placement) {
        return placement == null || !collected ? List.of() : PlacementRepair.of(placement, all(group.current));
    }

    private Findings findings(ViewFacts facts) {
        return Objects.requireNonNull(found.get(facts));
    }

    private List<Finding> all(List<ViewFacts> views) {
        List<Finding> all = new ArrayList<>(between.sorted());
        views.forEach(facts -> all.addAll(findings(facts).sorted()));
        return all;
    }

    /** Adds all that is about the present. A detached view shows no state, but its findings count. */
    private void addTo(StateSummary summary, SlotSet disowned) {
        List<ViewFacts> members = group.current.stream()
                .filter(facts -> !detached.contains(facts))
                .toList();
        members.forEach(facts -> summary.addView(facts, findings(facts).sorted(), disowned));
        summary.addFindings(all(List.copyOf(detached)));
        summary.addCluster(members);
    }

    /** The findings about each view; if {@code named}, they have the name of their view. */
    private List<Finding> checks(Repairs repairs, boolean named) {
        List<Finding> checks = new ArrayList<>();
        // Pasted listings can be of different times. The collect script adds INFO replication to each.
        Set<NodeId> replied = new HashSet<>();
        group.refusingNodes().forEach(node -> replied.add(node.id()));
        group.current.stream()
                .filter(facts -> !facts.observation.replication().isEmpty())
                .forEach(facts -> facts.view.myself().ifPresent(node -> replied.add(node.id())));
        boolean redis = group.current.stream().anyMatch(facts -> facts.server().equals("redis"))
                && group.current.stream().noneMatch(facts -> facts.server().equals("valkey"));
        Map<ViewFacts, ViewFacts> healthyLater = TroubleCheck.healthyLater(group.views);
        FailureDetails details = new FailureDetails(group.current);
        found.forEach((facts, findings) -> {
            for (Finding finding : repairs.addTo(facts, findings.sorted())) {
                Finding noted = redis ? finding : details.noteRestartRisk(finding, facts, replied);
                noted = FailureDetails.noteLackingPrimary(noted, facts);
                noted = details.noteSuccessor(noted, facts);
                noted = TroubleCheck.noteLaterReply(noted, healthyLater.get(facts));
                checks.add(FailureDetails.noteReplies(
                        named ? FindingCopy.withDetail(noted, Finding.DETAIL_VIEW, facts.name) : noted, replied));
            }
        });
        return checks;
    }

    private Findings checkOne(ViewFacts facts) {
        Findings findings = new Findings();
        TroubleCheck.addReported(facts, findings);
        new UniquenessCheck(facts, findings).checkAddresses(queriedApart);
        if (facts.format() == TopologyFormat.CLUSTER_PLAN) {
            return findings; // Nothing in it exists yet.
        }
        new MemberCheck(facts, listed, findings).run();
        new HealthCheck(facts, showsReplicas, findings).run();
        new SlotCheck(facts, ownLines, findings).run();
        if (epochsMatter) {
            new UniquenessCheck(facts, findings).checkEpochs();
        }
        findings.replaceAll(changes::applyTo);
        return findings;
    }

    /** Returns the slots that no view serves because each owner ascribes them to another. */
    private SlotSet compare(List<ViewFacts> views) {
        if (views.size() < 2) {
            return SlotSet.EMPTY;
        }
        new AgreementCheck(views, epochsMatter, between).run();
        List<ViewFacts> joined = views.stream()
                .filter(facts -> !changes.ofJoiningNodes.contains(facts))
                .toList();
        OwnerAgreementCheck owners = new OwnerAgreementCheck(joined, epochsMatter, between);
        owners.run(changes.slots);
        new OpenSlotAgreementCheck(views, changes.slots, between).run();
        return owners.disownedSlots();
    }
}

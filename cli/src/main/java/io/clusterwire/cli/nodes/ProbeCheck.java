package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.facts.ViewTimes;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds to a report the checks that the collect script could not make. These infos do not change the state. */
final class ProbeCheck {
    static final String NOT_CHECKED = "not-checked";

    private static final String FAILED_PROBE = "not_checked_";

    private final List<Finding> found = new ArrayList<>();
    /** For each subject whose probe failed, the reason at each node. */
    private final Map<String, Map<ClusterNode, String>> failed = new TreeMap<>();

    private ProbeCheck() {}

    static CheckReport extend(CheckReport report, Collection<Observation> observations) {
        Map<NodeId, Observation> latest = new LinkedHashMap<>();
        ViewTimes times = new ViewTimes(observations.stream());
        observations.stream()
                .filter(each -> !each.isOutdated() && !times.isSuperseded(each))
                .forEach(each ->
                        each.dump().view().flatMap(ClusterView::myself).ifPresent(node -> latest.put(node.id(), each)));
        // A stray node is no member of the cluster.
        report.findings()
                .filter(finding -> finding.code().equals(Finding.STRAY_NODE))
                .forEach(finding -> finding.nodes().stream().limit(1).forEach(latest::remove));
        ProbeCheck check = new ProbeCheck();
        latest.values().forEach(check::checkNode);
        check.failed.forEach(check::reportFailed);

        List<Finding> checks = new ArrayList<>(report.checks());
        checks.addAll(check.found);
        return new CheckReport(report.state(), report.slotsNotServed(), report.views(), checks, report.viewChecks());
    }

    /** Whether the input has the probes of the collect script. */
    static boolean hasProbes(Collection<Observation> observations) {
        return observations.stream()
                .flatMap(each -> each.usage().keySet().stream())
                .anyMatch(name -> name.equals("rdb_last_bgsave_status") || name.startsWith(FAILED_PROBE));
    }

    private static ClusterNode myself(Observation observation) {
        return observation.dump().view().flatMap(ClusterView::myself).orElseThrow();
    }

    private void checkNode(Observation observation) {
        ClusterNode node = myself(observation);
        observation.usage().forEach((name, reason) -> {
            if (name.startsWith(FAILED_PROBE)) {
                failed.computeIfAbsent(name.substring(FAILED_PROBE.length()), key -> new LinkedHashMap<>())
                        .put(node, reason);
            }
        });
    }

    private void reportFailed(String subject, Map<ClusterNode, String> reasons) {
        Map.Entry<ClusterNode, String> first = reasons.entrySet().iterator().next();
        String message = "Not checked: " + subject.replace('_', ' ') + " at " + NodeNames.name(first.getKey())
                + (reasons.size() > 1 ? " and " + (reasons.size() - 1) + " more" : "") + ". The reason: "
                + first.getValue().replaceAll("_+", " ").strip() + ".";
        List<NodeId> nodes =
                reasons.keySet().stream().map(ClusterNode::id).sorted().toList();
        found.add(new Finding(NOT_CHECKED, Severity.INFO, nodes, SlotSet.EMPTY, message, Map.of(), List.of()));
    }
}

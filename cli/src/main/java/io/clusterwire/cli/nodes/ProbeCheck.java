package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds to a report what the probes of the collect script show: primaries that refuse writes, and checks that were not
 * made.
 */
final class ProbeCheck {
    static final String WRITES_REFUSED = "writes-refused";
    static final String NOT_CHECKED = "not-checked";

    private static final String FAILED_PROBE = "not_checked_";

    /** A full node stays around its limit, because the buffers of clients come and go. */
    private static final double NEARLY_FULL = 0.99;

    private final List<Finding> found = new ArrayList<>();
    /** For each subject whose probe failed, the reason at each node. */
    private final Map<String, Map<ClusterNode, String>> failed = new TreeMap<>();

    /** The slots that sources migrate, by target. The source sends clients there with ASK. */
    private final Map<NodeId, SlotSet.Builder> arriving = new HashMap<>();

    private ProbeCheck() {}

    static CheckReport extend(CheckReport report, Collection<Observation> observations) {
        Map<NodeId, Observation> latest = new LinkedHashMap<>();
        observations.stream()
                .filter(each -> !each.isOutdated())
                .forEach(each ->
                        each.dump().view().flatMap(ClusterView::myself).ifPresent(node -> latest.put(node.id(), each)));
        // The slots of a stray node are not those of the cluster.
        report.findings()
                .filter(finding -> finding.code().equals(Finding.STRAY_NODE))
                .forEach(finding -> finding.nodes().stream().limit(1).forEach(latest::remove));
        ProbeCheck check = new ProbeCheck();
        latest.values().stream()
                .map(ProbeCheck::myself)
                .flatMap(source -> source.migrating().stream()
                        .filter(open -> source.slots().contains(open.slots().first())))
                .forEach(open -> check.arriving
                        .computeIfAbsent(open.node(), id -> SlotSet.builder())
                        .addRange(open.slots().first(), open.slots().last()));
        latest.values().forEach(check::checkNode);
        check.failed.forEach(check::reportFailed);

        boolean down = check.found.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
        boolean warned = check.found.stream().anyMatch(finding -> finding.severity() == Severity.WARNING);
        CheckReport.State state = down
                ? CheckReport.State.DOWN
                : warned && report.state() == CheckReport.State.OK ? CheckReport.State.DEGRADED : report.state();
        List<Finding> checks = new ArrayList<>(report.checks());
        checks.addAll(check.found);
        checks.sort(Comparator.comparing(Finding::severity));
        return new CheckReport(state, report.slotsNotServed(), report.views(), checks, report.viewChecks());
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
        Map<String, String> fields = new LinkedHashMap<>(observation.usage());
        fields.putAll(observation.replication());
        fields.forEach((name, reason) -> {
            if (name.startsWith(FAILED_PROBE)) {
                failed.computeIfAbsent(name.substring(FAILED_PROBE.length()), key -> new LinkedHashMap<>())
                        .put(node, reason);
            }
        });
        if (node.slotRangeCount() > 0 || (node.primaryId() == null && arriving.containsKey(node.id()))) {
            checkDisk(node, fields);
            checkMemory(node, fields);
            checkReplicas(node, fields);
        }
    }

    private void checkDisk(ClusterNode node, Map<String, String> fields) {
        String stops = fields.get("stop_writes_on_bgsave_error");
        if ("err".equals(fields.get("aof_last_write_status"))) {
            refuses(
                    node,
                    true,
                    "MISCONF: it cannot write its append-only file. Read its log, and free or repair its disk.");
        } else if ("err".equals(fields.get("rdb_last_bgsave_status"))
                && !"no".equals(stops)
                && !"none".equals(fields.get("save"))) {
            refuses(
                    node,
                    stops != null,
                    "MISCONF: its last snapshot failed. Read its log, free or repair its disk, and send BGSAVE.");
        }
    }

    private void checkMemory(ClusterNode node, Map<String, String> fields) {
        long limit = number(fields, "maxmemory", 0);
        long used = number(fields, "used_memory", 0) - number(fields, "mem_not_counted_for_evict", 0);
        String policy = fields.getOrDefault("maxmemory_policy", "");
        boolean expiring = fields.values().stream().anyMatch(value -> value.matches("keys=[0-9]+,expires=[1-9].*"));
        boolean evictsNothing = policy.equals("noeviction") || (policy.startsWith("volatile-") && !expiring);
        if (limit > 0 && evictsNothing && used >= limit * NEARLY_FULL) {
            refuses(
                    node,
                    used > limit,
                    "OOM: it is at its maxmemory, and can evict no key (" + policy
                            + "). Raise maxmemory, delete keys, or move slots away.");
        }
    }

    private void checkReplicas(ClusterNode node, Map<String, String> fields) {
        long good = number(fields, "min_slaves_good_slaves", Long.MAX_VALUE);
        if (good < number(fields, "min_replicas_to_write", 1)) {
            refuses(
                    node,
                    true,
                    "NOREPLICAS: it has " + good + " current replicas, fewer than min-replicas-to-write."
                            + " Add or repair a replica, or lower that setting.");
        }
    }

    private static long number(Map<String, String> fields, String name, long absent) {
        String text = fields.getOrDefault(name, "");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : absent;
    }

    private void refuses(ClusterNode node, boolean certain, String cause) {
        String message =
                "Primary " + NodeNames.name(node) + (certain ? " refuses" : " may refuse") + " writes with " + cause;
        Severity severity = certain ? Severity.ERROR : Severity.WARNING;
        SlotSet slots = node.slots()
                .union(arriving.getOrDefault(node.id(), SlotSet.builder()).build());
        found.add(new Finding(WRITES_REFUSED, severity, List.of(node.id()), slots, message, Map.of(), List.of()));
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

package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.facts.ViewTimes;
import io.clusterwire.nodes.plan.SlotPlan;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Estimates from a dump whether the targets of a plan can store their new keys. It assumes that all slots of a source are equally large. */
final class MemoryForecast {
    private static final double MEGABYTE = 1 << 20;
    /** The margin of the script's preflight. */
    private static final double MARGIN = 1.125;

    private final Map<NodeId, Map<String, String>> usage = new HashMap<>();

    MemoryForecast(Collection<Observation> observations) {
        ViewTimes times =
                new ViewTimes(observations.stream().filter(each -> !each.usage().isEmpty()));
        for (Observation each : observations) {
            if (!times.isSuperseded(each)) {
                each.dump().view().flatMap(ClusterView::myself).ifPresent(node -> usage.put(node.id(), each.usage()));
            }
        }
    }

    /** A sentence for each target that would exceed its maxmemory; none if the dump does not show the memory. */
    List<String> warnings(SlotPlan plan, ClusterView view) {
        Map<NodeId, Double> arriving = new LinkedHashMap<>();
        for (SlotPlan.Move move : plan.moves()) {
            int owned = view.node(move.from()).map(ClusterNode::slotCount).orElseThrow();
            arriving.merge(move.to(), MARGIN * data(move.from()) * move.slots().size() / owned, Double::sum);
        }
        List<String> warnings = new ArrayList<>();
        arriving.forEach((target, needed) -> {
            long limit = bytes(target, "maxmemory");
            long free = Math.max(0, limit - bytes(target, "used_memory") + bytes(target, "mem_not_counted_for_evict"));
            if (limit > 0 && needed > free) {
                warnings.add(String.format(
                        Locale.ROOT,
                        "%s needs about %.1f MB of memory for its new keys, and has %.1f MB of %.1f MB free. The script"
                                + " stops before keys are evicted: raise maxmemory, or move fewer slots there",
                        NodeNames.name(view, target),
                        needed / MEGABYTE,
                        free / MEGABYTE,
                        limit / MEGABYTE));
            }
        });
        return warnings;
    }

    private long data(NodeId node) {
        long overhead = bytes(node, "used_memory_startup")
                + bytes(node, "mem_not_counted_for_evict")
                + bytes(node, "mem_clients_normal")
                + bytes(node, "mem_replication_backlog");
        boolean hasKeys = usage.getOrDefault(node, Map.of()).keySet().stream().anyMatch(name -> name.startsWith("db"));
        return hasKeys ? Math.max(0, bytes(node, "used_memory") - overhead) : 0;
    }

    private long bytes(NodeId node, String field) {
        String value = usage.getOrDefault(node, Map.of()).getOrDefault(field, "");
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
    }
}

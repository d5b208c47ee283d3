package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Groups the listings that would give the same table: the same nodes, addresses, roles, flags, links and slots. The
 * views of one collect may differ in the slots that changed while it ran.
 */
final class AgreeingViews {
    /**
     * One listing of an input.
     *
     * @param file the input, as named on the command line
     * @param name the name of the listing; empty if the input has no other
     * @param observation the listing
     */
    record Part(String file, String name, Observation observation) {
        Dump dump() {
            return observation.dump();
        }
    }

    /**
     * The listings that share a table.
     *
     * @param parts the listings, in the order of the input
     * @param changed the slots that changed during the collect, if the listings differ in them; otherwise empty
     */
    record Group(List<Part> parts, SlotSet changed) {
        /** The listing whose slots the table shows. The collect script prints the newest view last. */
        Part shown() {
            return parts.get(changed.isEmpty() ? 0 : parts.size() - 1);
        }
    }

    private AgreeingViews() {}

    /** The groups, in the order of their first listings. CLUSTER INFO of a view that agrees with others is left out: the state includes it. */
    static List<Group> of(List<Part> parts) {
        Map<NodeId, String> hosts = new HashMap<>();
        for (Part part : parts) {
            for (ClusterNode node : part.dump().view().map(ClusterView::nodes).orElse(List.of())) {
                if (node.host() != null && !node.isMyself()) {
                    hosts.putIfAbsent(node.id(), node.host());
                }
            }
        }
        Map<String, SlotSet> changes = changedSlots(parts);
        Map<Object, List<Part>> groups = new LinkedHashMap<>();
        for (Part part : parts) {
            ClusterView view =
                    part.dump().view().filter(each -> !each.nodes().isEmpty()).orElse(null);
            SlotSet changed =
                    part.observation().isOutdated() ? SlotSet.EMPTY : changes.getOrDefault(part.file(), SlotSet.EMPTY);
            Object key = view == null
                    ? new Object()
                    : List.of(changed.isEmpty() ? "" : part.file(), shown(view, hosts, changed));
            groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(part);
        }
        Set<@Nullable ClusterInfo> included = new HashSet<>();
        groups.values().stream()
                .filter(group -> group.size() > 1)
                .flatMap(List::stream)
                .forEach(part -> included.add(part.dump().context().info()));
        return groups.values().stream()
                .filter(group ->
                        !(group.get(0).dump().content() instanceof Dump.Info info && included.contains(info.info())))
                .map(group ->
                        withChanges(group, changes.getOrDefault(group.get(0).file(), SlotSet.EMPTY), hosts))
                .toList();
    }

    private static Group withChanges(List<Part> parts, SlotSet changed, Map<NodeId, String> hosts) {
        boolean differ = !changed.isEmpty()
                && parts.stream()
                                .flatMap(part -> part.dump().view().stream())
                                .map(view -> shown(view, hosts, SlotSet.EMPTY))
                                .distinct()
                                .limit(2)
                                .count()
                        > 1;
        return new Group(parts, differ ? changed : SlotSet.EMPTY);
    }

    /** For each file, the slots that {@code nodes check} reports as changed during the collect. */
    private static Map<String, SlotSet> changedSlots(List<Part> parts) {
        Map<String, Map<String, Observation>> files = new HashMap<>();
        for (Part part : parts) {
            // The record of changes is a part of the usage.
            if (!part.observation().usage().isEmpty()) {
                Map<String, Observation> views = files.computeIfAbsent(part.file(), file -> new LinkedHashMap<>());
                views.put("#" + views.size(), part.observation());
            }
        }
        Map<String, SlotSet> changes = new HashMap<>();
        files.forEach((file, views) -> ClusterCheck.standard()
                .diagnose(views)
                .report()
                .findings()
                .filter(finding -> finding.code().equals(Finding.TOPOLOGY_CHANGED))
                .forEach(finding -> changes.merge(file, finding.slots(), SlotSet::union)));
        return changes;
    }

    /** What a table shows of a view, without what each node knows only of itself. A node need not know its own host. */
    private static Object shown(ClusterView view, Map<NodeId, String> hosts, SlotSet ignored) {
        Set<Object> lines = new HashSet<>();
        for (ClusterNode node : view.nodes()) {
            lines.add(Arrays.asList(
                    node.id(),
                    node.isMyself() && node.host() == null ? hosts.get(node.id()) : node.host(),
                    node.portOrTlsPort(),
                    node.hostname(),
                    node.flags().stream()
                            .filter(flag -> !flag.equals(ClusterNode.MYSELF))
                            .toList(),
                    node.primaryId(),
                    node.linkState(),
                    ignored.isEmpty() ? node.slots() : node.slots().minus(ignored)));
        }
        return List.of(view.format(), lines);
    }
}

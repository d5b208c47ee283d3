package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Groups the listings that would give the same table: the same nodes, addresses, roles, flags, links and slots. */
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

    private AgreeingViews() {}

    /** The groups, in the order of their first listings. CLUSTER INFO of a view that agrees with others is left out: the state includes it. */
    static List<List<Part>> of(List<Part> parts) {
        Map<NodeId, String> hosts = new HashMap<>();
        for (Part part : parts) {
            for (ClusterNode node : part.dump().view().map(ClusterView::nodes).orElse(List.of())) {
                if (node.host() != null && !node.isMyself()) {
                    hosts.putIfAbsent(node.id(), node.host());
                }
            }
        }
        Map<Object, List<Part>> groups = new LinkedHashMap<>();
        for (Part part : parts) {
            ClusterView view =
                    part.dump().view().filter(each -> !each.nodes().isEmpty()).orElse(null);
            groups.computeIfAbsent(view == null ? new Object() : shown(view, hosts), key -> new ArrayList<>())
                    .add(part);
        }
        Set<@Nullable ClusterInfo> included = new HashSet<>();
        groups.values().stream()
                .filter(group -> group.size() > 1)
                .flatMap(List::stream)
                .forEach(part -> included.add(part.dump().context().info()));
        return groups.values().stream()
                .filter(group ->
                        !(group.get(0).dump().content() instanceof Dump.Info info && included.contains(info.info())))
                .toList();
    }

    /** What a table shows of a view, without what each node knows only of itself. A node need not know its own host. */
    private static Object shown(ClusterView view, Map<NodeId, String> hosts) {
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
                    node.slots()));
        }
        return List.of(view.format(), lines);
    }
}

package io.clusterwire.node;

import io.clusterwire.node.internal.host.Randomness;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A saved cluster of many nodes, half of them replicas, as each node would have saved it. */
final class LargeCluster {
    static final NodeOptions OPTIONS = NodeOptions.of(ServerVersion.valkey(9, 1, 0));

    private final ClusterView view;

    LargeCluster(int size) {
        Randomness random = new Randomness(size);
        List<ClusterNode> nodes = new ArrayList<>();
        int primaries = size / 2;
        for (int i = 0; i < size; i++) {
            boolean isPrimary = i < primaries;
            ClusterNode primary = isPrimary ? null : nodes.get(i - primaries);
            String shard = isPrimary ? random.id().toString() : primary.aux().get("shard-id");
            nodes.add(ClusterNode.builder(random.id())
                    .host("10.0." + i / 250 + "." + (i % 250 + 1))
                    .port(6379)
                    .busPort(16379)
                    .aux(Map.of("shard-id", shard))
                    .flags(List.of(isPrimary ? ClusterNode.MASTER : ClusterNode.SLAVE))
                    .primaryId(isPrimary ? null : primary.id())
                    .configEpoch(isPrimary ? i + 1 : 0)
                    .slots(
                            isPrimary
                                    ? SlotSet.ofRange(16384 * i / primaries, 16384 * (i + 1) / primaries - 1)
                                    : SlotSet.EMPTY)
                    .build());
        }
        view = ClusterView.of(TopologyFormat.NODES_CONF, nodes, Map.of("currentEpoch", String.valueOf(primaries)));
    }

    NodeId id(int node) {
        return view.nodes().get(node).id();
    }

    NodeCore restore(int node, long now) {
        return NodeCore.restore(OPTIONS, view(node), node, now);
    }

    ClusterView view(int node) {
        ClusterNode self = view.nodes().get(node);
        List<String> flags = new ArrayList<>(self.flags());
        flags.add(ClusterNode.MYSELF);
        return view.withNode(self.toBuilder().flags(flags).build());
    }
}

package io.clusterwire.simulation;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The members of a cluster at its start, as all of them know it. */
final class Members {
    private static final int PORT = 6379;

    private Members() {}

    static ClusterView create(long seed, int primaries, int replicas, ServerVersion release) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 0; i < primaries * (1 + replicas); i++) {
            int shard = i % primaries;
            NodeId primary = i < primaries ? null : nodes.get(shard).id();
            ClusterNodeBuilder node = ClusterNode.builder(id(seed, i))
                    .host("10." + (i >> 16) + "." + (i >> 8 & 255) + "." + (i & 255))
                    .port(PORT)
                    .busPort(PORT + 10_000)
                    .flags(List.of(primary == null ? ClusterNode.MASTER : ClusterNode.SLAVE))
                    .primaryId(primary)
                    .aux(shard(primary == null ? id(seed, i) : primary, release))
                    .configEpoch(shard + 1L);
            if (primary == null) {
                node.slots(SlotSet.ofRange(first(shard, primaries), first(shard + 1, primaries) - 1));
            }
            nodes.add(node.build());
        }
        return view(nodes, primaries);
    }

    /** Nodes with the same data know each other by a shard id, from 7.2 on. Here it is the id of their primary at the start. */
    private static Map<String, String> shard(NodeId primary, ServerVersion release) {
        return release.isAtLeast(7, 2, 0) ? Map.of("shard-id", primary.toString()) : Map.of();
    }

    private static int first(int shard, int primaries) {
        return (int) ((long) SlotHash.SLOT_COUNT * shard / primaries);
    }

    private static NodeId id(long seed, int number) {
        return NodeId.parse(
                String.format("%016x%016x%08x", Seeds.mix(seed, number, 1), Seeds.mix(seed, number, 2), number));
    }

    /** The members of a dump with all that a node needs to know of them. */
    static ClusterView complete(ClusterView view, ServerVersion release) {
        List<ClusterNode> nodes = new ArrayList<>();
        long epoch = 0;
        for (ClusterNode node : view.nodes()) {
            boolean isReplica = node.primaryId() != null;
            List<String> flags = new ArrayList<>();
            flags.add(isReplica ? ClusterNode.SLAVE : ClusterNode.MASTER);
            if (node.hasFlag(ClusterNode.FAIL)
                    || node.hasFlag(ClusterNode.NOADDR)
                    || node.hasFlag(ClusterNode.HANDSHAKE)
                    || node.portOrTlsPort() == 0) {
                flags.add(ClusterNode.FAIL);
            }
            Stream.of(ClusterNode.SUSPECTED, ClusterNode.NOFAILOVER)
                    .filter(node::hasFlag)
                    .forEach(flags::add);
            nodes.add(ClusterNode.builder(node.id())
                    .host(node.host())
                    .port(port(node))
                    .busPort(busPort(node))
                    .flags(flags)
                    .primaryId(node.primaryId())
                    .aux(shard(node.primaryId() == null ? node.id() : node.primaryId(), release))
                    .configEpoch(node.configEpoch() == 0 && !isReplica ? nodes.size() + 1L : node.configEpoch())
                    .replicationOffset(node.replicationOffset())
                    .slots(node.slots())
                    .build());
            epoch = Math.max(epoch, nodes.getLast().configEpoch());
        }
        return view(nodes, Math.max(epoch, view.currentEpoch().orElse(0)));
    }

    private static int port(ClusterNode node) {
        return node.portOrTlsPort() == 0 ? PORT : node.portOrTlsPort();
    }

    private static int busPort(ClusterNode node) {
        if (node.busPort() > 0) {
            return node.busPort();
        }
        int port = port(node);
        return port <= 55_535 ? port + 10_000 : port;
    }

    private static ClusterView view(List<ClusterNode> nodes, long epoch) {
        return ClusterView.of(TopologyFormat.NODES_CONF, nodes, Map.of("currentEpoch", String.valueOf(epoch)));
    }
}

package io.clusterwire.testkit.internal.node;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Operations on all Java nodes of a cluster. */
public final class JavaCluster {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private JavaCluster() {}

    /**
     * Starts new nodes as one cluster, without the gossip of a meeting. Returns when all serve and are connected, and all replicas follow.
     *
     * @param nodes from {@link JavaNode#bind}, with empty folders: the primaries, then one replica of each, and so on. The caller ends them, also after a failure
     * @param primaries how many of them share the slots evenly
     */
    public static void form(List<JavaNode> nodes, int primaries) throws IOException {
        List<Integer> ports =
                nodes.stream().map(node -> node.host().address().getPort()).toList();
        found(nodes, ports, nodes.stream().map(node -> newId()).toList(), primaries);
        for (JavaNode node : nodes) {
            awaitStart(node);
        }
    }

    /** As {@link #form}, with given ids and without waiting. */
    public static void found(List<JavaNode> nodes, List<Integer> ports, List<NodeId> ids, int primaries)
            throws IOException {
        List<ClusterNode> table = table(nodes, ports, ids, primaries);
        for (int i = 0; i < nodes.size(); i++) {
            List<ClusterNode> view = new ArrayList<>(table);
            view.set(
                    i,
                    table.get(i).toBuilder()
                            .flags(List.of(
                                    ClusterNode.MYSELF, table.get(i).flags().get(0)))
                            .build());
            nodes.get(i).found(ClusterView.of(TopologyFormat.NODES_CONF, view, Map.of("currentEpoch", "" + primaries)));
        }
    }

    /** {@return the slots of a primary, counted from 0, if all have equally many} */
    public static SlotSet share(int primary, int primaries) {
        return SlotSet.ofRange(
                primary * SlotHash.SLOT_COUNT / primaries, (primary + 1) * SlotHash.SLOT_COUNT / primaries - 1);
    }

    /** The table of nodes that a new cluster would have after its members have met. */
    private static List<ClusterNode> table(List<JavaNode> nodes, List<Integer> ports, List<NodeId> ids, int primaries) {
        List<ClusterNode> table = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            NettyNode host = nodes.get(i).host();
            var node = ClusterNode.builder(ids.get(i))
                    .host(NetUtil.toAddressString(host.address().getAddress()))
                    .port(ports.get(i))
                    .busPort(host.busPort())
                    .aux(Map.of("shard-id", ids.get(i % primaries).toString()));
            if (i < primaries) {
                node.flags(List.of(ClusterNode.MASTER)).configEpoch(i + 1).slots(share(i, primaries));
            } else {
                node.flags(List.of(ClusterNode.SLAVE))
                        .primaryId(table.get(i % primaries).id());
            }
            table.add(node.build());
        }
        return table;
    }

    /** {@return a random id} */
    public static NodeId newId() {
        byte[] bytes = new byte[20];
        ThreadLocalRandom.current().nextBytes(bytes);
        return NodeId.parse(HexFormat.of().formatHex(bytes));
    }

    private static boolean hasStarted(JavaNode node) {
        return node.host().isServing()
                && node.replicationOffset() >= 0
                && node.host().view().nodes().stream().allMatch(other -> other.isMyself() || other.pongReceived() > 0);
    }

    private static void awaitStart(JavaNode node) {
        long start = System.nanoTime();
        while (!hasStarted(node)) {
            if (System.nanoTime() - start > LIMIT.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException(
                        "gave up waiting for the start of " + node.host().address() + ":\n"
                                + String.join("\n", node.log().lines()));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }
}

package io.clusterwire.it.support;

import io.clusterwire.examples.node.Ports;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.internal.node.JavaCluster;
import io.clusterwire.testkit.internal.node.JavaNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A cluster of Java nodes in this process, for tests of clients: it starts in a fraction of a second and needs no server.
 *
 * <pre>{@code
 * try (LocalCluster cluster = LocalCluster.start(3, 1)) {
 *     connect(cluster.addresses());
 * }
 * }</pre>
 */
public final class LocalCluster implements AutoCloseable {
    /** The settings of {@link #start(int, int)}. A failed primary is replaced after one to two node timeouts of 5 seconds. */
    public static final NodeOptions DEFAULTS =
            NodeOptions.of(ServerVersion.valkey(9, 1, 0)).nodeTimeout(5000);

    private final List<NodeHost> nodes = new ArrayList<>();

    private LocalCluster() {}

    /**
     * Starts a cluster on free ports of the loopback address.
     *
     * @param primaries number of primaries, which share the slots evenly
     * @param replicas number of replicas of each primary
     * @return the cluster, which serves all slots
     * @throws IOException if a port cannot be opened
     */
    public static LocalCluster start(int primaries, int replicas) throws IOException {
        return start(primaries, replicas, DEFAULTS);
    }

    /**
     * Starts a cluster on free ports of the loopback address.
     *
     * @param primaries number of primaries, which share the slots evenly
     * @param replicas number of replicas of each primary
     * @param options settings of all nodes
     * @return the cluster, which serves all slots
     * @throws IOException if a port cannot be opened
     */
    public static LocalCluster start(int primaries, int replicas, NodeOptions options) throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        int first = Ports.free(host, primaries * (1 + replicas));
        LocalCluster cluster = new LocalCluster();
        try {
            for (int i = 0; i < primaries * (1 + replicas); i++) {
                int port = first + i;
                cluster.nodes.add(new NodeHost(JavaNode.bind(
                        null, builder -> builder.host(host).port(port).options(options))));
            }
            JavaCluster.form(cluster.javaNodes(), primaries);
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private List<JavaNode> javaNodes() {
        return nodes.stream().map(NodeHost::javaNode).toList();
    }

    /** {@return the nodes, primaries of the start first} */
    public List<NodeHost> nodes() {
        return List.copyOf(nodes);
    }

    /** {@return the addresses for clients} */
    public List<InetSocketAddress> addresses() {
        return nodes.stream().map(NodeHost::address).toList();
    }

    /** Waits until the running replicas have what their running primaries have now. Frozen nodes are not running. */
    public void awaitReplication() throws Exception {
        List<JavaNode> running = javaNodes().stream()
                .filter(node -> node.host().isRunning() && !node.isFrozen())
                .toList();
        Map<NodeId, Long> offsets = new HashMap<>();
        running.forEach(node -> offsets.put(node.host().id(), node.replicationOffset()));
        for (JavaNode node : running) {
            PlainClient.await(() -> node.replicationOffset()
                    >= node.host()
                            .call(core -> offsets.getOrDefault(core.state().primary(), -1L)));
        }
    }

    @Override
    public void close() {
        nodes.forEach(NodeHost::kill);
    }
}

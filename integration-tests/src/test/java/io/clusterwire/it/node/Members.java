package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Java nodes among real servers. */
final class Members {
    private static final int NODE_TIMEOUT = 1500;

    private Members() {}

    /** {@return a builder for servers that a Java node can join} */
    static ClusterBuilder servers(int primaries, int replicas) {
        return LiveServers.direct(LiveServers.builder())
                .primaries(primaries)
                .replicas(replicas)
                .nodeTimeout(Duration.ofMillis(NODE_TIMEOUT));
    }

    /** Settings of a node that behaves like the servers of a cluster. */
    static NodeOptions like(TestCluster cluster) {
        return NodeOptions.of(cluster.node(0).version()).nodeTimeout(NODE_TIMEOUT);
    }

    static NodeHost start(NodeOptions options, @Nullable Path folder) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return NodeHost.start(NodeAddresses.reserve(), options, null, folder);
            } catch (IOException e) {
                // A Netty node without a fixed port ignores reservations.
                if (attempt == 3 || !(e.getCause() instanceof BindException)) {
                    throw e;
                }
            }
        }
    }

    /** Starts a node and has a server meet it. */
    static NodeHost met(TestCluster cluster, NodeOptions options) throws IOException {
        NodeHost node = start(options, null);
        cluster.node(0).text("CLUSTER", "MEET", "127.0.0.1", "" + node.address().getPort());
        awaitAgreement(cluster, node);
        return node;
    }

    /** Starts a node and makes it a replica. */
    static NodeHost replica(TestCluster cluster, NodeOptions options, TestNode primary) throws IOException {
        NodeHost node = met(cluster, options);
        String refusal = node.call(core -> core.commands().replicate(primary.id(), System.currentTimeMillis()));
        assertThat(refusal).isNull();
        awaitAgreement(cluster, node);
        return node;
    }

    /** Waits until the node knows the same members, roles, slots and epochs as every living server, and serves. */
    static void awaitAgreement(TestCluster cluster, NodeHost node) {
        try {
            cluster.await("agreement with " + node.address(), () -> {
                Map<NodeId, String> own = essence(node.view());
                for (TestNode server : cluster.nodes()) {
                    if (server.isRunning()) {
                        assertThat(own).as("compared with %s", server).isEqualTo(essence(server.view()));
                    }
                }
                return node.isServing();
            });
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "log of the node: " + node.javaNode().log().lines(), e);
        }
    }

    /** What all members must report alike: who there is, in which role, with which slots and epoch, and who has failed. */
    private static Map<NodeId, String> essence(ClusterView view) {
        Map<NodeId, String> essence = new TreeMap<>();
        for (ClusterNode node : view.nodes()) {
            String slots =
                    node.role() + " of " + node.primaryId() + " epoch " + node.configEpoch() + " " + node.slots();
            essence.put(node.id(), slots + (node.hasFlag(ClusterNode.FAIL) ? " failed" : ""));
        }
        return essence;
    }

    /** Starts an example in a process, with {@code data} and {@code log} in a folder. {@code node} gets no release. */
    static Process launch(Class<?> program, int port, String seedPort, String release, Path folder) throws IOException {
        Path data = folder.resolve("data");
        List<Object> arguments = switch (program.getSimpleName()) {
            case "MapNode" -> List.of(port, seedPort, release, data);
            case "DiskNode" -> List.of(port, release, data, seedPort);
            default -> List.of("node", "--port", port, "--dir", data, "--meet", "127.0.0.1:" + seedPort);
        };
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        arguments.forEach(argument -> command.add(argument.toString()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }
}

package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Await;
import io.clusterwire.examples.EmbeddedCluster;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Java nodes among real servers. */
final class Members {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final int NODE_TIMEOUT = 1500;
    static final Map<String, String> SETTINGS = Map.of("cluster-node-timeout", "" + NODE_TIMEOUT);

    private Members() {}

    /** Settings of a node that behaves like the servers of a cluster. */
    static NodeOptions like(EmbeddedCluster cluster) throws IOException {
        return NodeOptions.of(cluster.node(0).version()).nodeTimeout(NODE_TIMEOUT);
    }

    static NodeHost start(NodeOptions options, @Nullable Path folder) throws IOException {
        return NodeHost.start(NodeHost.freeAddress(), options, null, folder);
    }

    /** Starts a node and has a server meet it. */
    static NodeHost met(EmbeddedCluster cluster, NodeOptions options) throws IOException {
        NodeHost node = start(options, null);
        cluster.node(0)
                .text(
                        "CLUSTER",
                        "MEET",
                        EmbeddedCluster.HOST,
                        "" + node.address().getPort());
        awaitAgreement(cluster, node);
        return node;
    }

    /** Starts a node and makes it a replica. */
    static NodeHost replica(EmbeddedCluster cluster, NodeOptions options, ServerNode primary) throws IOException {
        NodeHost node = met(cluster, options);
        String refusal = node.call(core -> core.commands().replicate(primary.id(), System.currentTimeMillis()));
        assertThat(refusal).isNull();
        awaitAgreement(cluster, node);
        return node;
    }

    /** Waits until the node knows the same members, roles, slots and epochs as every living server, and serves. */
    static void awaitAgreement(EmbeddedCluster cluster, NodeHost node) {
        Map<NodeId, String> differing = new TreeMap<>();
        try {
            Await.until("agreement with " + node.address(), LIMIT, () -> {
                Map<NodeId, String> own = essence(node.view());
                for (ServerNode server : cluster.nodes()) {
                    if (server.isAlive() && !essence(server.view()).equals(own)) {
                        differing.clear();
                        differing.putAll(essence(server.view()));
                        return false;
                    }
                }
                return node.isServing();
            });
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    e.getMessage() + "\nnode: " + essence(node.view()) + "\nserver: " + differing + "\n"
                            + node.node.log().lines(),
                    e);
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
}

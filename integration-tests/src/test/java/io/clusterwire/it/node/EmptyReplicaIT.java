package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server becomes the replica of a store that does not replicate. */
@Tag("long")
class EmptyReplicaIT {
    private static final int SLOT = 3300;

    @Test
    void shouldWarnRefuseTheFailoverAndKeepTheKeys() throws Exception {
        List<String> warnings = new CopyOnWriteArrayList<>();
        java.util.logging.Logger log = java.util.logging.Logger.getLogger("empty-replica");
        log.setFilter(line -> !warnings.add(line.getLevel() + " " + line.getMessage()));
        try (TestCluster cluster = LiveServers.direct(LiveServers.builder())
                        .primaries(2)
                        .replicas(1)
                        .nodeTimeout(Duration.ofSeconds(15))
                        .start();
                NettyNode node = NettyNode.builder(new MapStore())
                        .options(NodeOptions.of(cluster.node(0).version()))
                        .logger(System.getLogger(log.getName()))
                        .start();
                PlainClient client = new PlainClient(node.address())) {
            TestNode owner = cluster.primaryOf(SLOT);
            TestNode replica = cluster.replicas().get(0);
            cluster.nodes().forEach(server -> node.meet("127.0.0.1", server.port()));
            cluster.await(
                    "the node to join",
                    () -> node.isServing()
                            && node.view().node(replica.id()).isPresent()
                            && cluster.nodes().stream()
                                    .allMatch(server ->
                                            server.view().node(node.id()).isPresent()));
            take(client, owner, node);
            cluster.await(
                    "the slot",
                    () -> client.call("SET b kept").equals("+OK")
                            && cluster.nodes().stream()
                                    .allMatch(server -> server.view()
                                            .node(node.id())
                                            .orElseThrow()
                                            .slots()
                                            .contains(SLOT)));

            replica.text("CLUSTER", "REPLICATE", node.id().toString());
            cluster.await(
                    "a warning",
                    () -> warnings.stream()
                            .anyMatch(line -> line.startsWith("WARNING")
                                    && line.contains(replica.id().toString())));
            replica.text("CLUSTER", "FAILOVER");
            cluster.await("the refusal", () -> warnings.stream().anyMatch(line -> line.contains("manual failover to")));
            assertThat(client.call("SET b kept")).isEqualTo("+OK");

            replica.text("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.await("the takeover", () -> client.call("GET b").startsWith("-MOVED"));
            assertThat(node.view().myself().orElseThrow().primaryId()).isNull();
            assertThat(client.call("CLUSTER KEPTKEYS ACCEPT")).isEqualTo("+OK");
            take(client, replica, node);
            cluster.await("the key", () -> client.call("GET b").equals("kept"));
        }
    }

    private static void take(PlainClient client, TestNode owner, NettyNode node) throws IOException {
        owner.text("CLUSTER", "SETSLOT", "" + SLOT, "NODE", node.id().toString());
        client.call("CLUSTER SETSLOT " + SLOT + " IMPORTING " + owner.id());
        assertThat(client.call("CLUSTER SETSLOT " + SLOT + " NODE " + node.id()))
                .isEqualTo("+OK");
    }
}

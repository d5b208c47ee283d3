package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.NodeHost;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server of another cluster starts at the address of a dead member, as when the address of a pod is reused. */
@Tag("long")
class ReusedAddressIT {
    private NodeHost node;

    @AfterEach
    void closeNode() throws Exception {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void shouldNotMergeWithTheClusterOfThatServer() throws Exception {
        NodeId dead;
        int port;
        try (TestCluster own = Members.servers(1, 0).start()) {
            node = Members.met(own, Members.like(own));
            dead = own.node(0).id();
            port = own.node(0).port();
            // After a fresh pong, the server is missing for a node timeout before it is suspected. MEET is then due.
            long lastPong = line(dead).pongReceived();
            PlainClient.await(() -> line(dead).pongReceived() != lastPong);
            own.node(0).kill();
        }
        PlainClient.await(() -> line(dead).hasFlag(ClusterNode.SUSPECTED));

        try (TestCluster foreign = Members.servers(1, 0).firstPort(port).start()) {
            TestNode server = foreign.node(0);
            assertThat(server.text("SET", "key", "value")).isEqualTo("OK");
            PlainClient.await(() -> line(dead).hasFlag(ClusterNode.NOADDR));
            assertThat(server.text("CLUSTER", "INFO")).doesNotContain("meet_received");
            assertThat(server.view().nodes()).hasSize(1);
            assertThat(node.view().node(server.id())).isEmpty();
            assertThat(server.text("GET", "key")).isEqualTo("value");
        }
    }

    private ClusterNode line(NodeId id) {
        return node.view().node(id).orElseThrow();
    }
}

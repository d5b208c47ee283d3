package io.clusterwire.it.compatibility;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** Takes a cluster through the states that change the shape of CLUSTER SLOTS and SHARDS. */
final class TopologyStates {
    interface Visitor {
        void visit(TestCluster cluster, TestNode node, int protocol) throws Exception;
    }

    private TopologyStates() {}

    /** Visits two nodes in each state, with each endpoint type and protocol. */
    static void visit(Visitor visitor) throws Exception {
        try (TestCluster cluster =
                LiveServers.builder().primaries(3).replicas(1).start()) {
            List<TestNode> primaries = cluster.primaries();
            List<TestNode> asked = primaries.subList(0, 2);
            visit(cluster, asked, visitor);

            cluster.moveSlots(SlotSet.parse("100 16000"), asked.get(1));
            cluster.addPrimary();
            for (int i = 0; i < 6; i++) {
                TestNode node = cluster.node(i);
                if (i != 1) {
                    node.text("CONFIG", "SET", "cluster-announce-hostname", "redis-" + i);
                }
                if (i % 2 == 0 && node.version().isValkey(9, 1)) {
                    node.text("CONFIG", "SET", "availability-zone", "zone-" + i);
                }
            }
            TestNode successor = primaries.get(2).replicas().get(0);
            kill(cluster, primaries.get(2), asked);
            for (TestNode node : asked) {
                cluster.await("the failover", () -> line(node, successor).slotCount() > 0);
            }
            visit(cluster, asked, visitor);

            kill(cluster, successor, asked);
            visit(cluster, asked, visitor);
        }
    }

    private static void visit(TestCluster cluster, List<TestNode> asked, Visitor visitor) throws Exception {
        for (TestNode node : asked) {
            for (String type : List.of("hostname", "unknown-endpoint", "ip")) {
                node.text("CONFIG", "SET", "cluster-preferred-endpoint-type", type);
                visitor.visit(cluster, node, 2);
                visitor.visit(cluster, node, 3);
            }
        }
    }

    private static void kill(TestCluster cluster, TestNode victim, List<TestNode> asked) {
        victim.kill();
        for (TestNode node : asked) {
            cluster.await("the failure", () -> line(node, victim).hasFlag(ClusterNode.FAIL));
        }
    }

    private static ClusterNode line(TestNode observer, TestNode node) {
        return observer.view().node(node.id()).orElseThrow();
    }

    static RespValue ask(TestNode node, int protocol, String... command) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(60_000);
            ReplyStream replies = new ReplyStream(socket.getInputStream());
            RespWriter.writeCommand(socket.getOutputStream(), "HELLO", "" + protocol);
            replies.read();
            RespWriter.writeCommand(socket.getOutputStream(), command);
            return replies.read();
        }
    }
}

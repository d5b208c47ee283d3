package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Address;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java node with data in a cluster of three real servers. Each test leaves a cluster that agrees. */
@Tag("long")
class MixedClusterIT {
    private static final int KEYS = 200;

    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = Members.servers(3, 0).start();
    }

    private static Connection connect(NodeHost node) throws IOException {
        return new Connection(new Address("127.0.0.1", node.address().getPort()), Duration.ofSeconds(60));
    }

    /** Writes keys to a slot of a node. */
    private static void write(Connection owner, int slot, String value) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            owner.text("SET", key(slot, i), value);
        }
    }

    private static void assertReadable(Connection owner, int slot, String value) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(owner.text("GET", key(slot, i))).isEqualTo(value);
        }
    }

    private static String key(int slot, int number) {
        return "{" + HashTag.forSlot(slot) + "}" + number;
    }

    private static String replication(Connection node, String field) throws IOException {
        return node.text("INFO", "replication")
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .findFirst()
                .map(line -> line.substring(field.length() + 1).strip())
                .orElse("");
    }

    private static void forget(NodeId id) {
        for (TestNode server : cluster.nodes()) {
            server.text("CLUSTER", "FORGET", id.toString());
        }
    }

    @Test
    void shouldReplaceAServerThatIsKilledAndHandTheSlotsBack() throws IOException {
        TestNode server = cluster.node(0);
        int slot = server.slots().nextSet(0);
        NodeId id;
        try (NodeHost node = Members.replica(cluster, Members.like(cluster), server);
                Connection connection = connect(node)) {
            try (Connection primary = LiveServers.connect(server)) {
                write(primary, slot, "before");
                cluster.await(
                        "replication",
                        () -> replication(connection, "master_repl_offset")
                                .equals(replication(primary, "master_repl_offset")));
            }
            server.kill();
            cluster.await(
                    "the election of the node",
                    () -> node.view().myself().orElseThrow().slots().contains(slot));
            cluster.await("the cluster to serve", () -> node.isServing());
            assertReadable(connection, slot, "before");
            write(connection, slot, "after");

            server.restart();
            cluster.await(
                    "the server to replicate the node",
                    () -> server.info("master_link_status").equals("up"));
            write(connection, slot, "last");
            Members.awaitAgreement(cluster, node);
            cluster.await("the manual failover", () -> {
                if (server.info("role").equals("slave")) {
                    server.text("CLUSTER", "FAILOVER"); // Voters refuse it for two node timeouts after an election.
                }
                return server.info("role").equals("master");
            });
            try (Connection primary = LiveServers.connect(server)) {
                cluster.await(
                        "the server to serve",
                        () -> !primary.call("GET", key(slot, 0)).isError());
                assertReadable(primary, slot, "last");
            }
            cluster.await(
                    "the node to replicate the server",
                    () -> replication(connection, "master_link_status").equals("up"));
            Members.awaitAgreement(cluster, node);
            id = node.id();
        }
        forget(id);
    }

    @Test
    void shouldMoveASlotWithKeysFromAServerAndBackAfterARestart(@TempDir Path folder) throws IOException {
        TestNode server = cluster.node(1);
        int slot = server.slots().nextSet(0);
        NodeHost node = Members.start(Members.like(cluster), folder);
        node.meet(server.host(), server.port(), LiveServers.busPort(server.port()));
        Members.awaitAgreement(cluster, node);
        NodeId id = node.id();
        try (Connection source = LiveServers.connect(server);
                Connection target = connect(node)) {
            write(source, slot, "moved");
            move(slot, source, target);
            assertReadable(target, slot, "moved");
        }
        Members.awaitAgreement(cluster, node);
        node.close();
        try (NodeHost restarted = NodeHost.start(node.address(), Members.like(cluster), null, folder);
                Connection source = connect(restarted);
                Connection target = LiveServers.connect(server)) {
            assertThat(restarted.id()).isEqualTo(id);
            cluster.await("the node to serve", restarted::isServing);
            assertReadable(source, slot, "moved");
            Members.awaitAgreement(cluster, restarted);
            move(slot, source, target);
            assertReadable(target, slot, "moved");
            Members.awaitAgreement(cluster, restarted);
        }
        forget(id);
    }

    /** Moves a slot as redis-cli does. */
    private static void move(int slot, Connection source, Connection target) throws IOException {
        String from = source.text("CLUSTER", "MYID");
        String to = target.text("CLUSTER", "MYID");
        target.text("CLUSTER", "SETSLOT", "" + slot, "IMPORTING", from);
        source.text("CLUSTER", "SETSLOT", "" + slot, "MIGRATING", to);
        for (int i = 0; i < KEYS; i += 2) {
            String port = "" + target.peer().port();
            assertThat(source.text(
                            "MIGRATE", "127.0.0.1", port, "", "0", "5000", "KEYS", key(slot, i), key(slot, i + 1)))
                    .isEqualTo("OK");
        }
        // In this order, because a node that has lost its last slot becomes a replica and refuses the command.
        source.text("CLUSTER", "SETSLOT", "" + slot, "NODE", to);
        target.text("CLUSTER", "SETSLOT", "" + slot, "NODE", to);
    }
}

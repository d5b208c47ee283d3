package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.store.ReplicatedStore;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of a replicating store owns slot 3300 in a cluster of two servers. */
@Tag("long")
class ReplicatedStoreIT {
    private static final int SLOT = 3300;
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(3);

    private final Logger logger = Logger.getLogger("replicated-store");
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<NettyNode> nodes = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private TestCluster cluster;
    private NettyNode first;

    @BeforeEach
    void start() throws Exception {
        logger.setFilter(line -> !log.add(line.getLevel() + " " + line.getMessage()));
        cluster = LiveServers.direct(LiveServers.builder())
                .primaries(2)
                .replicas(1)
                .setting("cluster-allow-replica-migration", "no")
                .nodeTimeout(NODE_TIMEOUT)
                .start();
        first = join();
        TestNode owner = cluster.primaryOf(SLOT);
        owner.text("SET", "{b}moved", "from the server");
        ask(first, "CLUSTER SETSLOT " + SLOT + " IMPORTING " + owner.id());
        owner.text("MIGRATE", "127.0.0.1", "" + first.address().getPort(), "{b}moved", "0", "60000");
        assertThat(ask(first, "CLUSTER SETSLOT " + SLOT + " NODE " + first.id()))
                .isEqualTo("+OK");
        awaitOwner(first);
    }

    @AfterEach
    void stop() {
        isOver.set(true);
        nodes.forEach(NettyNode::kill);
        if (cluster != null) {
            cluster.close();
        }
    }

    private NettyNode join() throws IOException {
        NettyNode node = NettyNode.builder(new ReplicatedStore())
                .options(NodeOptions.of(cluster.node(0).version()).nodeTimeout(NODE_TIMEOUT.toMillis()))
                .logger(System.getLogger(logger.getName()))
                .start();
        cluster.nodes().forEach(server -> node.meet("127.0.0.1", server.port()));
        nodes.forEach(other -> node.meet("127.0.0.1", other.address().getPort()));
        nodes.add(node);
        cluster.await(
                "the node to join",
                () -> node.isServing()
                        && nodes.stream()
                                .allMatch(other -> node.view().node(other.id()).isPresent())
                        && cluster.nodes().stream()
                                .allMatch(
                                        server -> server.view().node(node.id()).isPresent()
                                                && node.view().node(server.id()).isPresent()));
        return node;
    }

    private void awaitOwner(NettyNode node) {
        cluster.await(
                "the new owner",
                () -> node.isServing()
                        && cluster.nodes().stream()
                                .allMatch(server -> server.view()
                                        .node(node.id())
                                        .orElseThrow()
                                        .slots()
                                        .contains(SLOT)));
    }

    private void awaitReplica(NettyNode replica, NettyNode primary) {
        cluster.await(
                "the copy",
                () -> ask(replica, "ROLE").contains("connected")
                        && ask(primary, "ROLE")
                                .contains(", " + replica.address().getPort() + ", ")
                        && cluster.nodes().stream()
                                .allMatch(server ->
                                        server.view().replicasOf(primary.id()).size() == 1));
    }

    private static String ask(NettyNode node, String command) throws IOException {
        return PlainClient.ask(node.address(), command);
    }

    /** Writes the keys {b}0, {b}1 and so on, each until a node confirms it. */
    private void write(AtomicInteger confirmed) {
        while (!isOver.get()) {
            for (NettyNode node : nodes) {
                try (PlainClient client = new PlainClient(node.address())) {
                    Thread.sleep(20);
                    while (!isOver.get()
                            && client.call("SET {b}" + confirmed + " value").equals("+OK")) {
                        confirmed.incrementAndGet();
                        Thread.sleep(1);
                    }
                } catch (IOException | InterruptedException e) {
                    log.add("the writer tries the next node: " + e);
                }
            }
        }
    }

    private void awaitWrites(AtomicInteger confirmed) {
        int before = confirmed.get();
        cluster.await("more writes", () -> confirmed.get() > before + 100);
    }

    private static List<Integer> missing(NettyNode node, int count) throws IOException {
        List<Integer> missing = new ArrayList<>();
        try (PlainClient client = new PlainClient(node.address())) {
            for (int key = 0; key < count; key++) {
                if (!client.call("GET {b}" + key).equals("value")) {
                    missing.add(key);
                }
            }
        }
        return missing;
    }

    @Test
    void shouldSurviveAPlannedFailoverAndACrashUnderWrites() throws Exception {
        NettyNode second = join();
        AtomicInteger confirmed = new AtomicInteger();
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> write(confirmed), task -> new Thread(task).start());
        awaitWrites(confirmed);
        ask(first, "SET {b}deleted value");
        assertThat(ask(second, "CLUSTER REPLICATE " + first.id())).isEqualTo("+OK");
        awaitReplica(second, first);
        assertThat(ask(first, "DEL {b}deleted")).isEqualTo(":1");

        assertThat(ask(second, "CLUSTER FAILOVER")).isEqualTo("+OK");
        awaitOwner(second);
        awaitWrites(confirmed);
        assertThat(missing(second, confirmed.get()))
                .as("lost in a planned failover")
                .isEmpty();

        awaitReplica(first, second);
        int beforeCrash = confirmed.get();
        awaitWrites(confirmed);
        second.kill();
        awaitOwner(first);
        awaitWrites(confirmed);
        isOver.set(true);
        writer.get();

        // Replication is asynchronous: the last writes before the crash may be lost.
        assertThat(missing(first, confirmed.get())).allMatch(key -> key >= beforeCrash);
        assertThat(ask(first, "GET {b}moved") + ", " + ask(first, "GET {b}deleted"))
                .isEqualTo("from the server, nil");
        assertThat(log).noneMatch(line -> line.contains("gets no keys"));
    }

    @Test
    void shouldWarnOfAServerAsItsReplicaAndKeepTheKeys() throws Exception {
        TestNode server = cluster.replicas().get(0);

        server.text("CLUSTER", "REPLICATE", first.id().toString());
        String warning = "WARNING .*node " + server.id() + " .*";
        cluster.await("a warning", () -> log.stream().anyMatch(line -> line.matches(warning)));
        server.text("CLUSTER", "FAILOVER");
        cluster.await("the refusal", () -> log.stream().anyMatch(line -> line.contains("manual failover to")));
        server.text("CLUSTER", "FAILOVER", "TAKEOVER");
        cluster.await("the takeover", () -> ask(first, "GET {b}moved").startsWith("-MOVED"));

        assertThat(first.view().myself().orElseThrow().primaryId()).isNull();
        server.text("CLUSTER", "SETSLOT", "" + SLOT, "NODE", first.id().toString());
        ask(first, "CLUSTER KEPTKEYS ACCEPT");
        ask(first, "CLUSTER SETSLOT " + SLOT + " IMPORTING " + server.id());
        ask(first, "CLUSTER SETSLOT " + SLOT + " NODE " + first.id());
        cluster.await("the key", () -> ask(first, "GET {b}moved").equals("from the server"));
    }
}

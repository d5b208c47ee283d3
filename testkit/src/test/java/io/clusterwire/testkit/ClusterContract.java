package io.clusterwire.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What both back ends promise. No assertion after a fault waits or retries, unless the fault's description says so. */
@Execution(ExecutionMode.CONCURRENT)
abstract class ClusterContract {
    private static final String KEY = "{a}1";
    private static final String OTHER = "{a}2";
    private static final int SLOT = SlotHash.slot(KEY);

    @RegisterExtension
    final ClusterExtension extension = new ClusterExtension(builder());

    abstract ClusterBuilder builder();

    /** Writes the key, and returns its primary when the replicas have it too. */
    private static TestNode write(TestCluster cluster) {
        TestNode primary = cluster.primaryOf(KEY);
        primary.text("SET", KEY, "kept");
        cluster.awaitReplication();
        return primary;
    }

    private static void assertOwner(TestCluster cluster, TestNode owner) {
        assertThat(cluster.primaryOf(KEY)).isSameAs(owner);
        assertThat(Stream.concat(cluster.primaries().stream(), cluster.replicas().stream()))
                .allSatisfy(node -> assertThat(node.call("GET", KEY).text())
                        .isEqualTo(node == owner ? "kept" : "MOVED " + SLOT + " " + owner));
    }

    @Test
    void aKilledPrimaryConfirmsNothingAndReturnsAsAReplica(TestCluster cluster) throws IOException {
        TestNode primary = write(cluster);
        TestNode replica = primary.replicas().get(0);
        try (PlainClient client = new PlainClient(primary.address())) {
            assertThat(client.call("PING")).isEqualTo("+PONG");
            primary.kill();
            assertThat(client.call("SET " + KEY + " late")).isEqualTo(PlainClient.CLOSED);
        }
        assertThatThrownBy(() -> new PlainClient(primary.address())).isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> primary.call("PING")).hasMessageContaining("restart it first");

        cluster.awaitStable();
        assertOwner(cluster, replica);
        replica.text("SET", OTHER, "new");
        primary.restart();
        assertThat(replica.replicas()).containsExactly(primary);
        assertThat(primary.text("DBSIZE")).isEqualTo("2");
    }

    @Test
    void theDiskHasEveryConfirmedWriteWhenAllNodesWereDown() {
        try (TestCluster cluster = builder().primaries(2).replicas(0).start()) {
            TestNode primary = cluster.primaryOf(KEY);
            NodeId id = primary.id();
            String run = primary.info("run_id");
            cluster.node(0).shutDown();
            assertThat(cluster.node(0).isRunning()).isFalse();
            cluster.node(0).start();
            cluster.awaitStable();
            primary.text("SET", KEY, "kept", "EX", "1000");
            cluster.nodes().forEach(TestNode::kill);
            cluster.nodes().forEach(TestNode::restart);

            assertOwner(cluster, primary);
            assertThat(primary.call("TTL", KEY).longValue()).isPositive();
            assertThat(primary.text("CLUSTER", "MYID")).isEqualTo(id.toString());
            assertThat(primary.info("run_id")).isNotEqualTo(run);
        }
    }

    @Test
    void withoutItsDiskANodeIsNewUntilItJoins(TestCluster cluster) {
        TestNode node = write(cluster);
        TestNode replica = node.replicas().get(0);
        NodeId old = node.id();
        node.restartWithoutDisk();
        assertThat(node.id()).isNotEqualTo(old);
        assertThat(node.text("DBSIZE")).isEqualTo("0");
        assertThat(node.slots()).isEqualTo(SlotSet.EMPTY);

        cluster.awaitStable();
        assertOwner(cluster, replica);
        assertThat(cluster.primaries()).doesNotContain(node);
        node.replicate(replica);
        assertThat(node.text("DBSIZE")).isEqualTo("1");
        List<NodeId> ids = cluster.nodes().stream().map(TestNode::id).toList();
        assertThat(cluster.nodes())
                .allSatisfy(any -> assertThat(any.view().nodes())
                        .filteredOn(line -> !line.hasFlag(ClusterNode.HANDSHAKE))
                        .map(ClusterNode::id)
                        .containsExactlyInAnyOrderElementsOf(ids));
    }

    @Test
    void aFrozenNodeKeepsItsConnectionsAndRepliesLater(TestCluster cluster) throws IOException {
        TestNode primary = write(cluster);
        TestNode replica = primary.replicas().get(0);
        try (Socket socket = new Socket(primary.host(), primary.port())) {
            primary.freeze();
            socket.getOutputStream().write("PING\r\n".getBytes(UTF_8));
            assertThatThrownBy(primary::isolate).hasMessageContaining("resume it first");
            cluster.awaitStable();
            assertOwner(cluster, replica);
            assertThat(socket.getInputStream().available()).isZero();

            primary.resume();
            assertThat(socket.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("+PONG");
        }
        assertThat(replica.replicas()).containsExactly(primary);
    }

    @Test
    void anIsolatedPrimaryKeepsItsClientsAndLosesTheirWrites(TestCluster cluster) throws IOException {
        TestNode primary = write(cluster);
        TestNode replica = primary.replicas().get(0);
        try (PlainClient client = new PlainClient(primary.address())) {
            primary.isolate();
            assertThat(client.call("SET " + OTHER + " lost")).matches("\\+OK|-CLUSTERDOWN.*");
            cluster.awaitStable();
            cluster.await("CLUSTERDOWN", () -> client.call("GET " + KEY).startsWith("-CLUSTERDOWN"));
        }
        assertOwner(cluster, replica);
        assertThat(replica.text("GET", OTHER)).isNull();
        assertThat(primary.isPrimary()).isTrue();

        primary.heal();
        assertThat(replica.replicas()).containsExactly(primary);
        assertThat(primary.text("DBSIZE")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIsolatedReplicaGetsNothing(boolean restarts, TestCluster cluster) {
        TestNode replica = cluster.primaryOf(KEY).replicas().get(0);
        replica.isolate();
        if (restarts) {
            replica.restart();
        }
        write(cluster);
        cluster.awaitStable();
        assertThat(replica.text("DBSIZE")).isEqualTo("0");
        replica.heal();
        assertThat(replica.text("DBSIZE")).isEqualTo("1");
    }

    @Test
    void closesClientsAndSubscribersOfOneNode(TestCluster cluster) throws IOException {
        try (PlainClient client = new PlainClient(cluster.node(0).address());
                PlainClient subscriber = new PlainClient(cluster.node(0).address());
                PlainClient elsewhere = new PlainClient(cluster.node(1).address())) {
            client.call("PING");
            subscriber.call("PSUBSCRIBE news.*");
            cluster.node(0).closeClients();
            assertThat(List.of(client.call("PING"), subscriber.call("PING"))).containsOnly(PlainClient.CLOSED);
            assertThat(elsewhere.call("PING")).isEqualTo("+PONG");
            assertThat(cluster.node(0).info("connected_slaves")).isEqualTo("1");
        }
    }

    @Test
    void failoversInQuickSuccessionLoseNoWrite(TestCluster cluster) throws Exception {
        TestNode first = write(cluster);
        List<TestNode> shard = List.of(first, first.replicas().get(0));
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Integer> confirmed =
                CompletableFuture.supplyAsync(() -> increment(shard, isOver), task -> new Thread(task).start());
        try {
            for (int round = 1; round <= 4; round++) {
                assertThat(first.failOver()).isSameAs(shard.get(round % 2));
                assertOwner(cluster, shard.get(round % 2));
            }
        } finally {
            isOver.set(true);
        }
        assertThat(confirmed.get()).isPositive().isEqualTo(Integer.parseInt(first.text("GET", OTHER)));
    }

    private static int increment(List<TestNode> shard, AtomicBoolean isOver) {
        try (PlainClient one = new PlainClient(shard.get(0).address());
                PlainClient other = new PlainClient(shard.get(1).address())) {
            int confirmed = 0;
            for (int i = 0; !isOver.get(); i++) {
                confirmed += (i % 2 == 0 ? one : other).call("INCR " + OTHER).startsWith(":") ? 1 : 0;
            }
            return confirmed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aDeadPrimaryIsReplacedOnDemandWithoutAMajority() {
        try (TestCluster cluster = builder().primaries(1).start()) {
            TestNode primary = write(cluster);
            primary.kill();
            assertThat(cluster.primaryOf(KEY)).isSameAs(primary);
            assertThatThrownBy(() -> cluster.remove(primary)).hasMessageContaining("no replica has taken");
            assertOwner(cluster, primary.failOver());
            cluster.remove(primary);
            assertThat(cluster.node(0).view().nodes()).hasSize(1);
        }
    }

    @Test
    void aHeldMoveGivesAskAndTryAgainAndSurvivesFailovers(TestCluster cluster) throws IOException {
        TestNode source = write(cluster);
        source.text("MSET", OTHER, "2", "{a}3", "3");
        HeldMove move = cluster.holdMove(KEY);
        assertThat(move.source()).isSameAs(source);
        assertThat(source.call("GET", KEY).text()).isEqualTo("ASK " + SLOT + " " + move.target());
        assertThat(source.text("GET", OTHER)).isEqualTo("2");
        assertThat(source.call("MGET", KEY, OTHER).text()).startsWith("TRYAGAIN");
        move.moveKeys(OTHER, "{a}absent");
        try (PlainClient client = new PlainClient(move.target().address())) {
            client.call("ASKING");
            assertThat(client.call("MGET " + KEY + " " + OTHER)).isEqualTo("[kept, 2]");
        }
        assertThatThrownBy(() -> move.moveKeys("b")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.moveSlots(SlotSet.of(SLOT), source)).hasMessageContaining("half moved");
        assertThatThrownBy(() -> cluster.moveSlots(move.target().slots(), source))
                .hasMessageContaining("half moved");
        assertThatThrownBy(() -> cluster.remove(move.target())).hasMessageContaining("half moved");

        source.failOver();
        TestNode target = move.target().failOver();
        assertThatThrownBy(() -> cluster.moveSlots(SlotSet.of(SLOT), cluster.node(1)))
                .hasMessageContaining("half moved");
        move.finish();
        assertOwner(cluster, target);
        assertThat(target.text("DBSIZE")).isEqualTo("3");
    }

    @Test
    void aHeldMoveSurvivesTheCrashOfItsSource(TestCluster cluster) {
        TestNode source = write(cluster);
        TestNode replica = source.replicas().get(0);
        HeldMove move = cluster.holdMove(KEY);
        source.kill();
        cluster.awaitStable();
        assertThat(source.failOver()).as("the successor that was elected first").isSameAs(replica);
        move.finish();
        assertOwner(cluster, move.target());
    }

    @Test
    void aReplicaThatHasMissedTwoFailoversFollowsThePrimary() {
        try (TestCluster cluster = builder().primaries(2).replicas(2).start()) {
            TestNode primary = write(cluster);
            TestNode absent = primary.replicas().get(1);
            absent.freeze();
            assertThatThrownBy(() -> cluster.remove(primary)).hasMessageContaining("unreachable replica");
            primary.failOver().failOver();
            absent.resume();
            assertThat(primary.replicas()).hasSize(2).contains(absent);
        }
    }

    @Test
    void aPrimaryFollowsASuccessorThatItHasNeverSeenAndThatHasMoreSlots(TestCluster cluster) {
        write(cluster);
        HeldMove move = cluster.holdMove(KEY);
        move.target().kill();
        TestNode successor = cluster.addReplica(move.target().failOver()).failOver();
        cluster.moveSlots(SlotSet.of(SLOT + 1), successor);
        assertThatThrownBy(move::finish).hasMessageContaining("bring it back");
        move.target().restart();
        move.finish();
        assertThat(successor.replicas()).contains(move.target());
        assertOwner(cluster, successor);
    }

    @Test
    void growsAndShrinksWithAllKeys(TestCluster cluster) throws IOException {
        try (PlainClient client = new PlainClient(write(cluster).address())) {
            for (int i = 0; i < 300; i++) {
                client.call("SET {a}\u00ff" + i + " x");
            }
        }
        TestNode added = cluster.addPrimary();
        SlotSet slots = SlotSet.ofRange(0, 129).union(SlotSet.of(SLOT));
        cluster.moveSlots(slots, added);
        assertThat(added.slots()).isEqualTo(slots);
        assertOwner(cluster, added);
        TestNode replica = cluster.addReplica(added);
        assertThat(replica.text("DBSIZE")).isEqualTo("301");
        assertThatThrownBy(() -> cluster.moveSlots(slots, replica)).hasMessageContaining("not a reachable primary");

        cluster.remove(added);
        assertOwner(cluster, cluster.node(0));
        assertThat(cluster.node(0).replicas())
                .hasSize(2)
                .allMatch(node -> node.text("DBSIZE").equals("301"));
        assertThat(cluster.nodes())
                .hasSize(7)
                .allMatch(node -> node.view().nodes().size() == 7);
        assertThatThrownBy(added::restart).hasMessageContaining("was removed");
    }

    @Test
    void resetKeepsClientsIfOnlyDataHasChanged(TestCluster cluster) throws IOException {
        try (PlainClient client = new PlainClient(write(cluster).address())) {
            cluster.reset();
            assertThat(client.call("GET " + KEY)).isEqualTo("nil");
            assertThat(cluster.nodes()).allMatch(node -> node.text("DBSIZE").equals("0"));
        }
        cluster.node(0).text("CONFIG", "SET", "masterauth", "changed");
        cluster.reset();
        assertThat(cluster.node(0).call("CONFIG", "GET", "masterauth").toString())
                .doesNotContain("changed");
        cluster.holdMove(KEY);
        cluster.reset();
        assertOwner(cluster, write(cluster));
    }

    @Test
    void resetUndoesAllFaults(TestCluster cluster) {
        List<TestNode> nodes = cluster.nodes();
        List<NodeId> ids = nodes.stream().map(TestNode::id).toList();
        write(cluster).failOver();
        TestNode added = cluster.addPrimary();
        cluster.remove(nodes.get(3));
        nodes.get(4).text("CLUSTER", "RESET", "HARD");
        nodes.get(0).kill();
        nodes.get(1).isolate();
        nodes.get(1).freeze();

        cluster.reset();
        assertThat(added.isRunning()).isFalse();
        assertThat(cluster.primaries()).isEqualTo(nodes.subList(0, 3));
        assertThat(cluster.replicas()).isEqualTo(nodes.subList(3, 6));
        assertThat(cluster.nodes())
                .map(node -> NodeId.parse(node.text("CLUSTER", "MYID")))
                .isEqualTo(ids);
        assertThat(nodes)
                .allMatch(node -> node.isServing() && node.text("DBSIZE").equals("0"));
    }

    @Test
    void faultsWorkWithTlsAndAPassword() throws IOException {
        assumeFalse(Builders.IS_PROXIED, "proxies have no TLS");
        String password = "p \"ä\\\n'+@:#";
        try (TestCluster cluster = builder()
                .tls()
                .password(password)
                .nodeTimeout(Duration.ofSeconds(4))
                .start()) {
            URI uri = URI.create(cluster.uris().get(0));
            assertThat(uri).hasScheme("rediss").hasUserInfo("default:" + password);
            try (Socket socket = cluster.sslContext().getSocketFactory().createSocket(uri.getHost(), uri.getPort())) {
                socket.getOutputStream().write("PING\r\n".getBytes(UTF_8));
                assertThat(socket.getInputStream().readNBytes(7))
                        .asString(UTF_8)
                        .isEqualTo("-NOAUTH");
            }
            write(cluster);
            cluster.holdMove(KEY).finish();
            TestNode primary = cluster.primaryOf(KEY);
            primary.isolate();
            TestNode successor = primary.failOver();
            assertThat(primary.isPrimary()).isTrue();
            primary.heal();
            primary.restart();
            assertOwner(cluster, successor);
            assertThat(SuiteContract.slotsSeenDuringReset(cluster)).containsExactly("cluster_slots_assigned:16384");
        }
    }
}

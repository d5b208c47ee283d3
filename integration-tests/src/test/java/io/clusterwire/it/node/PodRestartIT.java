package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Main;
import io.clusterwire.examples.store.DiskNode;
import io.clusterwire.examples.store.MapNode;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.examples.store.ReplicatedStore;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.clusterwire.testkit.internal.node.JavaNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Our nodes restart among servers as pods do. {@code PodRestartsTest} of the simulation has the wide search. */
@Tag("long")
@Tag("release-only")
class PodRestartIT {
    private static final int SLOT = 3300;

    @TempDir
    Path folder;

    private final List<NettyNode> nodes = new ArrayList<>();
    private TestCluster cluster;
    private Process process;

    @AfterEach
    void stop() throws InterruptedException {
        nodes.forEach(NettyNode::kill);
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private NettyNode start(String store, UnaryOperator<NodeBuilder> change) throws IOException {
        UnaryOperator<NodeBuilder> settings = builder -> change.apply(builder.options(Members.like(cluster)));
        NettyNode node = switch (store) {
            case "JavaNode" -> JavaNode.bind(null, settings).start(null).host();
            case "ReplicatedStore" ->
                settings.apply(NettyNode.builder(new ReplicatedStore())).start();
            default -> settings.apply(NettyNode.builder(new MapStore())).start();
        };
        nodes.add(node);
        return node;
    }

    private void joinAll() {
        nodes.forEach(node -> node.joinCluster("127.0.0.1", cluster.node(0).port()));
        int size = nodes.size() + cluster.nodes().size();
        awaitViews(
                "all members",
                view -> view.nodes().size() == size
                        && view.nodes().stream().noneMatch(line -> line.hasFlag(ClusterNode.HANDSHAKE)));
        cluster.await("the service", () -> nodes.stream().allMatch(NettyNode::isServing));
    }

    private void awaitViews(String what, Predicate<ClusterView> condition) {
        cluster.await(
                what,
                () -> nodes.stream().map(NettyNode::view).allMatch(condition)
                        && cluster.nodes().stream().map(TestNode::view).allMatch(condition));
    }

    private static String ask(NettyNode node, String command) throws IOException {
        return PlainClient.ask(node.address(), command);
    }

    @Test
    void shouldNotFailAPrimaryThatHasMovedWhileTheNodeWasDown() throws Exception {
        cluster = Members.servers(3, 0).start();
        NettyNode former = start("MapStore", builder -> builder.folder(folder));
        joinAll();
        former.close();
        TestNode moved = cluster.node(2);
        int port = moved.port();
        moved.restartAtNewPort();
        start("MapStore", builder -> builder.port(port));

        NettyNode node = start("MapStore", builder -> builder.folder(folder));
        cluster.await(
                "the new address",
                () -> node.isServing()
                        && node.view().node(moved.id()).orElseThrow().port() == moved.port());
        assertThat(ask(node, "CLUSTER INFO")).contains("ping_sent").doesNotContain("fail_sent");
    }

    /** The bus and the store race to notice the empty node. With another bus port, the store always comes first. */
    @ParameterizedTest
    @CsvSource({"ReplicatedStore, true", "ReplicatedStore, false", "JavaNode, false"})
    void shouldElectTheReplicaOfAPrimaryThatReturnsEmpty(String store, boolean hasSameBusPort) throws Exception {
        cluster = Members.servers(2, 0).start();
        NettyNode primary = start(store, builder -> builder);
        NettyNode replica = start(store, builder -> builder);
        joinAll();
        ask(
                primary,
                "CLUSTER SETSLOT " + SLOT + " IMPORTING "
                        + cluster.primaryOf(SLOT).id());
        ask(primary, "CLUSTER SETSLOT " + SLOT + " NODE " + primary.id());
        awaitViews("the owner", view -> view.node(primary.id()).orElseThrow().slotCount() == 1);
        assertThat(ask(primary, "SET b value")).isEqualTo("+OK");
        ask(replica, "CLUSTER REPLICATE " + primary.id());
        awaitViews("the replica", view -> view.replicasOf(primary.id()).size() == 1);
        cluster.await("the copy", () -> ask(replica, "DBSIZE").equals(":1"));

        int port = primary.address().getPort();
        int busPort =
                hasSameBusPort ? primary.busPort() : NodeAddresses.reserve().getPort();
        primary.kill();
        start(store, builder -> builder.port(port).busPort(busPort));

        cluster.await("the election", () -> !ask(replica, "GET b").startsWith("-"));
        assertThat(ask(replica, "GET b")).isEqualTo("value");
    }

    @ParameterizedTest
    @ValueSource(classes = {Main.class, MapNode.class, DiskNode.class})
    void shouldFindItsMovedClusterAndJoinNoOther(Class<?> program) throws Exception {
        cluster = Members.servers(1, 0).start();
        TestNode seed = cluster.node(0);
        int formerPort = seed.port();
        runUntilUnited(program, seed);
        seed.restartAtNewPort();

        NettyNode foreign = start("MapStore", builder -> builder.port(formerPort));
        launch(program, formerPort);
        cluster.await(
                "the refusal",
                () -> foreign.view().nodes().size() > 1
                        || Files.readString(folder.resolve("log")).contains("does not meet node " + foreign.id()));
        assertThat(ask(foreign, "CLUSTER INFO")).contains("ping_received").doesNotContain("meet_received");
        process.destroyForcibly().waitFor();

        runUntilUnited(program, seed);
    }

    private void runUntilUnited(Class<?> program, TestNode seed) throws Exception {
        InetSocketAddress address = launch(program, seed.port());
        cluster.await(
                "both to know the address of the other",
                () -> PlainClient.ask(address, "CLUSTER NODES").contains(seed.id() + " 127.0.0.1:" + seed.port() + "@")
                        && seed.text("CLUSTER", "NODES")
                                .contains(PlainClient.ask(address, "CLUSTER MYID") + " 127.0.0.1:" + address.getPort()
                                        + "@"));
        seed.text("CLUSTER", "SAVECONFIG");
        process.destroyForcibly().waitFor();
    }

    /** Starts a program at a new port, with the folder of its last run. */
    private InetSocketAddress launch(Class<?> program, int seed) throws IOException {
        InetSocketAddress address = NodeAddresses.reserve();
        String release = cluster.node(0).version().toString();
        process = Members.launch(program, address.getPort(), "" + seed, release, folder);
        return address;
    }
}

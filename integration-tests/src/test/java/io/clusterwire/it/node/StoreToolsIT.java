package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.nodes.NodesCommand;
import io.clusterwire.examples.store.ReplicatedStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs collect, check, plan and the repairs against a cluster of {@link ReplicatedStore} nodes. */
@Tag("long")
@Tag("release-only")
class StoreToolsIT {
    private static final int KEYS = 20;

    @TempDir
    Path folder;

    private final List<NettyNode> nodes = new ArrayList<>();
    private String cli;
    private String dump = "";

    @AfterEach
    void stop() {
        nodes.forEach(NettyNode::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-9.1.0", "8.8.0"})
    void attachesReplicasMovesSlotsClosesAnOpenSlotAndPromotesAReplica(String release) throws Exception {
        cli = Programs.cli().toString();
        start(NodeOptions.of(ServerVersion.parse(release)).noFailover(true).pingInterval(500));
        NettyNode first = nodes.get(0);
        NettyNode second = nodes.get(1);
        NettyNode third = nodes.get(2);

        awaitReport("no-replica");
        repair();
        awaitReport("^ok");

        run(nodes("plan --format commands --from " + first.id() + " --to " + second.id() + " --slots 1"));
        awaitReport("^ok");
        assertThat(ask(second, "DBSIZE")).isEqualTo(":" + KEYS);

        ask(third, "CLUSTER SETSLOT 0 IMPORTING " + second.id());
        ask(second, "CLUSTER SETSLOT 0 MIGRATING " + third.id());
        assertThat(ask(second, "MIGRATE 127.0.0.1 " + third.address().getPort() + " " + key(0) + " 0 60000"))
                .isEqualTo("+OK");
        awaitReport("open-slot");
        repair();
        awaitReport("^ok");

        NodeId heir = third.view().replicasOf(third.id()).get(0).id();
        NettyNode replica = node(heir);
        nodes.remove(third);
        third.close();
        for (NettyNode node : nodes) {
            ask(node, "CONFIG SET cluster-node-timeout 4000");
        }
        awaitReport("failed-primary");
        repair();
        PlainClient.await(() -> ask(replica, "GET " + key(0)).equals("value"));
        for (int i = 0; i < KEYS; i++) {
            assertThat(ask(replica, "GET " + key(i))).isEqualTo("value");
        }
        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-9.1.0", "8.8.0"})
    void repairsAMoveWhoseTargetHasCrashedAndAcceptsNoOtherKeys(String release) throws Exception {
        cli = Programs.cli().toString();
        start(NodeOptions.of(ServerVersion.parse(release)).pingInterval(500));
        NettyNode source = nodes.get(0);
        NettyNode target = nodes.get(1);
        NettyNode successor = nodes.get(4);
        for (int i = 0; i < 3; i++) {
            ask(nodes.get(i + 3), "CLUSTER REPLICATE " + nodes.get(i).id());
        }
        ask(target, "SET c stale");
        ask(nodes.get(2), "CLUSTER SETSLOT 7365 IMPORTING " + target.id());
        ask(nodes.get(2), "CLUSTER SETSLOT 7365 NODE " + nodes.get(2).id());
        ask(target, "CLUSTER SETSLOT 0 IMPORTING " + source.id());
        ask(source, "CLUSTER SETSLOT 0 MIGRATING " + target.id());
        ask(source, "MIGRATE 127.0.0.1 " + target.address().getPort() + " " + key(0) + " 0 60000");
        PlainClient.await(() -> ask(successor, "DBSIZE").equals(":2")
                && ask(successor, "GET c").endsWith(":" + nodes.get(2).address().getPort()));
        nodes.remove(target);
        target.kill();
        for (NettyNode node : nodes) {
            ask(node, "CONFIG SET cluster-node-timeout 4000");
        }
        PlainClient.await(successor::isServing);
        PlainClient.await(() -> successor.call(core -> core.state().staleSlots().size()) == 2);

        awaitReport("open-slot");
        repair();

        NettyNode owner = node(source.call(core -> core.state().owner(0)));
        for (int i = 0; i < KEYS; i++) {
            assertThat(ask(owner, "GET " + key(i))).isEqualTo("value");
        }
        assertThat(successor.<String>call(core -> core.state().staleSlots().toString()))
                .isEqualTo("7365");
    }

    /** The checks of {@code EndState}, for stores. They are no nodes of the test kit, and have no replication ids. */
    private void assertWhole() throws Exception {
        for (NettyNode node : nodes) {
            PlainClient.await(() -> ask(node, "CLUSTER INFO").contains("cluster_state:ok"));
        }
        for (NettyNode replica : nodes) {
            NodeId followed = replica.view().myself().orElseThrow().primaryId();
            if (followed != null) {
                PlainClient.await(() -> ask(replica, "INFO replication").contains("master_link_status:up"));
                NettyNode primary = node(followed);
                int slot = primary.view().myself().orElseThrow().firstSlot(0);
                String key = "{" + HashTag.forSlot(slot) + "}" + replica.id();
                assertThat(ask(primary, "SET " + key + " new")).isEqualTo("+OK");
                PlainClient.await(() -> ask(replica, "DBSIZE").equals(ask(primary, "DBSIZE")));
            }
        }
    }

    private NettyNode node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findAny().orElseThrow();
    }

    /** Three primaries, and three nodes without slots. */
    private void start(NodeOptions options) throws Exception {
        List<String> shares = List.of("0 5000", "5001 10000", "10001 16383");
        for (int i = 0; i < 6; i++) {
            NettyNode node =
                    NettyNode.builder(new ReplicatedStore()).options(options).start();
            nodes.add(node);
            ask(node, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            if (i < shares.size()) {
                ask(node, "CLUSTER ADDSLOTSRANGE " + shares.get(i));
            }
            nodes.subList(0, i)
                    .forEach(other -> node.meet("127.0.0.1", other.address().getPort()));
        }
        PlainClient.await(() -> nodes.stream()
                .allMatch(node -> node.isServing()
                        && nodes.stream()
                                .allMatch(other -> node.view().node(other.id()).isPresent())));
        for (int i = 0; i < KEYS; i++) {
            assertThat(ask(nodes.get(0), "SET " + key(i) + " value")).isEqualTo("+OK");
        }
    }

    private static String key(int number) {
        return "{" + HashTag.forSlot(0) + "}" + number;
    }

    private static String ask(NettyNode node, String command) throws IOException {
        return PlainClient.ask(node.address(), command);
    }

    private void awaitReport(String expression) {
        Await.until(expression, Duration.ofMinutes(2), () -> {
            dump = run(nodes("collect 127.0.0.1:" + nodes.get(0).address().getPort()));
            String report = nodes("check");
            if (!Pattern.compile(expression).matcher(report).find()) {
                throw new IllegalStateException(report + dump);
            }
            return true;
        });
    }

    private void repair() throws Exception {
        run(nodes("check --repair"), "--allow=data-loss");
    }

    /** Runs {@code clusterwire nodes} on the last dump. */
    private String nodes(String arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int status = NodesCommand.of(Terminal.plain(new ByteArrayInputStream(dump.getBytes(UTF_8)), out, System.err))
                .execute(Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--cli", cli))
                        .toArray(String[]::new));
        assertThat(status).as("%s%n%s", arguments, dump).isLessThan(2);
        return out.toString(UTF_8);
    }

    /** Runs a script, which must succeed, and returns its standard output. */
    private String run(String script, String... arguments) throws Exception {
        Files.writeString(folder.resolve("script"), script);
        Process shell = new ProcessBuilder(Stream.concat(Stream.of("sh", "script"), Stream.of(arguments))
                        .toList())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile())
                .start();
        try {
            shell.getOutputStream().close();
            boolean hasEnded = shell.waitFor(4, TimeUnit.MINUTES);
            String out = Files.readString(folder.resolve("out"));
            assertThat(hasEnded && shell.exitValue() == 0)
                    .as("%s%s", out, Files.readString(folder.resolve("err")))
                    .isTrue();
            return out;
        } finally {
            shell.destroyForcibly();
        }
    }
}

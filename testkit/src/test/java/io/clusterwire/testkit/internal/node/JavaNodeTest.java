package io.clusterwire.testkit.internal.node;

import static io.clusterwire.testing.PlainClient.CLOSED;
import static io.clusterwire.testing.PlainClient.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.clusterwire.testkit.internal.data.SnapshotWriter;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The tag {b} belongs to slot 3300 of node 0. */
class JavaNodeTest {
    private static final NodeOptions OPTIONS =
            NodeOptions.of(ServerVersion.valkey(9, 1, 0)).nodeTimeout(600_000);

    @TempDir
    Path folder;

    private final List<JavaNode> nodes = new ArrayList<>();
    private final List<PlainClient> clients = new ArrayList<>();

    /** Only node 0 has a folder. Returns a client of it. */
    private PlainClient form(int primaries, int replicas) throws IOException {
        for (int i = 0; i < primaries + replicas; i++) {
            bind(i == 0 ? folder : null);
        }
        JavaCluster.form(nodes, primaries);
        return connect(0);
    }

    private JavaNode bind(Path files) throws IOException {
        nodes.add(JavaNode.bind(files, builder -> builder.options(OPTIONS)));
        return nodes.get(nodes.size() - 1);
    }

    private NettyNode host(int index) {
        return nodes.get(index).host();
    }

    private PlainClient connect(int index) throws IOException {
        clients.add(new PlainClient(host(index).address()));
        return clients.get(clients.size() - 1);
    }

    @AfterEach
    void end() throws IOException {
        nodes.forEach(JavaNode::kill);
        for (PlainClient client : clients) {
            client.close();
        }
    }

    @Test
    void shouldListAllReplicasFromTheStart() throws IOException {
        String slots = form(3, 3).call("CLUSTER SLOTS");
        nodes.forEach(node -> assertThat(slots).contains(node.host().id().toString()));
    }

    @Test
    void shouldLoseNoConfirmedWriteInAnOrderlyStop() throws Exception {
        PlainClient client = form(1, 1);
        CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);
        int confirmed = 0;
        while (!client.call("INCR b").equals(CLOSED)) {
            if (++confirmed == 50) {
                closing = CompletableFuture.runAsync(nodes.get(0)::close);
            }
        }
        closing.join();
        PlainClient replica = connect(1);
        replica.call("READONLY");
        assertThat(replica.call("GET b")).isEqualTo("" + confirmed);
        assertThat(new DumpFile(folder).read().keyspace().get(new byte[] {'b'}).value())
                .asString()
                .isEqualTo("" + confirmed);
    }

    @Test
    void shouldReportAFailedSaveAndStay() throws IOException {
        PlainClient client = form(1, 0);
        List<String> log = new CopyOnWriteArrayList<>();
        nodes.get(0).log().printTo(log::add);
        Files.createDirectories(folder.resolve("dump.rdb/obstacle"));
        assertThat(client.call("SAVE")).startsWith("-ERR dump.rdb");
        assertThat(client.call("SHUTDOWN")).startsWith("-ERR Errors trying to SHUTDOWN");
        assertThat(client.call("SHUTDOWN NOSAVE SAFE")).startsWith("-ERR Errors trying to SHUTDOWN");
        assertThat(client.call("SET b 1")).isEqualTo("+OK");
        assertThatThrownBy(nodes.get(0)::close).hasMessageContaining("dump.rdb");
        assertThat(log).filteredOn(line -> line.contains("dump.rdb")).hasSize(3);
    }

    @Test
    void shouldLeaveNoTemporaryFileAfterAFailedSave() throws IOException {
        PlainClient client = form(1, 0);
        Path obstacle = Files.createDirectories(folder.resolve("dump.rdb/obstacle"));
        assertThat(client.call("SAVE")).startsWith("-ERR dump.rdb");
        assertThat(folder.resolve("dump.rdb.tmp")).doesNotExist();

        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        assertThat(client.call("SAVE")).isEqualTo("+OK");
    }

    @Test
    void shouldEndBeforeItSendsAVoteThatItCannotSave() throws Exception {
        form(1, 1);
        PlainClient replica = connect(1);
        await(() -> !replica.call("CLUSTER NODES").contains("disconnected"));
        // In the node's thread, so that no save is in progress.
        boolean isBlocked =
                host(0).call(core -> folder.resolve("nodes.conf.tmp").toFile().mkdir());
        assertThat(isBlocked).isTrue();

        assertThat(replica.call("CLUSTER FAILOVER FORCE")).isEqualTo("+OK");

        assertThatThrownBy(host(0).ended()::join).hasMessageContaining("cannot write");
        await(() -> host(1).call(core -> core.state().links().isEmpty()));
        assertThat(replica.call("CLUSTER INFO")).doesNotContain("auth-ack_received");
        assertThat(replica.call("CLUSTER NODES")).contains("myself,slave");
    }

    @Test
    void shouldWriteAndReadASnapshotInAnInterruptedThread() throws IOException {
        form(1, 0).call("SET b 1");
        nodes.get(0).close();
        DumpFile file = new DumpFile(folder);
        SnapshotReader saved = file.read();
        Thread.currentThread().interrupt();
        try {
            file.write(() -> new SnapshotWriter(saved.keyspace(), "a".repeat(40), 0));
            assertThat(file.read().keyspace().get(new byte[] {'b'}).value())
                    .asString()
                    .isEqualTo("1");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void shouldWaitForAReaderBeforeItGivesUpASave() throws IOException {
        PlainClient client = form(1, 0);
        assertThat(client.call("SAVE")).isEqualTo("+OK");
        try (InputStream reader = new FileInputStream(folder.resolve("dump.rdb").toFile())) {
            assertThat(reader.read()).isNotNegative();
            long start = System.nanoTime();
            assertThat(client.call("SAVE")).startsWith("-ERR dump.rdb");
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
        }
        assertThat(client.call("SAVE")).isEqualTo("+OK");
    }

    @Test
    void shouldNotStartFromASnapshotThatIsNotWhole() throws IOException {
        form(1, 0).call("SET b 1");
        nodes.get(0).close();
        Path file = folder.resolve("dump.rdb");
        byte[] whole = Files.readAllBytes(file);
        for (int length : new int[] {0, 9, whole.length - 1, whole.length + 1}) {
            Files.write(file, Arrays.copyOf(whole, length));
            try (JavaNode node = bind(folder)) {
                assertThatThrownBy(() -> node.start(null))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("dump.rdb");
            }
            assertThat(file).hasSize(length);
        }
    }

    @Test
    void shouldHandOverAtShutdownUnlessItIsAborted() throws Exception {
        PlainClient client = form(3, 1);
        nodes.get(3).freeze();
        client.write("SET b 1\r\nSHUTDOWN\r\n");
        assertThat(client.read()).isEqualTo("+OK");
        assertThat(connect(0).call("SHUTDOWN ABORT")).isEqualTo("+OK");
        assertThat(client.read()).startsWith("-ERR Errors trying");
        nodes.get(3).resume();

        assertThat(client.call("SHUTDOWN NOSAVE FAILOVER")).isEqualTo(CLOSED);

        PlainClient successor = connect(3);
        await(() -> successor.call("GET b").equals("1"));
    }

    @Test
    void shouldExecuteNothingBetweenFreezeAndKill() throws IOException {
        PlainClient client = form(1, 0);
        client.call("PING");
        nodes.get(0).freeze();
        client.write("SET b 1\r\n");
        nodes.get(0).kill();
        assertThat(client.read()).isEqualTo(CLOSED);
    }

    @Test
    void shouldServeNoCopyWhileCutOffFromThePrimary() throws Exception {
        PlainClient client = form(1, 1);
        host(0).isolate(true);
        client.call("SET b 1");
        await(() -> nodes.get(1).replicationOffset() < 0);
        assertThat(connect(1).call("PSYNC ? -1")).startsWith("-NOMASTERLINK");
        assertThat(client.call("WAIT 1 1")).isEqualTo(":0");
        host(0).isolate(false);
        assertThat(client.call("WAIT 1 0")).isEqualTo(":1");
        assertThat(nodes.get(1).log().lines())
                .filteredOn(line -> line.contains(": has a usable copy"))
                .hasSize(2);
    }

    @Test
    void shouldDropASilentReplica() throws Exception {
        nodes.add(new JavaNode(null, builder -> builder, 300).start(null));
        assertThat(connect(0).call("PSYNC ? -1")).startsWith("+FULLRESYNC");
        PlainClient client = connect(0);
        assertThat(client.call("WAIT 1 1")).isEqualTo(":0");
        await(() -> client.call("INFO replication").contains("connected_slaves:0"));
    }

    @Test
    void shouldPassOpenSlotsToANewReplica() throws Exception {
        form(2, 2).call("CLUSTER SETSLOT 3300 MIGRATING " + host(1).id() + " TIMEOUT 0");
        PlainClient replica = connect(3);
        replica.call("CLUSTER REPLICATE " + host(0).id());
        replica.call("READONLY");
        await(() -> replica.call("GET b").startsWith("-ASK 3300"));
    }

    @Test
    void shouldLimitOnlyTheIdleTimeOfMigrate() throws Exception {
        PlainClient client = form(1, 0);
        List<String> keys = IntStream.range(0, 40).mapToObj(i -> "{b}" + i).toList();
        client.call("MSET " + String.join(" 1 ", keys) + " 1 b 1");
        try (ServerSocket listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String migrate = "MIGRATE 127.0.0.1 " + listener.getLocalPort();
            client.write(PlainClient.request(migrate + "  0 3000 KEYS " + String.join(" ", keys)));
            try (Socket target = listener.accept()) {
                for (int i = 0; i < keys.size(); i++) {
                    Thread.sleep(80);
                    target.getOutputStream().write("+OK\r\n".getBytes(UTF_8));
                }
                assertThat(client.read()).isEqualTo("+OK");
            }
            assertThat(client.call(migrate + " b 0 50")).startsWith("-IOERR");
        }
        assertThat(client.call("KEYS *")).isEqualTo("[b]");
    }

    @Test
    void shouldMoveNothingIntoTheWrongDatabase() throws IOException {
        PlainClient client = form(2, 0);
        client.call("SET b " + "x".repeat(300_000));
        PlainClient target = connect(1);
        target.call("CLUSTER SETSLOT 3300 IMPORTING " + host(0).id());
        String migrate = "MIGRATE 127.0.0.1 " + host(1).address().getPort();
        assertThat(client.call(migrate + " b 1 60000")).contains("DB index");
        assertThat(client.call(migrate + " b 0 60000 AUTH2 default any")).isEqualTo("+OK");
        assertThat(client.call("DBSIZE") + target.call("DBSIZE")).isEqualTo(":0:1");
    }

    @Test
    void shouldNoticeAWatchedKeyThatCameAndWent() throws IOException {
        PlainClient client = form(1, 0);
        for (String command : List.of("WATCH b", "SET b 1", "DEL b", "MULTI")) {
            client.call(command);
        }
        assertThat(client.call("EXEC")).isEqualTo("nil");
    }

    @Test
    void shouldNameRealServersForRealCommandsOnly() throws IOException {
        PlainClient client = form(1, 0);
        for (String command : List.of(
                "HSET b f v",
                "EVAL x 0",
                "EVALSHA " + client.call("SCRIPT LOAD x") + " 0",
                "SCRIPT KILL",
                "SETBIT b 1 1",
                "CLIENT TRACKING on",
                "CLUSTER SLOT-STATS x",
                "ACL LIST",
                "DEBUG RELOAD")) {
            assertThat(client.call(command)).startsWith("-ERR unknown").contains("real servers");
        }
        for (String command : List.of("NOSUCH", "CLIENT NOSUCH", "CLUSTER NOSUCH")) {
            assertThat(client.call(command)).startsWith("-ERR unknown").doesNotContain("real servers");
        }
    }
}

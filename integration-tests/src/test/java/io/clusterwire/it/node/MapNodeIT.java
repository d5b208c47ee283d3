package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.store.MapNode;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Certificates;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The servers' own tool adds a node over a map to a real cluster and gives it slots. */
class MapNodeIT {
    @TempDir
    Path folder;

    private final List<String> options = new ArrayList<>(List.of("-a", "secret", "--no-auth-warning"));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldJoinServeAndReturnAfterARestart(boolean tls) throws Exception {
        Programs.cli();
        ClusterBuilder servers = LiveServers.direct(LiveServers.builder())
                .primaries(1)
                .replicas(0)
                .password("secret")
                .nodeTimeout(Duration.ofSeconds(15));
        NodeBuilder builder =
                NettyNode.builder(new MapStore()).password("secret").folder(folder.resolve("node"));
        if (tls) {
            LiveServers.mutualTls(servers);
        }
        try (TestCluster cluster = servers.start()) {
            TestNode server = cluster.node(0);
            builder.options(NodeOptions.of(server.version()));
            if (tls) {
                useCertificateOfAnotherHost(server, builder);
            }
            int serverPort = server.port();
            String key = HashTag.forSlot(1);
            NodeId id;
            int port;
            try (NettyNode node = builder.start()) {
                id = node.id();
                port = node.address().getPort();
                cli("--cluster add-node 127.0.0.1:" + port + " 127.0.0.1:" + serverPort);
                cluster.await(
                        "the node to join",
                        () -> cli("-p " + serverPort + " CLUSTER NODES").contains(id.toString()) && node.isServing());
                cli("--cluster reshard 127.0.0.1:" + port
                        + " --cluster-from all --cluster-slots 3 --cluster-yes --cluster-to " + id);

                assertThat(cli("-c -p " + serverPort + " SET " + key + " mine")).isEqualTo("OK");
                assertThat(cli("-3 -p " + port + " GET " + key)).isEqualTo("mine");
                assertThat(cli("-p " + port + " GET b")).isEqualTo("MOVED 3300 127.0.0.1:" + serverPort);
                assertThat(cli("--cluster check 127.0.0.1:" + port))
                        .contains("All 16384 slots covered", "1 keys | 3 slots");
            }
            try (NettyNode node = builder.port(port).start()) {
                assertThat(node.id()).isEqualTo(id);
                cluster.await(
                        "the node to serve",
                        () -> cli("-c -p " + serverPort + " GET " + key).equals("mine"));
            }
        }
    }

    /** Exits with 0 if {@link MapNode#main} returns after a signal, which it does only when its node has ended. */
    static final class Terminated {
        public static void main(String[] arguments) throws IOException {
            CompletableFuture<Integer> status = new CompletableFuture<>();
            Runtime runtime = Runtime.getRuntime();
            runtime.addShutdownHook(new Thread(() -> runtime.halt(
                    status.completeOnTimeout(1, 30, TimeUnit.SECONDS).join())));
            MapNode.main(arguments);
            status.complete(0);
        }
    }

    @Test
    void shouldCloseTheNodeAtSigterm() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String port = "" + NodeAddresses.reserve().getPort();
        Path log = folder.resolve("log");
        List<String> command = new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Terminated.class.getName(), port, port, "valkey-9.1.0", folder.toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            PlainClient.await(() -> !process.isAlive() || Files.readString(log).contains(" at port "));
            process.destroy();
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Counts up 300 keys in the slots 0 to 29, following redirections. Each key must have the last value that was confirmed. */
    private static int writeUntil(AtomicBoolean stop, int seedPort, AtomicInteger rounds) {
        Map<Integer, PlainClient> clients = new HashMap<>();
        try {
            while (!stop.get()) {
                int round = rounds.get();
                for (int i = 0; i < 300; i++) {
                    String key = "{" + HashTag.forSlot(i % 30) + "}" + i;
                    assertThat(call(clients, seedPort, "GET " + key))
                            .as(key)
                            .isEqualTo(round == 0 ? "nil" : "" + (round - 1));
                    assertThat(call(clients, seedPort, "SET " + key + " " + round))
                            .isEqualTo("+OK");
                }
                rounds.incrementAndGet();
            }
            for (PlainClient client : clients.values()) {
                client.close();
            }
            return rounds.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String call(Map<Integer, PlainClient> clients, int seedPort, String line) throws IOException {
        int port = seedPort;
        String reply = "";
        do {
            if (!clients.containsKey(port)) {
                clients.put(port, new PlainClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
            }
            if (reply.startsWith("-ASK")) {
                clients.get(port).call("ASKING");
            }
            reply = clients.get(port).call(line);
            port = reply.matches("-(MOVED|ASK) .*") ? Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1)) : 0;
        } while (port != 0);
        return reply;
    }

    @Test
    void shouldTakeSlotsWithKeysAndGiveThemBackUnderWrites() throws Exception {
        Programs.cli();
        options.clear();
        try (TestCluster cluster = LiveServers.direct(LiveServers.builder())
                        .primaries(1)
                        .replicas(0)
                        .nodeTimeout(Duration.ofSeconds(15))
                        .start();
                NettyNode node = NettyNode.builder(new MapStore())
                        .options(NodeOptions.of(cluster.node(0).version()))
                        .start()) {
            TestNode server = cluster.node(0);
            String hash = "{" + HashTag.forSlot(3) + "}hash";
            server.call("HSET", hash, "field", "value");
            node.meet("127.0.0.1", server.port());
            cluster.await(
                    "the node to join", () -> server.view().node(node.id()).isPresent() && node.isServing());
            AtomicBoolean stop = new AtomicBoolean();
            AtomicInteger rounds = new AtomicInteger();
            CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(
                    () -> writeUntil(stop, server.port(), rounds), task -> new Thread(task).start());
            try {
                for (List<NodeId> move : List.of(List.of(server.id(), node.id()), List.of(node.id(), server.id()))) {
                    int before = rounds.get();
                    cluster.await("writes", () -> rounds.get() > before || writer.isDone());
                    cli("--cluster reshard 127.0.0.1:" + server.port()
                            + " --cluster-slots 30 --cluster-yes --cluster-from " + move.get(0) + " --cluster-to "
                            + move.get(1));
                    assertThat(PlainClient.ask(node.address(), "DBSIZE"))
                            .isEqualTo(move.get(1).equals(node.id()) ? ":301" : ":0");
                }
                int before = rounds.get();
                cluster.await("a whole round", () -> rounds.get() > before + 1 || writer.isDone());
            } finally {
                stop.set(true);
            }
            assertThat(writer.get()).isGreaterThan(3);
            assertThat(server.text("HGET", hash, "field")).isEqualTo("value");
            assertThat(node.view().myself().orElseThrow().primaryId())
                    .as("the primary of a store without replication")
                    .isNull();
        }
    }

    /** Nodes check no names on the bus. The kit does not trust this certificate, so only the tool can ask the server afterwards. */
    private void useCertificateOfAnotherHost(TestNode server, NodeBuilder builder) throws Exception {
        Certificates files = Certificates.otherHost(folder);
        List<String> command = new ArrayList<>(List.of("CONFIG", "SET"));
        files.serverSettings().forEach((name, value) -> command.addAll(List.of(name, value)));
        server.text(command.toArray(String[]::new));
        options.addAll(files.cliOptions());
        MapNode.useTls(builder, files.certificate(), files.key(), files.certificate());
    }

    private String cli(String line) throws Exception {
        List<String> command = new ArrayList<>(List.of(Programs.cli().toString()));
        command.addAll(options);
        command.addAll(List.of(line.split(" ", -1)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        // The tool waits without a limit for nodes that do not agree.
        CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(process.toHandle()::destroy);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}

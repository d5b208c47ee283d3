package io.clusterwire.examples.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Await;
import io.clusterwire.examples.EmbeddedCluster;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Certificates;
import io.clusterwire.testing.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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
        Map<String, String> settings = new HashMap<>(Map.of("requirepass", "secret", "cluster-node-timeout", "15000"));
        NodeBuilder builder =
                NettyNode.builder(new MapStore()).password("secret").folder(folder.resolve("node"));
        if (tls) {
            Certificates files = Certificates.create(folder, "dns:other.test");
            settings.putAll(files.serverSettings());
            options.addAll(files.cliOptions());
            MapNode.useTls(builder, files.certificate(), files.key(), files.certificate());
        }
        try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, settings)) {
            ServerNode server = cluster.node(0);
            int serverPort = tls ? server.tlsPort() : server.port();
            String key = HashTag.forSlot(1);
            NodeId id;
            int port;
            try (NettyNode node =
                    builder.options(NodeOptions.of(server.version())).start()) {
                id = node.id();
                port = node.address().getPort();
                cli("--cluster add-node 127.0.0.1:" + port + " 127.0.0.1:" + serverPort);
                await(() -> server.view().node(id).isPresent() && node.isServing());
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
                await(() -> cli("-c -p " + serverPort + " GET " + key).equals("mine"));
            }
        }
    }

    private static void await(Callable<Boolean> condition) {
        Await.until("the node to serve", EmbeddedCluster.AGREE_LIMIT, condition);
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

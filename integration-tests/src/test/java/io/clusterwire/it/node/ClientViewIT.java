package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.node.ClientView;
import io.clusterwire.node.NodeCore;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.reply.ReplyWriter;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A core that starts from the nodes.conf of a server tells plain and TLS clients what this server tells them. */
class ClientViewIT {
    @Test
    @Timeout(180)
    void shouldNameTheEndpointsThatAServerNames() throws Exception {
        String program = Programs.cli().toString();
        try (TestCluster cluster = LiveServers.mutualTls(LiveServers.direct(LiveServers.builder()))
                .replicas(0)
                .start()) {
            int plainPort = LiveServers.addPlainPorts(cluster).get(1);
            TestNode server = cluster.node(1);
            ServerVersion version = server.version();
            announce(cluster.node(0), version);
            cluster.await(
                    "the hostname", () -> server.call("CLUSTER", "NODES").text().contains("first.example"));
            server.text("CLUSTER", "SAVECONFIG");
            ClusterView saved = NodesTextReader.NODES_CONF.parse(
                    Files.readAllBytes(LiveServers.folder(server).resolve("nodes.conf")));
            NodeOptions options = NodeOptions.of(version)
                    .tls(true)
                    .ports(
                            server.port(),
                            plainPort,
                            server.view().myself().orElseThrow().busPort());

            for (PreferredEndpoint type : PreferredEndpoint.values()) {
                server.text(
                        "CONFIG",
                        "SET",
                        "cluster-preferred-endpoint-type",
                        type.name().toLowerCase(Locale.ROOT).replace('_', '-'));
                NodeCore core = NodeCore.restore(options.preferredEndpoint(type), saved, 1, 1000);
                core.advance(4000);
                for (boolean tls : new boolean[] {false, true}) {
                    List<String> cli = new ArrayList<>(List.of(program, "-h", server.host(), "-p"));
                    cli.add(String.valueOf(tls ? server.port() : plainPort));
                    cli.addAll(tls ? LiveServers.cliOptions(cluster) : List.of());
                    compare(core.state().forClient(tls, false), version, type, cli);
                }
            }
        }
    }

    /** Nobody connects to these addresses. */
    private static void announce(TestNode node, ServerVersion version) {
        if (version.isValkey(9, 0)) {
            node.text("CONFIG", "SET", "cluster-announce-client-ipv4", "127.0.0.9");
            node.text("CONFIG", "SET", "cluster-announce-client-port", "7298");
            node.text("CONFIG", "SET", "cluster-announce-client-tls-port", "7299");
        }
        node.text("CONFIG", "SET", "cluster-announce-hostname", "first.example");
    }

    private static void compare(ClientView client, ServerVersion version, PreferredEndpoint type, List<String> cli)
            throws IOException {
        // The keys belong to the first node and to the last, which announces nothing.
        for (String key : List.of("b", "a")) {
            assertThat(ask(cli, "GET", key))
                    .containsExactly(client.redirection(SlotHash.slot(key), false, false, 1, 0));
        }
        assertThat(values(out -> ReplyWriter.writeSlots(client.view(), version, type, out)))
                .isEqualTo(ask(cli, "CLUSTER", "SLOTS"));
        assertThat(values(out -> ReplyWriter.writeShards(client.shardsView(), version, type, out)))
                .containsExactlyInAnyOrderElementsOf(ask(cli, "CLUSTER", "SHARDS"));
        assertThat(addresses(values(out -> ReplyWriter.writeNodes(client.view(), version, out))))
                .isEqualTo(addresses(ask(cli, "CLUSTER", "NODES")));
    }

    private static List<String> addresses(List<String> lines) {
        return lines.stream().map(line -> line.split(" ", -1)[1]).sorted().toList();
    }

    /** The texts and numbers of a reply, as the command line prints them. */
    private static List<String> values(Consumer<RespWriter> reply) {
        ByteBuf bytes = Unpooled.buffer();
        reply.accept(new RespWriter().wrap(bytes));
        return bytes.toString(UTF_8)
                .lines()
                .filter(line -> line.matches("[^*$].*"))
                .map(line -> line.replaceFirst("^:", ""))
                .toList();
    }

    private static List<String> ask(List<String> cli, String... words) throws IOException {
        List<String> command = new ArrayList<>(cli);
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }
}

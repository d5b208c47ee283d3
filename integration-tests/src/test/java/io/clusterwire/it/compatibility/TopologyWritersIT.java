package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.compatibility.LoneServer.Client;
import io.clusterwire.it.compatibility.LoneServer.Ports;
import io.clusterwire.it.support.Live;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.reply.ReplyWriter;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.nodes.text.NodesTextWriter;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Certificates;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Writes CLUSTER NODES, SLOTS and SHARDS from the nodes.conf of a server, and compares them with the replies of that server: for each combination of
 * ports, announced values, preferred endpoint and kind of client.
 */
@Live
@Timeout(300)
class TopologyWritersIT {
    /** A setting with its value; 0 or the empty text turns it off. */
    private record Setting(String name, String value, String since) {
        boolean isIn(ServerVersion version) {
            ServerVersion first = ServerVersion.parse(since);
            return version.compareTo(first) >= 0 && (!since.startsWith("valkey") || version.family() == first.family());
        }
    }

    /** The settings of a group are turned on together. */
    private static final List<List<Setting>> GROUPS = List.of(
            List.of(new Setting("cluster-announce-ip", "127.0.0.8", "7.0")),
            List.of(
                    new Setting("cluster-announce-port", "7001", "7.0"),
                    new Setting("cluster-announce-tls-port", "7002", "7.2"),
                    new Setting("cluster-announce-bus-port", "7003", "7.0")),
            List.of(
                    new Setting("cluster-announce-hostname", "own.example", "7.0"),
                    new Setting("cluster-announce-human-nodename", "北京", "7.2"),
                    new Setting("availability-zone", "zürich", "valkey-9.1")),
            List.of(new Setting("cluster-announce-client-ipv4", "192.0.2.4", "valkey-8.0")),
            List.of(new Setting("cluster-announce-client-ipv6", "2001:db8::6", "valkey-8.0")),
            List.of(new Setting("cluster-announce-client-port", "7004", "valkey-9.0")),
            List.of(new Setting("cluster-announce-client-tls-port", "7005", "valkey-9.0")));

    private static final List<Map.Entry<String, String>> FIELDS = List.of(
            Map.entry("availability-zone", "zone"),
            Map.entry("client-tls-port", "7105"),
            Map.entry("client-tcp-port", "7104"),
            Map.entry("client-ipv6", "2001:db8::16"),
            Map.entry("client-ipv4", "192.0.2.14"));

    @TempDir
    Path folder;

    private final ServerVersion version = LoneServer.version();

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void shouldWriteWhatAServerSaysOfItself(Ports ports) throws Exception {
        List<List<Setting>> groups = GROUPS.stream()
                .map(group -> group.stream().filter(each -> each.isIn(version)).toList())
                .filter(group -> !group.isEmpty())
                .toList();
        try (LoneServer server = start(ports)) {
            server.call("CLUSTER", "ADDSLOTS", "0", "1", "5");
            for (int combination = 0; combination < 1 << groups.size(); combination++) {
                List<String> command = new ArrayList<>(List.of("CONFIG", "SET"));
                for (int i = 0; i < groups.size(); i++) {
                    for (Setting setting : groups.get(i)) {
                        String off = setting.name().endsWith("port") ? "0" : "";
                        command.addAll(List.of(setting.name(), (combination >> i & 1) == 0 ? off : setting.value()));
                    }
                }
                server.call(command.toArray(String[]::new));
                compareAll(server, command.toString());
            }
        }
    }

    /** The server learns its peers from a nodes.conf that we wrote. Their bus port belongs to this test and never answers. */
    @ParameterizedTest
    @EnumSource
    void shouldWriteWhatAServerSaysOfItsPeers(Ports ports) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getAllByName("127.0.0.1")[0])) {
            ByteBuf conf = Unpooled.buffer();
            NodesTextWriter.writeConf(peers(ports.isTlsCluster(), silent.getLocalPort()), version, conf);
            Files.write(folder.resolve("nodes.conf"), ByteBufUtil.getBytes(conf));
            try (LoneServer server = start(ports)) {
                assertThat(server.call("CLUSTER", "INFO").text()).contains("cluster_known_nodes:194");
                compareAll(server, "peers");
            }
        }
    }

    /** Primaries with each combination of fields, hostname and ports; then this node and its replica. */
    private static ClusterView peers(boolean tlsFirst, int busPort) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 0; i < 194; i++) {
            Map<String, String> aux = new LinkedHashMap<>();
            for (int field = 0; field < FIELDS.size(); field++) {
                if (i < 192 && (i >> field & 1) != 0) {
                    aux.put(FIELDS.get(field).getKey(), FIELDS.get(field).getValue());
                }
            }
            int kinds = i >> 6;
            aux.put(tlsFirst ? "tcp-port" : "tls-port", kinds == 1 ? "0" : "7102");
            aux.put("shard-id", id(1000 + Math.min(i, 192)).toString());
            nodes.add(ClusterNode.builder(id(i))
                    .host("127.0.0.1")
                    .port(kinds == 2 ? 0 : 7101)
                    .busPort(busPort)
                    .hostname((i & 32) == 0 ? null : "peer.example")
                    .aux(aux)
                    .flags(i < 192 ? List.of("master") : i == 192 ? List.of("myself", "master") : List.of("slave"))
                    .primaryId(i == 193 ? id(192) : null)
                    .configEpoch(Math.min(i, 192) + 1L)
                    .slots(i == 193 ? SlotSet.EMPTY : SlotSet.ofRange(i, i))
                    .build());
        }
        return ClusterView.of(TopologyFormat.NODES_CONF, nodes, Map.of("currentEpoch", "200"));
    }

    private static NodeId id(int number) {
        return NodeId.parse("%040d".formatted(number + 1));
    }

    private LoneServer start(Ports ports) throws Exception {
        if (ports != Ports.PLAIN) {
            assumeTrue(version.isAtLeast(7, 2, 0), "release 7.2, which saves both ports in nodes.conf");
        }
        return new LoneServer(folder, ports, Certificates.local(folder));
    }

    private void compareAll(LoneServer server, String state) throws IOException {
        ClusterView view = null;
        for (PreferredEndpoint type : PreferredEndpoint.values()) {
            String name = type.name().toLowerCase(Locale.ROOT).replace('_', '-');
            server.call("CONFIG", "SET", "cluster-preferred-endpoint-type", name);
            for (Client client : server.clients()) {
                for (String command : List.of("NODES", "SLOTS", "SHARDS")) {
                    List<String> theirs = parts(client.call("CLUSTER", command));
                    // Older servers apply some settings with a delay, so a difference counts only if the state is
                    // stable.
                    for (boolean stable = false;
                            !stable && (view == null || !theirs.equals(ours(view, client, type, command))); ) {
                        view = saved(server);
                        List<String> again = parts(client.call("CLUSTER", command));
                        stable = again.equals(theirs);
                        theirs = again;
                    }
                    List<String> ours = ours(view, client, type, command);
                    assertThat(ours).hasSameSizeAs(theirs);
                    for (int i = 0; i < ours.size(); i++) {
                        assertThat(ours.get(i))
                                .as("%s for %s with %s, %s", command, client, type, state)
                                .isEqualTo(theirs.get(i));
                    }
                }
            }
        }
    }

    private ClusterView saved(LoneServer server) throws IOException {
        server.call("CLUSTER", "SAVECONFIG");
        ClusterView view = NodesTextReader.NODES_CONF.parse(Files.readAllBytes(folder.resolve("nodes.conf")));
        // The file has no offsets, and nothing has been replicated. A shard lists its nodes in the order in which the
        // server learned of them.
        return view.withNodes(view.nodes().stream()
                .sorted(Comparator.comparing(ClusterNode::id))
                .map(node -> node.toBuilder().replicationOffset(0).build())
                .toList());
    }

    private List<String> ours(ClusterView saved, Client client, PreferredEndpoint type, String command) {
        boolean isDefault =
                !client.ipv6() && client.tls() == (saved.myself().orElseThrow().port() == 0);
        ClusterView view = isDefault ? saved : ReplyWriter.forClient(saved, version, client.tls(), client.ipv6());
        Consumer<RespWriter> reply = switch (command) {
            case "NODES" -> out -> ReplyWriter.writeNodes(view, version, out);
            case "SLOTS" -> out -> ReplyWriter.writeSlots(view, version, type, out);
            default -> out -> ReplyWriter.writeShards(view, version, type, out);
        };
        ByteBuf bytes = Unpooled.buffer();
        reply.accept(new RespWriter().wrap(bytes).protocol(client.protocol()));
        return parts(ReplyDecoder.VALUE.decode(bytes.nioBuffer()));
    }

    /** The lines or elements, sorted, because servers list them in the order of a hash table. Ping times and link states change at any time. */
    private static List<String> parts(RespValue reply) {
        if (reply instanceof RespAggregate elements) {
            return elements.children().stream()
                    .map(RespValue::toString)
                    .sorted()
                    .toList();
        }
        return reply.text()
                .lines()
                .map(line -> reply.type() + " " + line.replaceFirst(" \\d+ \\d+ (\\d+) (dis)?connected", " $1"))
                .sorted()
                .toList();
    }
}

package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.Family;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.node.internal.state.Announcements;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.nodes.text.NodesTextWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes announce about themselves, and published messages. */
class AnnouncementsTest {
    @Test
    void shouldSpreadAndSaveWhatANodeAnnounces() {
        TestCluster cluster = TestCluster.of(2, 0, TestCluster::fast);
        Host host = cluster.host(0);
        Host peer = cluster.host(1);
        host.reconfigure(options -> options.announce(ExtensionType.HOSTNAME, "a.example.com")
                .announce(ExtensionType.HUMAN_NODENAME, "first")
                .announce(ExtensionType.CLIENT_IPV4, "192.0.2.1")
                .announce(ExtensionType.CLIENT_IPV6, "2001:db8::1")
                .announce(ExtensionType.CLIENT_PORT, "7100")
                .announce(ExtensionType.CLIENT_TLS_PORT, "7200")
                .announce(ExtensionType.AVAILABILITY_ZONE, "z"));
        cluster.await(
                "the peer has all texts", 5000, () -> peer.member(host).texts().equals(host.options.settings.texts));
        NodeCore restored = NodeCore.restore(peer.options, peer.core.state().view(), 1, cluster.now);
        assertThat(restored.parts.table.find(host.id()).texts()).isEqualTo(host.options.settings.texts);

        host.reconfigure(options -> options.announce(ExtensionType.HOSTNAME, "b.example.com")
                .announce(ExtensionType.CLIENT_PORT, "7101")
                .announce(ExtensionType.AVAILABILITY_ZONE, ""));
        cluster.await(
                "the peer has the changes",
                5000,
                () -> peer.member(host).texts().equals(host.options.settings.texts));
        assertThat(peer.member(host).texts().get(ExtensionType.AVAILABILITY_ZONE))
                .isNull();
        assertThat(peer.member(host).texts().get(ExtensionType.HUMAN_NODENAME)).isEqualTo("first");
    }

    @Test
    void shouldKeepNamesBeyondAsciiAndThePriorityInTheFile() {
        ServerVersion version = ServerVersion.valkey(9, 2, 0);
        TestCluster cluster = TestCluster.of(version, 2, 0, TestCluster::fast);
        Host host = cluster.host(0);
        Host peer = cluster.host(1);
        host.reconfigure(options -> options.announce(ExtensionType.HUMAN_NODENAME, "北京-😀")
                .announce(ExtensionType.AVAILABILITY_ZONE, "zürich")
                .replicaPriority(4_294_967_295L));
        Announcements announced = host.options.settings.texts;
        cluster.await(
                "the peer has all texts", 5000, () -> peer.member(host).texts().equals(announced));

        ByteBuf file = Unpooled.buffer();
        NodesTextWriter.writeConf(peer.core.state().view(), version, file);
        assertThat(file.toString(UTF_8))
                .contains(",replica-priority=4294967295,availability-zone=zürich,nodename=北京-😀,");
        NodeCore restored =
                NodeCore.restore(peer.options, NodesTextReader.NODES_CONF.parse(file.toString(UTF_8)), 1, cluster.now);
        assertThat(restored.parts.table.find(host.id()).texts()).isEqualTo(announced);

        host.reconfigure(options -> options.replicaPriority(0));
        cluster.await(
                "the priority is gone",
                5000,
                () -> peer.member(host).texts().get(ExtensionType.REPLICA_PRIORITY) == null);
    }

    static IntStream announcedTypes() {
        return IntStream.range(0, 1 << 16)
                .filter(type -> ExtensionType.nameOf(type, Family.VALKEY) != null)
                .filter(type -> type != ExtensionType.FORGOTTEN_NODE && type != ExtensionType.SHARD_ID);
    }

    /** Fails if a row of {@code ExtensionType} lacks its row in {@code ViewBuilder} or {@code AuxFields}. */
    @ParameterizedTest
    @MethodSource("announcedTypes")
    void shouldSpreadAndSaveEachKnownType(int type) {
        ServerVersion future = ServerVersion.valkey(99, 0, 0);
        TestCluster cluster = TestCluster.of(future, 2, 0, TestCluster::fast);
        Host host = cluster.host(0);
        Host peer = cluster.host(1);
        host.reconfigure(options -> options.announce(type, "7"));
        cluster.await(
                "the peer has the value",
                5000,
                () -> "7".equals(peer.member(host).texts().get(type)));

        ByteBuf file = Unpooled.buffer();
        NodesTextWriter.writeConf(peer.core.state().view(), future, file);
        NodeCore restored =
                NodeCore.restore(peer.options, NodesTextReader.NODES_CONF.parse(file.toString(UTF_8)), 1, cluster.now);
        assertThat(restored.parts.table.find(host.id()).texts().get(type)).isEqualTo("7");
    }

    @Test
    void shouldRefuseWhatAFileCannotHold() {
        NodeOptions options = NodeOptions.of(ServerVersion.valkey(9, 2, 0));
        for (String name : new String[] {"a b", "a,b", "\u0085", "\ud83d"}) {
            assertThatIllegalArgumentException().isThrownBy(() -> options.announce(ExtensionType.HUMAN_NODENAME, name));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> options.announce(ExtensionType.HOSTNAME, "ü"));
        assertThatIllegalArgumentException().isThrownBy(() -> options.announce(ExtensionType.HUMAN_NODENAME, "a:1"));
        assertThatIllegalArgumentException().isThrownBy(() -> options.announce(ExtensionType.AVAILABILITY_ZONE, "a%"));
        assertThatIllegalArgumentException().isThrownBy(() -> options.replicaPriority(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> options.replicaPriority(1L << 32));
    }

    /** Host 2 is a replica of host 0. Valkey publishes with a short header. */
    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0.0", "valkey-9.1.0"})
    void shouldPublishToAllNodesOrToTheShard(String version) {
        TestCluster cluster = TestCluster.of(ServerVersion.parse(version), 2, 1, TestCluster::fast);
        Host host = cluster.host(0);
        host.act(() -> {
            host.core.publish(BusMessageType.PUBLISH, "news".getBytes(UTF_8), "for all".getBytes(UTF_8));
            host.core.publish(BusMessageType.PUBLISHSHARD, "news".getBytes(UTF_8), "for the shard".getBytes(UTF_8));
        });
        cluster.run(10);
        assertThat(host.messages).isEmpty();
        assertThat(cluster.host(1).messages).containsExactly("news for all");
        assertThat(cluster.host(2).messages).containsExactly("news for all", "news for the shard");
    }
}

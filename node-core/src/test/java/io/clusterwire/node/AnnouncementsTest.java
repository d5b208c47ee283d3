package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.nodes.ServerVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

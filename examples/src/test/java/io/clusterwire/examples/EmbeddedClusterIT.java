package io.clusterwire.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What this layer promises beyond the test kit. */
@Tag("long")
class EmbeddedClusterIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void formsAClusterOfPrimariesAndReplicas() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3, 1)) {
            assertThat(cluster.nodes()).hasSize(6).allSatisfy(node -> {
                assertThat(node.port()).isLessThan(55_536);
                assertThat(node.busPort()).isEqualTo(node.port() + 10_000);
                assertThat(node.clusterInfo("cluster_slots_ok")).isEqualTo("16384");
                assertThat(node.clusterInfo("cluster_known_nodes")).isEqualTo("6");
                assertThat(setting(node, "repl-ping-replica-period")).isEqualTo("10");
                assertThat(setting(node, "cluster-allow-replica-migration")).isEqualTo("yes");
                assertThat(setting(node, "appendonly")).isEqualTo("no");
                assertThat(node.info("process_id")).isEqualTo(String.valueOf(node.pid()));
            });
            assertThat(cluster.node(1).info("role")).isEqualTo("master");
            assertThat(cluster.node(4).info("role")).isEqualTo("slave");
            assertThat(cluster.node(4).info("master_port"))
                    .isEqualTo(String.valueOf(cluster.node(1).port()));
        }
    }

    @Test
    void aServerCanBeStoppedAndContinuedKilledAndStartedAgain() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3, 0, Map.of("cluster-node-timeout", "1000"))) {
            ServerNode node = cluster.node(1);
            node.stop();
            assertThat(node.isAlive()).isTrue();
            Await.until(
                    "the failure",
                    LIMIT,
                    () -> cluster.node(0).view().node(node.id()).orElseThrow().hasFlag("fail"));
            node.goOn();
            cluster.awaitAgreement();

            long pid = node.pid();
            node.kill();
            assertThat(node.isAlive()).isFalse();
            assertThatThrownBy(() -> node.text("PING")).isInstanceOf(IOException.class);
            assertThatThrownBy(node::goOn).isInstanceOf(IllegalStateException.class);
            node.start();
            assertThat(setting(node, "cluster-node-timeout")).isEqualTo("1000");
            assertThat(setting(node, "repl-ping-replica-period")).isEqualTo("10");
            assertThat(node.pid()).isNotEqualTo(pid);
            cluster.awaitAgreement();

            node.shutDown();
            assertThat(Files.readString(node.log())).contains("is now ready to exit");
        }
    }

    @Test
    void closingEndsTheServersAndRemovesTheirFiles() throws IOException {
        EmbeddedCluster cluster = EmbeddedCluster.unformed(2, Map.of());
        List<Long> pids = cluster.nodes().stream().map(ServerNode::pid).toList();
        Path folder = cluster.node(0).log().getParent().getParent();
        cluster.node(0).stop();
        cluster.close();
        cluster.close();
        assertThat(pids).noneMatch(EmbeddedClusterIT::lives);
        assertThat(folder).doesNotExist();
    }

    @Test
    void logsAreCopied(@TempDir Path target) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.unformed(1, Map.of())) {
            cluster.copyLogs(target.resolve("logs"));
            int port = cluster.node(0).port();
            assertThat(target.resolve("logs/" + port + "-server.log"))
                    .content()
                    .contains("Running mode=cluster, port=" + port);
            assertThat(target.resolve("logs/" + port + "-nodes.conf"))
                    .content()
                    .contains(cluster.node(0).id().toString());
        }
    }

    @Test
    void aSettingThatTheServerRefusesIsToldWithItsLog() {
        assertThatThrownBy(() -> EmbeddedCluster.start(1, 0, Map.of("no-such-setting", "1")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no-such-setting");
    }

    @Test
    void javaNodesGetTheirTimeoutFromAScriptThatIsRemoved() throws IOException {
        String servers = System.setProperty(Programs.SERVERS, "java");
        Path script;
        try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, Map.of("cluster-node-timeout", "3000"))) {
            assertThat(setting(cluster.node(0), "cluster-node-timeout")).isEqualTo("3000");
            script = cluster.node(0).log().getParent().resolveSibling("java-node");
            assertThat(script).isExecutable();
        } finally {
            System.setProperty(Programs.SERVERS, servers);
        }
        assertThat(script).doesNotExist();
    }

    private static String setting(ServerNode node, String name) throws IOException {
        return ((RespAggregate) node.ask(Command.of("CONFIG", "GET", name)::writeTo))
                .child(1)
                .text();
    }

    private static boolean lives(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }
}

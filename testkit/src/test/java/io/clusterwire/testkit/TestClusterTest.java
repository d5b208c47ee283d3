package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestClusterTest {
    @Test
    void aWaitThatEndsShowsItsCauseTheFindingsAndTheLogs() {
        try (TestCluster cluster = TestCluster.builder()
                .unformed(3)
                .waitLimit(Duration.ofSeconds(5))
                .start()) {
            cluster.node(0).text("CLUSTER", "ADDSLOTSRANGE", "0", "99");
            cluster.node(1).kill();
            cluster.node(2).freeze();
            assertThatThrownBy(() ->
                            cluster.await("the key", () -> cluster.node(0).text("GET", "key") != null))
                    .hasMessageStartingWith("waited 5000 ms for the key: ")
                    .hasMessageContainingAll(
                            "uncovered-slots",
                            "primary of 0-99",
                            cluster.node(1).id() + ": down",
                            cluster.node(2).id() + ": frozen",
                            "node " + cluster.node(1) + ": is a primary")
                    .cause()
                    .hasMessageContaining("CLUSTERDOWN");
        }
    }

    @Test
    void anInterruptEndsAWaitAndNotTheCleanup() {
        TestCluster cluster = TestCluster.builder().unformed(1).tls().start();
        Path folder = cluster.certificate().getParent();
        try (cluster) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(cluster::awaitStable).hasMessageStartingWith("interrupted");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        cluster.close();
        assertThat(folder).doesNotExist();
        assertThat(cluster.node(0).isRunning()).isFalse();
        assertThatThrownBy(cluster.node(0)::restart).hasMessage("the cluster is closed");
    }

    @Test
    void resetKeepsTheIdsOfNodesThatStartAlone() {
        try (TestCluster cluster = TestCluster.builder().unformed(1).start()) {
            TestNode node = cluster.node(0);
            String id = node.text("CLUSTER", "MYID");
            node.kill();
            cluster.reset();
            assertThat(node.text("CLUSTER", "MYID")).isEqualTo(id);
        }
    }

    @Test
    void closingEndsAWait() {
        TestCluster cluster = TestCluster.builder().unformed(1).start();
        assertThatThrownBy(() -> cluster.await("nothing", () -> {
                    cluster.close();
                    return false;
                }))
                .hasMessage("the cluster is closed");
    }

    @Test
    void thePortOfADeadNodeStaysReserved() throws IOException {
        InetSocketAddress address;
        try (TestCluster cluster = TestCluster.builder().unformed(1).start()) {
            address = cluster.node(0).address();
            cluster.node(0).kill();
            assertThatThrownBy(() -> new DatagramSocket(address)).isInstanceOf(BindException.class);
        }
        new DatagramSocket(address).close();
    }

    @Test
    void aFixedPortIsUsedOrReported() {
        int port;
        try (TestCluster other = TestCluster.builder().unformed(1).start()) {
            port = other.node(0).port();
            assertThatThrownBy(TestCluster.builder().firstPort(port)::start)
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageStartingWith("port " + port + " or its bus port");
        }
        try (TestCluster cluster =
                TestCluster.builder().unformed(1).firstPort(port).start()) {
            assertThat(cluster.addresses()).containsExactly("127.0.0.1:" + port);
        }
        assertThatThrownBy(() -> TestCluster.builder().firstPort(55_536)).hasMessageContaining("1024..55535");
    }

    @Test
    void aSeedThatFailsEndsTheStartAndTheNodes() {
        TestCluster[] started = {null};
        ClusterBuilder builder = TestCluster.builder().unformed(1).seed(cluster -> {
            started[0] = cluster;
            throw new AssertionError("on purpose");
        });
        assertThatThrownBy(builder::start).hasMessage("on purpose");
        assertThat(started[0].node(0).isRunning()).isFalse();
    }

    @Test
    void wrongSettingsAreRefusedBeforeAnythingStarts(@TempDir Path folder) {
        assertThatThrownBy(() -> TestCluster.builder().primaries(0)).hasMessage("primaries: 0 (expected: 1..100)");
        assertThatThrownBy(() -> TestCluster.builder().primaries(51).start()).hasMessageStartingWith("nodes: 102");
        assertThatThrownBy(() -> TestCluster.builder().nodeTimeout(Duration.ZERO))
                .hasMessageStartingWith("node timeout");
        assertThatThrownBy(() -> TestCluster.builder().setting("hz", "1\nbind *"))
                .hasMessageContaining("one line");
        assertThatThrownBy(() -> TestCluster.builder().setting("RequirePass", "x"))
                .hasMessageContaining("password()");
        assertThatThrownBy(() -> TestCluster.builder().setting("hz", "1").start())
                .hasMessageContaining("servers()");
        assertThatThrownBy(() -> TestCluster.builder().servers(folder).start()).hasMessageStartingWith("no program at");
    }
}

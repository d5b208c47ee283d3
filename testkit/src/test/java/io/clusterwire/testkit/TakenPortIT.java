package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another program can take a port after the kit has found it free, and before the server binds it. */
class TakenPortIT {
    @TempDir
    Path folder;

    private ServerSocket taken;

    @BeforeEach
    void takeAPort() throws IOException {
        taken = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    @AfterEach
    void freeThePort() throws IOException {
        taken.close();
    }

    @Test
    void theClusterStartsAgain() throws IOException {
        try (TestCluster cluster =
                serverThatFails(2, "--cluster-port " + taken.getLocalPort()).start()) {
            assertThat(cluster.node(0).info("cluster_enabled")).isEqualTo("1");
        }
        assertThat(starts()).isEqualTo(3);
    }

    @Test
    void theThirdFailureIsReported() throws IOException {
        ClusterBuilder builder = serverThatFails(3, "--cluster-port " + taken.getLocalPort());

        assertThatThrownBy(() -> builder.start().close()).hasMessageContaining("bind: Address");
        assertThat(starts()).isEqualTo(3);
    }

    @Test
    void anotherFailureIsReportedAtOnce() throws IOException {
        ClusterBuilder builder = serverThatFails(1, "--no-such-setting 1");

        assertThatThrownBy(() -> builder.start().close()).hasMessageContaining("no-such-setting");
        assertThat(starts()).isOne();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"cluster-announce-port, 1", "port, 2", "cluster-port, 2", "cluster-announce-port, 2"})
    void eachPortOfAProxiedServerIsReplaced(String setting, int start) throws Exception {
        try (TestCluster cluster = withTakenPort(setting, start, builder -> {
            TestCluster started = builder.start();
            if (start == 2) {
                started.addPrimary();
            }
            return started;
        })) {
            assertThat(cluster.nodes()).hasSize(start);
            assertThat(PlainClient.ask(cluster.node(start - 1).address(), "PING"))
                    .isEqualTo("+PONG");
        }
        assertThat(starts()).isEqualTo(start + 1);
    }

    @Test
    @Tag("long")
    void aRestartAtANewPortTakesAnotherOne() throws Exception {
        try (TestCluster cluster = withTakenPort("cluster-announce-port", 2, builder -> {
            TestCluster started = builder.start();
            started.node(0).restartAtNewPort();
            return started;
        })) {
            assertThat(PlainClient.ask(cluster.node(0).address(), "PING")).isEqualTo("+PONG");
        }
        assertThat(starts()).isEqualTo(3);
    }

    /** Runs an action. The server waits before one of its starts, until this test has taken the port of a setting. */
    private TestCluster withTakenPort(String setting, int start, Function<ClusterBuilder, TestCluster> action)
            throws Exception {
        Path script = Files.writeString(
                folder.resolve("server"), """
            #!/bin/sh
            server='%s' folder='%s'
            [ -f "$1" ] || exec "$server" "$@"
            echo "$1" >> "$folder/starts"
            while [ $(wc -l < "$folder/starts") -eq %d ] && [ ! -f "$folder/taken" ]; do sleep 0.02; done
            exec "$server" "$@"
            """.formatted(Programs.server().toAbsolutePath(), folder, start));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Files.createFile(folder.resolve("starts"));
        ClusterBuilder builder =
                TestCluster.builder().servers(script).proxied().primaries(1).replicas(0);
        FutureTask<TestCluster> result = new FutureTask<>(() -> action.apply(builder));
        new Thread(result).start();

        PlainClient.await(() -> starts() == start);
        Path config = Path.of(Files.readAllLines(folder.resolve("starts")).get(start - 1));
        String line = Files.readAllLines(config).stream()
                .filter(each -> each.startsWith(setting + " "))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        taken.close();
        taken = new ServerSocket(Integer.parseInt(line.substring(setting.length() + 1)), 1, taken.getInetAddress());
        Files.createFile(folder.resolve("taken"));
        return result.get();
    }

    /** Returns a builder for one server, which gets the options at its first {@code times} starts. */
    private ClusterBuilder serverThatFails(int times, String options) throws IOException {
        Path script = Files.writeString(folder.resolve("server"), """
            #!/bin/sh
            server='%s' starts='%s'
            [ -f "$1" ] || exec "$server" "$@"
            echo >> "$starts"
            [ $(wc -l < "$starts") -gt %d ] || exec "$server" "$@" %s
            exec "$server" "$@"
            """.formatted(
                        Programs.server().toAbsolutePath(), folder.resolve("starts"), times, options));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return TestCluster.builder().servers(script).unformed(1);
    }

    private int starts() throws IOException {
        return Files.readAllLines(folder.resolve("starts")).size();
    }
}

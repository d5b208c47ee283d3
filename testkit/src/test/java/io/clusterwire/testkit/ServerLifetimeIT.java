package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerLifetimeIT {
    private static ClusterBuilder servers() {
        return TestCluster.builder().servers(Programs.server()).unformed(2);
    }

    @Test
    void aRefusedSettingIsReportedWithTheLog() {
        ClusterBuilder builder = servers().setting("no-such-setting", "1");
        assertThatThrownBy(builder::start)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("no-such-setting");
    }

    @Test
    void anotherServerAtThePortIsNotTakenForTheNode() {
        try (TestCluster cluster = servers().start()) {
            cluster.node(0).kill();
            cluster.node(1).text("CONFIG", "SET", "port", "" + cluster.node(0).port());
            assertThatThrownBy(cluster.node(0)::restart).hasMessageContaining("TCP listening socket");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "exit", "SIGTERM", "SIGKILL"})
    void noProcessOrFileRemains(String end, @TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("it's $a folder"));
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-D" + Programs.SERVERS + "=" + Programs.server(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ServerLifetimeIT.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = jvm.inputReader();
                Writer input = jvm.outputWriter()) {
            assertThat(output.readLine()).isEqualTo("started");
            List<ProcessHandle> processes = jvm.children().toList();
            assertThat(processes).as("two servers and the watchdog").hasSize(3);
            assertThat(temporary).isNotEmptyDirectory();
            switch (end) {
                case "SIGTERM" -> jvm.toHandle().destroy();
                case "SIGKILL" -> jvm.toHandle().destroyForcibly();
                default -> input.append(end.charAt(0)).flush();
            }
            // A process that has ended has no command, even before its parent has collected it.
            PlainClient.await(() -> processes.stream()
                    .allMatch(process -> process.info().command().isEmpty()));
            assertThat(temporary).isEmptyDirectory();
        } finally {
            jvm.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws IOException {
        TestCluster cluster = servers().start();
        cluster.node(0).freeze();
        cluster.node(1).restart();
        System.out.println("started");
        while (System.in.read() == 'c') {
            cluster.close();
        }
    }
}

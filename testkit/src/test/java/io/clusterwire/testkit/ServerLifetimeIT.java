package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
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
    void anIncludedFileDoesNotChoosePortsFilesOrDaemonMode(@TempDir Path folder) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path file = Files.writeString(folder.resolve("production.conf"), """
                daemonize yes
                pidfile '%1$s/server.pid'
                logfile '%1$s/server.log'
                dir '%2$s'
                port 0
                cluster-enabled no
                cluster-config-file other.conf
                maxmemory-policy allkeys-lru
                """.formatted(folder, data));
        ClusterBuilder builder = servers().unformed(1).setting("include", "'" + file + "'");
        try (TestCluster cluster = builder.start()) {
            assertThat(cluster.node(0).info("maxmemory_policy")).isEqualTo("allkeys-lru");
            assertThat(data).isEmptyDirectory();
            assertThat(folder.resolve("server.log")).isEmptyFile();
        }
    }

    @Test
    void anotherServerAtThePortIsNotTakenForTheNode() {
        try (TestCluster cluster = servers().start()) {
            cluster.node(0).kill();
            cluster.node(1).text("CONFIG", "SET", "port", "" + cluster.node(0).port());
            assertThatThrownBy(cluster.node(0)::restart).hasMessageContaining("TCP listening socket");
        }
    }

    /** Runs {@link #main}, where the system property chooses the back end. */
    private static Process startJvm(Path temporary, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-Dclusterwire.testkit.servers=" + Programs.server(),
                "-cp",
                System.getProperty("java.class.path"),
                ServerLifetimeIT.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @Test
    void theBusWorksWhileTheJvmOfTheTestIsStopped(@TempDir Path folder) throws Exception {
        Process jvm = startJvm(folder, "formed");
        try (BufferedReader output = jvm.inputReader();
                PlainClient client = new PlainClient(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(output.readLine())))) {
            assertThat(new ProcessBuilder("/bin/sh", "-c", "kill -STOP $0", "" + jvm.pid())
                            .start()
                            .waitFor())
                    .isZero();
            long before = pongs(client);
            PlainClient.await(() -> pongs(client) >= before + 3);
            assertThat(client.call("CLUSTER INFO")).contains("cluster_state:ok");
        } finally {
            List<ProcessHandle> processes = jvm.children().toList();
            jvm.destroyForcibly();
            awaitEnd(processes);
        }
    }

    /** Servers leave out a counter that is 0. */
    private static long pongs(PlainClient client) throws IOException {
        Matcher count =
                Pattern.compile("cluster_stats_messages_pong_received:(\\d+)").matcher(client.call("CLUSTER INFO"));
        return count.find() ? Long.parseLong(count.group(1)) : 0;
    }

    /** A process that has ended has no command, even before its parent has collected it. */
    private static void awaitEnd(List<ProcessHandle> processes) throws Exception {
        PlainClient.await(() ->
                processes.stream().allMatch(process -> process.info().command().isEmpty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "exit", "SIGTERM", "SIGKILL"})
    void noProcessOrFileRemains(String end, @TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("it's $a folder"));
        Process jvm = startJvm(temporary);
        try (BufferedReader output = jvm.inputReader();
                Writer input = jvm.outputWriter()) {
            assertThat(output.readLine()).isEqualTo("started");
            List<ProcessHandle> processes = jvm.children().toList();
            assertThat(processes).as("two servers, the relay and the watchdog").hasSize(4);
            assertThat(temporary).isNotEmptyDirectory();
            switch (end) {
                case "SIGTERM" -> jvm.toHandle().destroy();
                case "SIGKILL" -> jvm.toHandle().destroyForcibly();
                default -> input.append(end.charAt(0)).flush();
            }
            awaitEnd(processes);
            assertThat(temporary).isEmptyDirectory();
        } finally {
            jvm.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments.length > 0) {
            System.out.println(TestCluster.builder()
                    .primaries(2)
                    .replicas(0)
                    .start()
                    .node(0)
                    .port());
            System.in.readAllBytes();
            return;
        }
        TestCluster cluster = TestCluster.builder().unformed(2).start();
        cluster.node(0).freeze();
        cluster.node(1).restart();
        System.out.println("started");
        while (System.in.read() == 'c') {
            cluster.close();
        }
    }
}

package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that nobody closes serves the application's shutdown hooks, and leaves nothing. Runs {@link #main}. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class ShutdownHookIT {
    @TempDir
    Path temporary;

    @TempDir
    Path path;

    /** JUnit would warn of each link. */
    @AfterEach
    void removeLinks() throws IOException {
        for (String name : List.of("rm", "sleep", "setsid", "perl")) {
            Files.deleteIfExists(path.resolve(name));
        }
    }

    /**
     * Starts a JVM in a process group of its own, as a terminal does. A background job would inherit that SIGINT is
     * ignored, so Perl restores the default.
     *
     * @param tool the program with which the kit starts process groups
     */
    private Process startJvm(String backEnd, String option, String end, String tool) throws IOException {
        for (String name : List.of("rm", "sleep", tool)) {
            Files.createSymbolicLink(path.resolve(name), Programs.require(name));
        }
        Object servers =
                backEnd.equals("java") ? "java" : option.equals("tls") ? Programs.tlsServer() : Programs.server();
        ProcessBuilder builder = new ProcessBuilder(
                Programs.require("perl").toString(),
                "-e",
                "setpgrp; $SIG{INT} = 'DEFAULT'; exec @ARGV",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-Dclusterwire.testkit.servers=" + servers,
                "-cp",
                System.getProperty("java.class.path"),
                ShutdownHookIT.class.getName(),
                option,
                end);
        builder.environment().put("PATH", path.toString());
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static void signalGroup(Process jvm, String signal) throws Exception {
        Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -$0 -$1", signal, "" + jvm.pid()).start();
        assertThat(kill.waitFor()).isZero();
    }

    /** A process that has ended has no command, even before its parent has collected it. */
    private void assertNothingRemains(List<ProcessHandle> processes) throws Exception {
        PlainClient.await(() ->
                processes.stream().allMatch(process -> process.info().command().isEmpty()));
        assertThat(temporary).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            servers, plain,   return, setsid
            servers, proxied, exit,   setsid
            servers, tls,     INT,    setsid
            servers, plain,   TERM,   perl
            java,    tls,     INT,    setsid
            java,    proxied, exit,   setsid
            """)
    void theClusterServesAHook(String backEnd, String option, String end, String tool) throws Exception {
        Process jvm = startJvm(backEnd, option, end, tool);
        try (BufferedReader output = jvm.inputReader()) {
            assertThat(output.readLine()).isEqualTo("started");
            List<ProcessHandle> processes = jvm.descendants().toList();
            if (end.matches("[A-Z]+")) {
                signalGroup(jvm, end);
            }
            jvm.getOutputStream().close();
            assertThat(output.readLine()).isEqualTo("released");
            assertNothingRemains(
                    Stream.concat(Stream.of(jvm.toHandle()), processes.stream()).toList());
        } finally {
            jvm.destroyForcibly();
        }
    }

    @Test
    void nothingRemainsIfTheWholeGroupIsKilled() throws Exception {
        Process jvm = startJvm("servers", "saving", "KILL", "setsid");
        try (BufferedReader output = jvm.inputReader()) {
            assertThat(output.readLine()).isEqualTo("started");
            List<ProcessHandle> processes = jvm.descendants().toList();
            assertThat(processes)
                    .as("a server, the writer of its snapshot, the relay and the watchdog")
                    .hasSize(4);
            signalGroup(jvm, "KILL");
            assertNothingRemains(processes);
        } finally {
            jvm.destroyForcibly();
        }
    }

    @Test
    void theNextClusterGetsTheSamePortAtOnce() throws Exception {
        Process jvm = startJvm("servers", "port", "exit", "setsid");
        try (BufferedReader output = jvm.inputReader()) {
            int port = Integer.parseInt(output.readLine());
            List<ProcessHandle> processes = jvm.descendants().toList();
            jvm.getOutputStream().close();
            jvm.waitFor();
            try (TestCluster next =
                    TestCluster.builder().unformed(1).firstPort(port).start()) {
                assertThat(next.node(0).port()).isEqualTo(port);
            }
            assertNothingRemains(processes);
        } finally {
            jvm.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws Exception {
        String option = arguments[0];
        ClusterBuilder builder = TestCluster.builder().primaries(1).replicas(0).waitLimit(Duration.ofSeconds(30));
        switch (option) {
            case "tls" -> builder.tls();
            case "proxied" -> builder.proxied();
            case "saving" -> builder.setting("rdb-key-save-delay", "100000000");
            default -> {}
        }
        TestCluster cluster = builder.start();
        cluster.node(0).text("SET", "lock", "held");
        if (option.equals("saving")) {
            cluster.node(0).text("BGSAVE");
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> releaseLock(cluster, option.equals("tls"))));
        System.out.println(option.equals("port") ? "" + cluster.node(0).port() : "started");
        System.in.readAllBytes();
        switch (arguments[1]) {
            case "return" -> {}
            case "exit" -> System.exit(0);
            default -> Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static void releaseLock(TestCluster cluster, boolean hasTls) {
        try {
            Thread.sleep(500); // An application stops other things first.
            TestNode node = cluster.node(0);
            boolean isReleased = hasTls
                    ? Files.size(cluster.certificate()) > 0
                            && node.text("DEL", "lock").equals("1")
                    : PlainClient.ask(node.address(), "DEL lock").equals(":1");
            node.isolate(); // Needs the relay.
            System.out.println(isReleased ? "released" : "the lock is lost");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

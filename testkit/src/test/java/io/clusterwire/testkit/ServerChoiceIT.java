package io.clusterwire.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link #main} in a JVM with a path and a class path of its own. */
@Tag("long")
@EnabledOnOs({OS.LINUX, OS.MAC})
class ServerChoiceIT {
    @TempDir
    Path path;

    @TempDir
    Path temporary;

    @BeforeEach
    void linkToolsOfTheWatchdog() throws IOException {
        Files.createSymbolicLink(path.resolve("rm"), Path.of("/bin/rm"));
    }

    private String run(boolean hasArtifact) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> hasArtifact || !entry.contains("embedded-redis"))
                        .collect(Collectors.joining(File.pathSeparator)),
                ServerChoiceIT.class.getName());
        builder.environment().put("PATH", path.toString());
        builder.environment().remove("CLUSTERWIRE_TESTKIT_SERVERS");
        Process jvm = builder.redirectErrorStream(true).start();
        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
        jvm.waitFor();
        assertThat(temporary).isEmptyDirectory();
        return output;
    }

    private void install(String name, String version) throws IOException {
        Path program = Files.writeString(path.resolve(name), "#!/bin/sh\necho '" + version + " sha=00000000:0'\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void withoutAServerOnThePathTheArtifactIsUsedOrAdvised() throws Exception {
        assertThat(run(true))
                .containsOnlyOnce("runs Redis server v=7.0.15 from org.signal:embedded-redis")
                .contains("script 1", "script 2");
        assertThat(run(false)).contains("neither valkey-server nor redis-server", "org.signal:embedded-redis");
    }

    @Test
    void anOldServerIsPassedOverOrNamed() throws Exception {
        install("redis-server", "Redis server v=6.2.16");
        assertThat(run(true)).contains("script 2");
        assertThat(run(false)).contains("is Redis server v=6.2.16, and the kit needs 7.0 or later");
    }

    @Test
    void aServerOnThePathComesFirst() throws Exception {
        install("valkey-server", "Valkey server v=10.0.0");
        assertThat(run(true))
                .contains("runs Valkey server v=10.0.0 from " + path)
                .doesNotContain("7.0.15");
    }

    public static void main(String[] arguments) {
        for (int i = 1; i <= 2; i++) {
            try (TestCluster cluster =
                    TestCluster.builder().servers().unformed(1).start()) {
                System.out.println("script " + cluster.node(0).text("EVAL", "return " + i, "0"));
            }
        }
    }
}

package io.clusterwire.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redis ends if the environment names a locale that is not installed. Runs {@link #main} in such an environment. */
@Tag("long")
class MissingLocaleIT {
    private static String run(String variable, String locale, Path server, String option) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dclusterwire.testkit.servers=" + server,
                "-cp",
                System.getProperty("java.class.path"),
                MissingLocaleIT.class.getName(),
                option);
        builder.environment().keySet().removeIf(name -> name.matches("LC_.*|LANG.*"));
        builder.environment().put(variable, locale);
        Process jvm = builder.redirectErrorStream(true).start();
        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
        assertThat(jvm.waitFor()).as(output).isZero();
        return output;
    }

    @ParameterizedTest
    @CsvSource({"LANG, tls", "LC_ALL, plain", "LC_COLLATE, silent"})
    void allProgramsStart(String variable, String option) throws Exception {
        Path server = option.equals("tls") ? Programs.tlsServer() : Programs.server();
        assertThat(run(variable, "xx_XX.UTF-8", server, option)).contains("PONG");
    }

    @Test
    void anInstalledLocaleIsKept(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("server"), """
                #!/bin/sh
                [ ! -f "$1" ] || echo "$LC_ALL" >> '%s'
                exec '%s' "$@"
                """.formatted(
                        folder.resolve("locales"), Programs.server().toAbsolutePath()));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        run("LC_ALL", "POSIX", script, "plain");
        assertThat(Files.readAllLines(folder.resolve("locales"))).isEqualTo(List.of("POSIX", "POSIX"));
    }

    public static void main(String[] arguments) {
        ClusterBuilder builder = TestCluster.builder().unformed(1);
        if (arguments[0].equals("tls")) {
            builder.tls(); // This run covers keytool and the relay.
        } else {
            Builders.withoutRelay(builder);
        }
        if (arguments[0].equals("silent")) {
            try (TestCluster probe = builder.start()) {
                if (probe.node(0).version().isAtLeast(7, 2, 0)) {
                    builder.setting("loglevel", "nothing");
                }
            }
        }
        try (TestCluster cluster = builder.start()) {
            TestNode node = cluster.node(0);
            node.kill();
            node.start();
            node.startLoading();
            node.finishLoading();
            System.out.println(node.text("PING"));
        }
    }
}

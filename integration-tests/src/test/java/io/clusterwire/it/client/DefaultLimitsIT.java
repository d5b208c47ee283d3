package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pipelines with the default options, in processes with a known heap. The keys a, b and c are in different shards. */
@Live
@Tag("long")
class DefaultLimitsIT {
    @AutoClose
    private static TestCluster cluster;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder()
                .servers(Programs.server())
                .setting("appendonly", "no")
                .primaries(3)
                .replicas(0)
                .nodeTimeout(Duration.ofMinutes(5))
                .start();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # heap | paused | bytes of a value | pipeline for | commands
            128m   | ''     | 5                | b            | 50000
            256m   | ''     | 5                | abc          | 100000
            128m   | ''     | 1000             | abc          | 36000
            2g     | ''     | 1000             | b            | 50000
            512m   | ''     | 20000            | b            | 8000
            64m    | a      | 1000             | b            | 8000
            128m   | a      | 1000             | b            | 8000
            128m   | ac     | 1000             | b            | 8000
            2g     | a      | 10000            | b            | 8000
            2g     | ac     | 5                | b            | 20000
            """)
    void shouldExecuteAPipelineForHealthyShards(String heap, String hung, String bytes, String tags, String commands)
            throws Exception {
        Path output = folder.resolve("output");
        List<TestNode> paused = Stream.of("a", "c")
                .filter(hung::contains)
                .map(cluster::primaryOf)
                .toList();
        // Unlike a frozen process, these nodes let the client connect, so they count as healthy when the burst comes.
        paused.forEach(node -> node.text("CLIENT", "PAUSE", "300000", "WRITE"));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + heap,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        cluster.uris().get(0),
                        "-" + hung,
                        bytes,
                        tags,
                        commands)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
            paused.forEach(node -> node.text("CLIENT", "UNPAUSE"));
        }
    }

    static final class Application {
        private Application() {}

        @SuppressWarnings("FutureReturnValueIgnored") // The burst gets no replies.
        public static void main(String[] arguments) {
            ClusterClient client = ClusterClient.connect(arguments[0]);
            client.ready().join();
            String value = "x".repeat(Integer.parseInt(arguments[2]));
            for (char tag : arguments[1].substring(1).toCharArray()) {
                for (int round = 0; round < 60; round++) {
                    client.pipeline(writes(String.valueOf(tag), 1_000, value));
                    client.counters().join();
                }
            }
            client.pipeline(writes(arguments[3], Integer.parseInt(arguments[4]), value))
                    .forEach(reply -> assertThat(reply.join().text()).isEqualTo("OK"));
            client.closeAsync(Duration.ZERO).join();
        }

        private static Batch writes(String tags, int commands, String value) {
            List<String> keys = tags.chars().mapToObj(Character::toString).toList();
            Batch batch = new Batch();
            for (int i = 0; i < commands; i++) {
                batch.add("SET", keys.get(i % keys.size()), value);
            }
            return batch;
        }
    }
}

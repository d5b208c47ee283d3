package io.clusterwire.benchmarks.quick;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainResultsTest {
    private final QuickReport report = new QuickReport(new ArrayList<>());

    private void measured(String method, String parameters, double nanoseconds) {
        String[] names = method.split("\\.", -1);
        report.scores()
                .add(new Score(
                        names[names.length - 2],
                        names[names.length - 1],
                        List.of(parameters.split(",", -1)),
                        nanoseconds,
                        nanoseconds / 10,
                        List.of(),
                        0));
    }

    @Test
    void comparesWithTheFastestOtherLibrary() {
        measured("NodesTextBenchmark.jedis", "nodes=1000,runs=8", 40);
        measured("NodesTextBenchmark.ours", "nodes=1000,runs=8", 12.5);
        measured("NodesTextBenchmark.lettuce", "nodes=1000,runs=8", 25);
        measured("NodesTextBenchmark.floorSplit", "nodes=1000,runs=8", 5);

        assertThat(new MainResults(report).markdown())
                .endsWith("|\n| parse CLUSTER NODES, 1000 nodes | 13 ± 2 ns | 2.0 ± 0.4 | Lettuce | 0 | 0 |\n");
    }

    @Test
    void givesTheGeometricMeanOfTheTraffic() {
        for (String parameters : List.of("direct,kind=get", "client,kind=get", "direct,kind=set", "client,kind=set")) {
            measured(
                    "WriteTrafficBenchmark.ours",
                    "buffer=" + parameters,
                    parameters.equals("direct,kind=set") ? 5 : 20);
            measured("WriteTrafficBenchmark.jedis", "buffer=" + parameters, 40);
        }

        assertThat(new MainResults(report).markdown())
                .contains("| write GET | 2.0 ± 0.4 | 2.0 ± 0.4 | Jedis | 20 ns |")
                .contains("| **writing, geometric mean** | **4.0** (ties: 0 of 2) | **2.0** (ties: 0 of 2) |");
    }

    @Test
    void takesTheMeansOfReadingAndWritingSeparatelyAndFromEqualWorkOnly() {
        for (String kind : List.of("scan", "bytes", "skip", "itemLength", "tokens")) {
            measured("ReadTrafficBenchmark.ours", "buffer=client,kind=" + kind, kind.equals("bytes") ? 40 : 10);
            measured("ReadTrafficBenchmark.jedis", "buffer=client,kind=" + kind, 40);
        }
        measured("WriteTrafficBenchmark.ours", "buffer=client,kind=get", 5);
        measured("WriteTrafficBenchmark.jedis", "buffer=client,kind=get", 40);

        assertThat(new MainResults(report).markdown())
                .containsSubsequence(
                        "| **reading, geometric mean** |  | **2.0** (ties: 1 of 2) |",
                        "| **writing, geometric mean** |  | **8.0** (ties: 0 of 1) |",
                        "| pass over mixed replies with skip |  | 4.0 ± 0.8 |");
    }

    @Test
    void keepsTheWorkOfAServerApartFromKindsOfTheSameName() {
        measured("ReadTrafficBenchmark.ours", "buffer=client,kind=status", 10);
        measured("ReadTrafficBenchmark.jedis", "buffer=client,kind=status", 40);
        measured("WriteReplyTrafficBenchmark.ours", "buffer=client,kind=status", 80);
        measured("WriteReplyTrafficBenchmark.jedisWithLoop", "buffer=client,kind=status", 40);
        measured("ReadRequestTrafficBenchmark.ours", "buffer=client,kind=set", 20);
        measured("ReadRequestTrafficBenchmark.jedis", "buffer=client,kind=set", 40);

        assertThat(new MainResults(report).markdown())
                .containsSubsequence(
                        "| **reading, geometric mean** |  | **4.0** (ties: 0 of 1) |",
                        "| **requests, geometric mean** |  | **2.0** (ties: 0 of 1) |",
                        "| write a status |  | 0.50 ± ",
                        " | Jedis | 80 ns |",
                        "| **replies, geometric mean** |  | **0.50** (ties: 0 of 1) |");
    }

    @Test
    void showsTrafficThatWasMeasuredOnlyWithTheMixOfAClient() {
        measured("ReadTrafficBenchmark.ours", "buffer=client,kind=scan", 20);
        measured("ReadTrafficBenchmark.jedis", "buffer=client,kind=scan", 40);

        assertThat(new MainResults(report).markdown()).contains("| read SCAN, 5 to 15 keys |  | 2.0 ± 0.4 | Jedis |");
    }

    @Test
    void drawsEveryPeerWithItsError(@TempDir Path folder) throws IOException {
        measured("NodesTextBenchmark.ours", "nodes=1000,runs=8", 250_000);
        measured("NodesTextBenchmark.spring", "nodes=1000,runs=8", 1_000_000);
        for (String peer : List.of("jedis", "lettuce", "redisson")) {
            measured("NodesTextBenchmark." + peer, "nodes=1000,runs=8", 500_000);
        }

        new MainResults(report).writeCharts(folder);

        assertThat(folder.resolve("topology.svg"))
                .content(UTF_8)
                .containsSubsequence(
                        ">Clusterwire<",
                        "width=\"113.6\"",
                        "M232.3 ",
                        "H255.0",
                        ">250 µs<",
                        ">Redisson<",
                        ">Spring Data Redis<",
                        "width=\"454.5\"",
                        "H630.0");
    }

    @Test
    void namesBenchmarksAndParametersThatExist(@TempDir Path folder) throws IOException {
        for (Comparison comparison : MainResults.comparisons()) {
            String parameters = comparison.parameters().toString().replaceAll("[{} ]", "");
            comparison.methods().forEach(method -> measured(method.getUsername(), parameters, 1));
        }

        new MainResults(report).writeCharts(folder);

        assertThat(new MainResults(report).markdown().lines()).hasSize(7 + TrafficResults.SIZE + 2 + MainResults.SIZE);
        try (var charts = Files.list(folder)) {
            assertThat(charts).hasSize(5);
        }
        assertThat(folder.resolve("overview.svg"))
                .content(UTF_8)
                .containsSubsequence("lower is better", "mixed keys, String", "read GET", "read MGET");
    }
}

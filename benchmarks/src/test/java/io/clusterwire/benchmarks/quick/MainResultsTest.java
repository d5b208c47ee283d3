package io.clusterwire.benchmarks.quick;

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
        measured("WriteCommandBenchmark.jedis", "buffer=heap,command=get", 40);
        measured("WriteCommandBenchmark.ours", "buffer=heap,command=get", 12.5);
        measured("WriteCommandBenchmark.lettuce", "buffer=heap,command=get", 25);
        measured("WriteCommandBenchmark.floorWriteBytes", "buffer=heap,command=get", 5);

        assertThat(new MainResults(report).markdown())
                .endsWith("|\n| write GET | 13 ns ± 10 % | 2.00 ± 0.40 | Lettuce | 0 | 0 |\n");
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
                .content()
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

        assertThat(new MainResults(report).markdown().lines()).hasSize(2 + MainResults.SIZE);
        try (var charts = Files.list(folder)) {
            assertThat(charts).hasSize(4);
        }
    }
}

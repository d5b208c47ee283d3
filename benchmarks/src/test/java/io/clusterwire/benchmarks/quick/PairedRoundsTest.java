package io.clusterwire.benchmarks.quick;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class PairedRoundsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<Score> runs = new ArrayList<>();

    /** Adds the turns of one JVM, which sends them as JSON. */
    private void measured(String method, double... times) {
        List<Score> turns = Arrays.stream(times)
                .mapToObj(time -> new Score("X", method, List.of(), time, Double.NaN, List.of(List.of(time)), 0))
                .toList();
        runs.add(JSON.readValue(JSON.writeValueAsString(Score.poolRounds(turns, true)), Score.class));
    }

    @Test
    void cancelsDriftAndIgnoresADisturbedRound() {
        for (double ratio : new double[] {2, 3, 1.5}) {
            measured("ours", 10, 40, 20);
            measured("jedis", 10 * ratio, 40 * ratio, 900);
        }

        QuickReport report = QuickReport.pooling(runs);

        assertThat(report.text()).contains("2.0 (1.5 to 3.0)").doesNotContain("tie");
        JsonNode ours = JSON.readTree(report.json()).at("/lines/0");
        assertThat(ours.get("ratio").asDouble()).isEqualTo(2);
        assertThat(ours.get("ratioError").asDouble()).isEqualTo(1);
        assertThat(ours.get("forks")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"101, 120, false", "100, 120, true", "90, 120, true", "90, 100, true", "90, 99, false"})
    void isATieExactlyIfTheRangeIncludesOne(double first, double second, boolean isTie) {
        for (double time : new double[] {first, second}) {
            measured("ours", 100, 100, 100);
            measured("jedis", time, time, time);
        }

        assertThat(QuickReport.pooling(runs).text().contains("tie")).isEqualTo(isTie);
    }

    @Test
    void choosesOnePeerByItsMedian() {
        measured("ours", 10, 10, 10);
        measured("jedis", 15, 20, 900);
        measured("lettuce", 30, 30, 11);

        assertThat(QuickReport.pooling(runs).text()).containsPattern("2.0 \\(2.0 to 2.0\\) +jedis");
    }

    @Test
    void dividesTheMeansIfAJvmLacksThePeer() {
        measured("ours", 10, 10, 10);
        measured("ours", 10, 10, 10);
        measured("jedis", 20, 20, 20);

        assertThat(QuickReport.pooling(runs).text()).contains("2.0 ± 0");
    }
}

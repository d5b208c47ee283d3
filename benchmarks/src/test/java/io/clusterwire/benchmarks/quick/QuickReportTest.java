package io.clusterwire.benchmarks.quick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class QuickReportTest {
    /** Ours takes 10 ± 1 ns. */
    private static QuickReport against(double peer, String iterations) {
        String result = """
            {"benchmark":"a.XBenchmark.%s","params":{"length":"7"},"primaryMetric":{"score":%s,"scoreError":1,"rawData":%s},
             "secondaryMetrics":{"gc.alloc.rate.norm":{"score":24.001}}}""";
        return new QuickReport(Score.read("[" + result.formatted("ours", 10, "[[9,11]]") + ","
                + result.formatted("jedis", peer, iterations) + "]"));
    }

    @Test
    void printsATieExactlyIfTheIntervalsOverlap() {
        assertThat(against(12, "[[12]]").text())
                .containsPattern("ours +length=7 +10 +± 1 +24 +tie \\(1.2 ± 0.3\\) +jedis");
        assertThat(against(12.1, "[[12]]").text()).contains("1.2 ± 0.3").doesNotContain("tie");
        assertThat(against(5, "[[5]]").text()).contains("0.50 ± 0.15").doesNotContain("tie");
    }

    @Test
    void explainsTheRatioOnlyIfItPrintsOne() {
        QuickReport report = against(20, "[[20]]");

        assertThat(report.text()).contains("2.0 ± ", "peer:this is the time of the fastest peer divided by ours");
        assertThat(new QuickReport(report.scores().subList(0, 1)).text()).doesNotContain("divided");
    }

    @Test
    void warnsOfAPeerThatIsNotWarm() {
        assertThat(against(20, "[[30,10],[25,15]]").text()).contains("jedis [length=7] became faster");
        assertThat(against(20, "[[30,10],[20,20]]").text()).doesNotContain("became faster");
    }

    @Test
    void poolsTheIterationsOfAllRounds() {
        Score pooled = Score.pool(List.of(
                new Score("X", "ours", List.of(), 10, 0, List.of(List.of(10.0, 10.0)), 8),
                new Score("X", "ours", List.of(), 20, 0, List.of(List.of(20.0, 20.0)), 16)));
        assertThat(pooled.nanoseconds()).isEqualTo(15);
        assertThat(pooled.error()).as("the drift between rounds").isGreaterThan(5);
        assertThat(pooled.bytes()).isEqualTo(12);
    }

    @Test
    void poolsSeveralJvmsWithAnErrorThatIncludesEachOfThem() {
        List<Score> runs = new ArrayList<>();
        for (double time : new double[] {10, 10, 16}) {
            List<List<Double>> rounds = Collections.nCopies(10, Collections.nCopies(10, time));
            runs.add(new Score("X", "jedis", List.of(), 15, 0, List.of(List.of(15.0, 15.0)), 0));
            runs.add(new Score("X", "ours", List.of(), time, 0, rounds, 0));
        }

        List<Score> pooled = QuickReport.pooling(runs).scores();

        assertThat(pooled).extracting(Score::method).containsExactly("ours", "jedis");
        assertThat(pooled.get(0).nanoseconds()).isEqualTo(12);
        assertThat(pooled.get(0).error()).isEqualTo(4);
        assertThat(pooled.get(0).forks()).hasSize(3);
        assertThat(pooled.get(0).ties(pooled.get(1))).as("we lost in one JVM").isTrue();
    }

    @Test
    void namesEachComparisonExactlyForASharedJvm() {
        List<Comparison> traffic = Comparison.select("Traffic", List.of());

        assertThat(traffic).isNotEmpty().allMatch(Comparison::sharesJvm);
        assertThat(traffic)
                .allSatisfy(comparison -> assertThat(Comparison.select(comparison.regex(), comparison.assignments()))
                        .containsExactly(comparison));
    }

    @Test
    void readsAResultWithoutErrorAndAllocation() {
        List<Score> scores = Score.read("""
                [{"benchmark": "a.X.ours", "primaryMetric": {"score": 2.5, "scoreError": "NaN", "rawData": [[2.5]]}}]
                """);

        assertThat(scores)
                .containsExactly(new Score("X", "ours", List.of(), 2.5, Double.NaN, List.of(List.of(2.5)), 0));
    }

    @Test
    void keepsTheReleasedJsonMembers() {
        JsonNode line =
                new ObjectMapper().readTree(against(20, "[[20]]").json()).at("/lines/0");
        assertThat(line.propertyNames())
                .contains(
                        "benchmark",
                        "method",
                        "parameters",
                        "nanoseconds",
                        "forks",
                        "wallNanoseconds",
                        "bytes",
                        "fastestPeer",
                        "ratio");
        assertThat(line.get("ratio").asDouble()).isEqualTo(2);
        assertThat(line.get("forks").toString()).isEqualTo("[10.0]");
    }

    @Test
    void selectsHashingForTwoMinutesByDefault() throws IOException {
        assertThat(new QuickRun()
                        .comparisons().stream().mapToDouble(Comparison::seconds).sum())
                .isBetween(100.0, 140.0);
        assertThat(new QuickRun("SlotOfBytes", "length=7,9").comparisons()).hasSize(6);
        assertThat(new QuickRun(".").comparisons()).allMatch(comparison -> comparison.seconds() > 0);
        assertThatThrownBy(() -> new QuickRun("Nothing")).hasMessageContaining("SlotOfBytesBenchmark");
        assertThatThrownBy(() -> new QuickRun("--keys")).hasMessageContaining("usage");
    }
}

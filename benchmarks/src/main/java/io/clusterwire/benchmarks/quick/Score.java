package io.clusterwire.benchmarks.quick;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.openjdk.jmh.util.ListStatistics;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * JMH's result for one method with one choice of parameters.
 *
 * @param error half of JMH's 99.9 % confidence interval, in nanoseconds; see also {@link #poolJvms}
 * @param forks the time of each iteration of each JVM
 * @param bytes allocated for one operation
 * @param paired whether each iteration belongs to a round in which all methods of the comparison took a turn
 */
record Score(
        String benchmark,
        String method,
        List<String> parameters,
        double nanoseconds,
        double error,
        List<List<Double>> forks,
        double bytes,
        boolean paired) {

    Score(
            String benchmark,
            String method,
            List<String> parameters,
            double nanoseconds,
            double error,
            List<List<Double>> forks,
            double bytes) {
        this(benchmark, method, parameters, nanoseconds, error, forks, bytes, false);
    }

    /** Reads the JSON that JMH writes. */
    static List<Score> read(String json) {
        List<Score> scores = new ArrayList<>();
        for (JsonNode result : new ObjectMapper().readTree(json)) {
            String[] names = result.path("benchmark").asString().split("\\.", -1);
            JsonNode time = result.path("primaryMetric");
            scores.add(new Score(
                    names[names.length - 2],
                    names[names.length - 1],
                    result.path("params")
                            .propertyStream()
                            .map(each -> each.getKey() + "=" + each.getValue().asString())
                            .toList(),
                    time.path("score").asDouble(),
                    // JMH writes the string "NaN" if there are too few iterations.
                    time.path("scoreError").asDouble(Double.NaN),
                    time.path("rawData")
                            .valueStream()
                            .map(fork ->
                                    fork.valueStream().map(JsonNode::asDouble).toList())
                            .toList(),
                    result.at("/secondaryMetrics/gc.alloc.rate.norm/score").asDouble(0)));
        }
        return scores;
    }

    /** Combines several runs of one method, as JMH combines the iterations of several JVMs. */
    static Score pool(List<Score> runs) {
        List<List<Double>> forks =
                runs.stream().flatMap(run -> run.forks.stream()).toList();
        ListStatistics times = new ListStatistics();
        forks.forEach(fork -> fork.forEach(times::addValue));
        Score first = runs.get(0);
        double bytes = runs.stream().mapToDouble(Score::bytes).sum() / runs.size();
        return new Score(
                first.benchmark,
                first.method,
                first.parameters,
                times.getMean(),
                times.getMeanErrorAt(0.999),
                forks,
                bytes);
    }

    /** Combines the turns of one method in one JVM, in their order. */
    static Score poolRounds(List<Score> turns, boolean paired) {
        Score all = pool(turns);
        List<List<Double>> jvm = List.of(turns.stream().map(Score::nanoseconds).toList());
        return new Score(all.benchmark, all.method, all.parameters, all.nanoseconds, all.error, jvm, all.bytes, paired);
    }

    /**
     * Combines the scores of one method in several JVMs. The iterations of one JVM share its compiled code, so their
     * confidence interval can be too narrow. The error is therefore widened until it includes the mean of each JVM.
     */
    static Score poolJvms(List<Score> jvms) {
        if (jvms.size() == 1) {
            return jvms.get(0);
        }
        Score all = pool(jvms);
        double error = jvms.stream()
                .mapToDouble(jvm -> Math.abs(jvm.nanoseconds - all.nanoseconds))
                .reduce(all.error, Math::max);
        List<List<Double>> iterations = jvms.stream()
                .map(jvm -> jvm.forks.stream().flatMap(List::stream).toList())
                .toList();
        boolean paired = jvms.stream().allMatch(Score::paired);
        return new Score(
                all.benchmark, all.method, all.parameters, all.nanoseconds, error, iterations, all.bytes, paired);
    }

    boolean isFloor() {
        return method.startsWith("floor");
    }

    /** The name of the other library that the method measures, if it measures one. */
    Optional<String> peer() {
        return Optional.ofNullable(
                switch (method.replaceAll("With.*", "")) {
                    case "lettuce" -> "Lettuce";
                    case "jedis" -> "Jedis";
                    case "redisson" -> "Redisson";
                    case "vertx" -> "Vert.x";
                    case "spring" -> "Spring Data Redis";
                    case "nettyCodecRedis" -> "Netty codec-redis";
                    default -> null;
                });
    }

    /** Whether every JVM became faster by a fifth while it was measured. */
    boolean isStillWarming() {
        return forks.stream().allMatch(times -> times.get(0) > 1.2 * times.getLast());
    }

    double ratio(Score rival) {
        return Ratio.of(rival, this).value();
    }

    double ratioError(Score rival) {
        return Ratio.of(rival, this).error();
    }

    boolean ties(Score rival) {
        return Ratio.of(rival, this).isTie();
    }

    String ratioText(Score rival) {
        return Ratio.of(rival, this).text();
    }
}

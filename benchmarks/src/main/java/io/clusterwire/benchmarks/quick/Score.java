package io.clusterwire.benchmarks.quick;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterwire.benchmarks.Figures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.openjdk.jmh.util.ListStatistics;

/**
 * JMH's result for one method with one choice of parameters.
 *
 * @param error half of JMH's 99.9 % confidence interval, in nanoseconds; see also {@link #poolJvms}
 * @param forks the time of each iteration of each JVM
 * @param bytes allocated for one operation
 */
record Score(
        String benchmark,
        String method,
        List<String> parameters,
        double nanoseconds,
        double error,
        List<List<Double>> forks,
        double bytes) {

    /** Reads the JSON that JMH writes. */
    static List<Score> read(String json) throws IOException {
        List<Score> scores = new ArrayList<>();
        for (JsonNode result : new ObjectMapper().readTree(json)) {
            String[] names = result.path("benchmark").asText().split("\\.", -1);
            JsonNode time = result.path("primaryMetric");
            scores.add(new Score(
                    names[names.length - 2],
                    names[names.length - 1],
                    result.path("params")
                            .propertyStream()
                            .map(each -> each.getKey() + "=" + each.getValue().asText())
                            .toList(),
                    time.path("score").asDouble(),
                    time.path("scoreError").asDouble(),
                    time.path("rawData")
                            .valueStream()
                            .map(fork ->
                                    fork.valueStream().map(JsonNode::asDouble).toList())
                            .toList(),
                    result.at("/secondaryMetrics/gc.alloc.rate.norm/score").asDouble()));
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
        return new Score(all.benchmark, all.method, all.parameters, all.nanoseconds, error, iterations, all.bytes);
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
        return forks.stream().allMatch(times -> times.get(0) > 1.2 * times.get(times.size() - 1));
    }

    double ratio(Score rival) {
        return rival.nanoseconds / nanoseconds;
    }

    /** The relative errors are added, so that the interval covers the extremes of both times. */
    double ratioError(Score rival) {
        return ratio(rival) * (error / nanoseconds + rival.error / rival.nanoseconds);
    }

    boolean ties(Score rival) {
        return Math.abs(nanoseconds - rival.nanoseconds) <= error + rival.error;
    }

    String ratioText(Score rival) {
        String text = Figures.of(ratio(rival)) + " ± " + Figures.of(ratioError(rival));
        return ties(rival) ? "tie (" + text + ")" : text;
    }
}

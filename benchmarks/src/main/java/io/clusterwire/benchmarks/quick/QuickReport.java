package io.clusterwire.benchmarks.quick;

import static java.util.stream.Collectors.groupingBy;

import io.clusterwire.benchmarks.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares each score with that of the fastest peer of the same class and parameters. */
record QuickReport(List<Score> scores) {
    private static final String LEGEND = """
        peer:this is the time of the fastest peer divided by ours: 2 means that Clusterwire is twice as fast.
        A peer is another library, or else a floor: a lower bound or the obvious loop.
        """;

    /** Pools the scores that several JVMs gave for one method. Within a comparison, the fastest method comes first. */
    static QuickReport pooling(List<Score> runs) {
        Map<List<Object>, Map<String, List<Score>>> comparisons = runs.stream()
                .collect(groupingBy(
                        run -> List.of(run.benchmark(), run.parameters()),
                        LinkedHashMap::new,
                        groupingBy(Score::method)));
        return new QuickReport(comparisons.values().stream()
                .flatMap(methods -> methods.values().stream()
                        .map(Score::poolJvms)
                        .sorted(Comparator.comparingDouble(Score::nanoseconds)))
                .toList());
    }

    /** Aligned columns, one line for each score. */
    String text() {
        List<String[]> rows = new ArrayList<>();
        rows.add(new String[] {"benchmark", "parameters", "ns/op", "error", "B/op", "peer:this", "fastest peer"});
        StringBuilder warnings = new StringBuilder();
        boolean hasRatio = false;
        for (Score score : scores) {
            Optional<Score> rival = rival(score).filter(other -> score.peer().isEmpty() && !score.isFloor());
            hasRatio |= rival.isPresent();
            String name = score.benchmark() + "." + score.method();
            rows.add(new String[] {
                name,
                String.join(" ", score.parameters()),
                Figures.of(score.nanoseconds()),
                "± " + Figures.error(score.nanoseconds(), score.error()),
                Figures.bytes(score.bytes()),
                rival.map(score::ratioText).orElse(""),
                rival.map(Score::method).orElse("")
            });
            if (score.isStillWarming()) {
                warnings.append(name + " " + score.parameters()
                        + " became faster while it was measured. Repeat it on an idle machine.\n");
            }
        }
        return aligned(rows) + (hasRatio ? "\n" + LEGEND : "") + warnings;
    }

    /** Returns the same as one JSON object. */
    String json() {
        ObjectNode root = new ObjectMapper().createObjectNode().put("machine", machine());
        ArrayNode lines = root.putArray("lines");
        for (Score score : scores) {
            Optional<Score> rival = rival(score);
            ArrayNode forks = lines.addObject()
                    .put("benchmark", score.benchmark())
                    .put("method", score.method())
                    .put("parameters", String.join(",", score.parameters()))
                    .put("nanoseconds", score.nanoseconds())
                    .put("wallNanoseconds", score.nanoseconds())
                    .put("error", score.error())
                    .put("bytes", score.bytes())
                    .put("fastestPeer", rival.map(Score::method).orElse(null))
                    .put("ratio", rival.map(score::ratio).orElse(null))
                    .put("ratioError", rival.map(score::ratioError).orElse(null))
                    .put("tie", rival.map(score::ties).orElse(null))
                    .putArray("forks");
            score.forks()
                    .forEach(times -> forks.add(
                            times.stream().mapToDouble(time -> time).average().orElseThrow()));
        }
        return root.toPrettyString() + "\n";
    }

    /** The other libraries that did the same work, fastest first, and then the floors. */
    Stream<Score> rivals(Score score) {
        return scores.stream()
                .filter(other -> other.benchmark().equals(score.benchmark())
                        && other.parameters().equals(score.parameters()))
                .filter(other -> other.peer().isPresent() || other.isFloor())
                .sorted(Comparator.comparing(Score::isFloor).thenComparingDouble(score::ratio));
    }

    Optional<Score> rival(Score score) {
        return rivals(score).findFirst();
    }

    /** The JVM and the processor that were used. */
    static String machine() {
        String processor = System.getProperty("os.arch");
        try {
            processor = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                    .filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(processor);
        } catch (IOException e) {
            // Not Linux: only the architecture is known.
        }
        return System.getProperty("java.vm.name") + " " + Runtime.version() + ", " + processor;
    }

    private static String aligned(List<String[]> rows) {
        int[] widths = new int[rows.get(0).length];
        for (String[] row : rows) {
            for (int i = 0; i < row.length; i++) {
                widths[i] = Math.max(widths[i], row[i].length());
            }
        }
        StringBuilder out = new StringBuilder();
        for (String[] row : rows) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < row.length; i++) {
                boolean left = i < 2 || i == row.length - 1;
                text.append(String.format((left ? "%-" : "%") + widths[i] + "s  ", row[i]));
            }
            out.append(text.toString().stripTrailing()).append('\n');
        }
        return out.toString();
    }
}

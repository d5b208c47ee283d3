package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The operations that the documentation shows, as a table and as a chart for each topic. */
final class MainResults {
    /** An operation: the benchmark that measures it, our method, and all parameters in alphabetical order. */
    private record Operation(String topic, String label, String benchmark, String method, String parameters) {
        boolean matches(Score score) {
            return score.benchmark().equals(benchmark + "Benchmark")
                    && score.method().equals(method)
                    && String.join(" ", score.parameters()).equals(parameters);
        }
    }

    /** The time of a library for an operation, and half of its confidence interval, in nanoseconds. */
    record Time(String library, double nanoseconds, double error) {}

    /** The topic of results that are not drawn. */
    static final String NO_CHART = "";

    private static final String HASHING = "hashing";
    private static final String TOPOLOGY = "topology";

    private static final List<Operation> OPERATIONS = List.of(
            new Operation(HASHING, "slot of 7 bytes", "SlotOfBytes", "ours", "length=7 tag=none"),
            new Operation(HASHING, "slot of 16 bytes", "SlotOfBytes", "ours", "length=16 tag=none"),
            new Operation(HASHING, "slot of 64 bytes", "SlotOfBytes", "ours", "length=64 tag=none"),
            new Operation(HASHING, "slot of 7 bytes, tag in front", "SlotOfBytes", "ours", "length=7 tag=front"),
            new Operation(HASHING, "slot of 16 bytes, tag in front", "SlotOfBytes", "ours", "length=16 tag=front"),
            new Operation(HASHING, "slot of 64 bytes, tag in front", "SlotOfBytes", "ours", "length=64 tag=front"),
            new Operation(HASHING, "slots of mixed keys, byte[]", "MixOfBytes", "ours", "keys=sample"),
            new Operation(HASHING, "slots of mixed keys, String", "MixOfString", "ours", "keys=sample"),
            new Operation(HASHING, "slot of 64 bytes, direct ByteBuf", "SlotOfByteBuf", "ours", "length=64 tag=none"),
            new Operation(NO_CHART, "read 100 SET requests (server)", "ReadRequests", "ours", "buffer=mixed"),
            new Operation(
                    TOPOLOGY, "read CLUSTER SHARDS, 300 nodes", "ReadValues", "ours", "buffer=mixed replies=shards300"),
            new Operation(TOPOLOGY, "parse CLUSTER NODES, 1000 nodes", "NodesText", "ours", "nodes=1000 runs=8"),
            new Operation(TOPOLOGY, "first slot table, 300 primaries", "SlotsReply", "oursFirst", "primaries=300"),
            new Operation(TOPOLOGY, "the same, refreshed", "SlotsReply", "ours", "primaries=300"));

    /** The operations in the chart of the README. */
    private static final List<String> OVERVIEW =
            List.of("slots of mixed keys, String", "read GET, 4 to 200 bytes as String", "read MGET, 5 to 15 strings");

    /** The number of operations. */
    static final int SIZE = OPERATIONS.size();

    /** Our score, then those of all peers, fastest first. */
    private final Map<Operation, List<Score>> results = new LinkedHashMap<>();

    private final TrafficResults traffic;

    /** Collects the results of the operations from a report. */
    MainResults(QuickReport report) {
        traffic = new TrafficResults(report);
        for (Operation operation : OPERATIONS) {
            report.scores().stream()
                    .filter(operation::matches)
                    .map(ours -> Stream.concat(
                                    Stream.of(ours), report.rivals(ours).filter(rival -> !rival.isFloor()))
                            .toList())
                    .filter(scores -> scores.size() > 1)
                    .forEach(scores -> results.put(operation, scores));
        }
    }

    /** What must run to measure all operations. */
    static List<Comparison> comparisons() {
        Stream<Comparison> others = OPERATIONS.stream()
                .flatMap(operation -> Comparison.select(
                        operation.benchmark + "Benchmark\\.(?!floor)", List.of(operation.parameters.split(" ", -1)))
                        .stream())
                .distinct();
        return Stream.concat(Comparison.select("TrafficBenchmark", List.of()).stream(), others)
                .toList();
    }

    /**
     * Returns the table of the traffic, and then a table in Markdown: our time, and the time of the fastest other
     * library as a multiple of it.
     */
    String markdown() {
        StringBuilder out = new StringBuilder(traffic.markdown())
                .append("| operation | our time | ratio | fastest peer | bytes, ours | bytes, peer |\n"
                        + "|---|---:|---:|---|---:|---:|\n");
        results.forEach((operation, scores) -> {
            Score ours = scores.get(0);
            Score peer = scores.get(1);
            out.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s | %s |\n",
                    operation.label,
                    timeWithError(ours),
                    ours.ratioText(peer),
                    peer.peer().orElseThrow(),
                    Figures.bytes(ours.bytes()),
                    Figures.bytes(peer.bytes())));
        });
        return out.toString();
    }

    /** Writes the chart of each topic as {@code TOPIC.svg}. */
    void writeCharts(Path folder) throws IOException {
        Files.createDirectories(folder);
        Map<String, Map<String, List<Time>>> topics = new LinkedHashMap<>();
        results.forEach((operation, all) -> topics.computeIfAbsent(operation.topic, topic -> new LinkedHashMap<>())
                .put(operation.label, times(all)));
        topics.putAll(traffic.charts());
        topics.remove(NO_CHART);
        Map<String, List<Time>> overview = new LinkedHashMap<>();
        topics.values().forEach(overview::putAll);
        overview.keySet().retainAll(OVERVIEW);
        if (!overview.isEmpty()) {
            topics.put("overview", overview);
        }
        for (Map.Entry<String, Map<String, List<Time>>> topic : topics.entrySet()) {
            Files.writeString(folder.resolve(topic.getKey() + ".svg"), BarChart.svg(topic.getKey(), topic.getValue()));
        }
    }

    static List<Time> times(List<Score> scores) {
        return scores.stream()
                .map(score -> new Time(score.peer().orElse("Clusterwire"), score.nanoseconds(), score.error()))
                .toList();
    }

    /** Returns a text such as {@code 5.1 ± 0.2 ns}. */
    private static String timeWithError(Score score) {
        String time = time(score.nanoseconds());
        double unit = time.endsWith(" ns") ? 1 : 1000;
        return time.replace(" ", " ± " + Figures.error(score.nanoseconds() / unit, score.error() / unit) + " ");
    }

    /** Returns a time with a unit and two significant digits. */
    static String time(double nanoseconds) {
        return nanoseconds < 995 ? Figures.of(nanoseconds) + " ns" : Figures.of(nanoseconds / 1000) + " µs";
    }
}

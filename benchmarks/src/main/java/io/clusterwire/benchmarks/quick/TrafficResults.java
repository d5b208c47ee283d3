package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.benchmarks.quick.MainResults.Time;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The results of the mixed traffic, as a table for heap and direct buffers and as charts for direct buffers. */
@NullMarked
final class TrafficResults {
    private record Kind(boolean isReading, String name, String label) {}

    /** The scores of a kind: ours, then those of all peers, fastest first. Heap buffers may not have been measured. */
    private record Row(Kind kind, List<Score> heap, List<Score> direct) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(true, "status", "read SET, a status"),
            new Kind(true, "integer", "read INCR, 1 to 7 digits"),
            new Kind(true, "bytes", "read GET, 4 to 200 bytes as byte[]"),
            new Kind(true, "string", "read GET, 4 to 200 bytes as String"),
            new Kind(true, "large", "read GET, 50 to 150 kB as byte[]"),
            new Kind(true, "list", "read MGET, 5 to 15 strings"),
            new Kind(true, "map", "read HGETALL, 4 to 12 fields"),
            new Kind(true, "scan", "read SCAN, 5 to 15 keys"),
            new Kind(true, "value", "read mixed replies as RespValue"),
            new Kind(true, "skip", "pass over mixed replies with skip"),
            new Kind(true, "itemLength", "measure mixed replies with itemLength"),
            new Kind(true, "tokens", "read mixed replies as tokens"),
            new Kind(false, "get", "write GET"),
            new Kind(false, "set", "write SET EX, 4 to 200 characters"),
            new Kind(false, "ascii", "write SET, 1 to 3 kB of ASCII"),
            new Kind(false, "chinese", "the same, a tenth of it Chinese"),
            new Kind(false, "large", "write SET, 50 to 150 kB of ASCII"));

    /** The number of kinds. */
    static final int SIZE = KINDS.size();

    private final List<Row> rows = new ArrayList<>();

    TrafficResults(QuickReport report) {
        for (Kind kind : KINDS) {
            Row row = new Row(kind, scores(report, kind, "heap"), scores(report, kind, "direct"));
            if (row.direct.size() > 1) {
                rows.add(row);
            }
        }
    }

    private static List<Score> scores(QuickReport report, Kind kind, String buffer) {
        return report.scores().stream()
                .filter(score -> score.benchmark().equals((kind.isReading ? "Read" : "Write") + "TrafficBenchmark")
                        && score.method().equals("ours")
                        && score.parameters().equals(List.of("buffer=" + buffer, "kind=" + kind.name)))
                .flatMap(ours -> Stream.concat(Stream.of(ours), report.rivals(ours)))
                .toList();
    }

    /** Returns a table in Markdown and an empty line; nothing if no traffic was measured. */
    String markdown() {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder("| work | ratio, heap | ratio, direct | fastest peer | our time |"
                        + " bytes, ours | bytes, peer |\n")
                .append("|---|---:|---:|---|---:|---:|---:|\n");
        boolean hasHeap = rows.stream().allMatch(row -> row.heap.size() > 1);
        double heap = 0;
        double direct = 0;
        for (Row row : rows) {
            Score ours = row.direct.get(0);
            Score peer = row.direct.get(1);
            heap += hasHeap ? Math.log(row.heap.get(0).ratio(row.heap.get(1))) / rows.size() : 0;
            direct += Math.log(ours.ratio(peer)) / rows.size();
            out.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s | %s | %s |\n",
                    row.kind.label,
                    hasHeap ? row.heap.get(0).ratioText(row.heap.get(1)) : "",
                    ours.ratioText(peer),
                    peer.peer().orElseThrow(),
                    MainResults.time(ours.nanoseconds()),
                    Figures.bytes(ours.bytes()),
                    Figures.bytes(peer.bytes())));
        }
        return out
                + String.format(
                        Locale.ROOT,
                        "| **geometric mean** | %s | **%s** | | | | |\n\n",
                        hasHeap ? "**" + Figures.of(Math.exp(heap)) + "**" : "",
                        Figures.of(Math.exp(direct)));
    }

    /** Returns the times of each kind for the topics {@code reading} and {@code writing}. */
    Map<String, Map<String, List<Time>>> charts() {
        Map<String, Map<String, List<Time>>> topics = new LinkedHashMap<>();
        rows.forEach(row -> topics.computeIfAbsent(
                        row.kind.isReading ? "reading" : "writing", topic -> new LinkedHashMap<>())
                .put(row.kind.label, MainResults.times(row.direct)));
        return topics;
    }
}

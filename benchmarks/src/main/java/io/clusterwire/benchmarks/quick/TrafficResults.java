package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.benchmarks.quick.MainResults.Time;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The results of the mixed traffic, as a table for both mixes of buffers, and as charts for that of a client. */
@NullMarked
final class TrafficResults {
    /** Kinds that have a mean in common. */
    private enum Group {
        READING("ReadTrafficBenchmark", "reading"),
        WRITING("WriteTrafficBenchmark", "writing"),
        /** We create no values, whereas the peers must. The work is not equal, so these kinds have no mean. */
        READING_IN_PLACE("ReadTrafficBenchmark", "reading"),
        REQUESTS("ReadRequestTrafficBenchmark", MainResults.NO_CHART),
        REPLIES("WriteReplyTrafficBenchmark", MainResults.NO_CHART);

        private final String benchmark;
        private final String chart;

        Group(String benchmark, String chart) {
            this.benchmark = benchmark;
            this.chart = chart;
        }
    }

    private record Kind(Group group, String name, String label) {}

    /** The scores of a kind: ours, then those of all peers, fastest first. The mix {@code direct} may be missing. */
    private record Row(Kind kind, List<Score> direct, List<Score> client) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(Group.READING, "status", "read SET, a status"),
            new Kind(Group.READING, "integer", "read INCR, 1 to 7 digits"),
            new Kind(Group.READING, "bytes", "read GET, 4 to 200 bytes as byte[]"),
            new Kind(Group.READING, "string", "read GET, 4 to 200 bytes as String"),
            new Kind(Group.READING, "large", "read GET, 50 to 150 kB as byte[]"),
            new Kind(Group.READING, "list", "read MGET, 5 to 15 strings"),
            new Kind(Group.READING, "map", "read HGETALL, 4 to 12 fields"),
            new Kind(Group.READING, "scan", "read SCAN, 5 to 15 keys"),
            new Kind(Group.READING, "value", "read mixed replies as RespValue"),
            new Kind(Group.READING_IN_PLACE, "skip", "pass over mixed replies with skip"),
            new Kind(Group.READING_IN_PLACE, "itemLength", "measure mixed replies with itemLength"),
            new Kind(Group.READING_IN_PLACE, "tokens", "read mixed replies as tokens"),
            new Kind(Group.WRITING, "get", "write GET"),
            new Kind(Group.WRITING, "set", "write SET EX, 4 to 200 characters"),
            new Kind(Group.WRITING, "ascii", "write SET, 1 to 3 kB of ASCII"),
            new Kind(Group.WRITING, "chinese", "the same, a tenth of it Chinese"),
            new Kind(Group.WRITING, "large", "write SET, 50 to 150 kB of ASCII"),
            new Kind(Group.WRITING, "getBytes", "write GET from byte[]"),
            new Kind(Group.WRITING, "setBytes", "write SET, 4 to 200 bytes from byte[]"),
            new Kind(Group.WRITING, "mediumBytes", "write SET, 1 to 5 kB from byte[]"),
            new Kind(Group.REQUESTS, "set", "read a SET request, 4 to 200 bytes"),
            new Kind(Group.REQUESTS, "mset", "read an MSET request, 5 to 15 pairs"),
            new Kind(Group.REPLIES, "status", "write a status"),
            new Kind(Group.REPLIES, "integer", "write an integer, 1 to 7 digits"),
            new Kind(Group.REPLIES, "error", "write an error, MOVED"),
            new Kind(Group.REPLIES, "bytes", "write a string, 4 to 200 bytes"),
            new Kind(Group.REPLIES, "array", "write a list, 5 to 15 strings"),
            new Kind(Group.REPLIES, "valueShort", "write a RespValue: status, integer or string"),
            new Kind(Group.REPLIES, "valueList", "write a RespValue: list, 5 to 15 strings"),
            new Kind(Group.REPLIES, "valueScan", "write a RespValue: SCAN, 5 to 15 keys"),
            new Kind(Group.REPLIES, "valueRange", "write a RespValue: XRANGE, 20 entries"));

    /** The number of kinds. */
    static final int SIZE = KINDS.size();

    private final List<Row> rows = new ArrayList<>();

    TrafficResults(QuickReport report) {
        for (Kind kind : KINDS) {
            Row row = new Row(kind, scores(report, kind, "direct"), scores(report, kind, "client"));
            if (row.client.size() > 1) {
                rows.add(row);
            }
        }
    }

    private static List<Score> scores(QuickReport report, Kind kind, String buffer) {
        return report.scores().stream()
                .filter(score -> score.benchmark().equals(kind.group.benchmark)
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
        StringBuilder out = new StringBuilder("| work | ratio, pipeline | ratio, client | fastest peer | our time |"
                        + " bytes, ours | bytes, peer |\n")
                .append("|---|---:|---:|---|---:|---:|---:|\n");
        boolean hasDirect = rows.stream().allMatch(row -> row.direct.size() > 1);
        for (Group group : Group.values()) {
            List<Row> members =
                    rows.stream().filter(row -> row.kind.group == group).toList();
            members.forEach(row -> out.append(line(row, hasDirect)));
            if (!members.isEmpty() && group != Group.READING_IN_PLACE) {
                out.append(String.format(
                        Locale.ROOT,
                        "| **%s, geometric mean** | %s | %s | | | | |\n",
                        group.name().toLowerCase(Locale.ROOT),
                        hasDirect ? mean(members, Row::direct) : "",
                        mean(members, Row::client)));
            }
        }
        return out.append('\n').toString();
    }

    private static String line(Row row, boolean hasDirect) {
        Score ours = row.client.get(0);
        Score peer = row.client.get(1);
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %s | %s | %s | %s |\n",
                row.kind.label,
                hasDirect ? row.direct.get(0).ratioText(row.direct.get(1)) : "",
                ours.ratioText(peer),
                peer.peer().orElseThrow(),
                MainResults.time(ours.nanoseconds()),
                Figures.bytes(ours.bytes()),
                Figures.bytes(peer.bytes()));
    }

    /** Returns the geometric mean of the ratios in one column, and how many of them are ties. */
    private static String mean(List<Row> members, Function<Row, List<Score>> column) {
        double sumOfLogarithms = 0;
        int ties = 0;
        for (Row row : members) {
            Score ours = column.apply(row).get(0);
            Score peer = column.apply(row).get(1);
            sumOfLogarithms += Math.log(ours.ratio(peer));
            if (ours.ties(peer)) {
                ties++;
            }
        }
        String mean = Figures.of(Math.exp(sumOfLogarithms / members.size()));
        return "**" + mean + "** (ties: " + ties + " of " + members.size() + ")";
    }

    /** Returns the times of each kind by the topic of its chart. */
    Map<String, Map<String, List<Time>>> charts() {
        Map<String, Map<String, List<Time>>> topics = new LinkedHashMap<>();
        rows.forEach(row -> topics.computeIfAbsent(row.kind.group.chart, topic -> new LinkedHashMap<>())
                .put(row.kind.label, MainResults.times(row.client)));
        return topics;
    }
}

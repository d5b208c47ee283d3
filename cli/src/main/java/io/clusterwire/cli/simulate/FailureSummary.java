package io.clusterwire.cli.simulate;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.TextTable;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.simulation.FailureReport;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Prints the reports of all runs as text or JSON. */
final class FailureSummary {
    private static final int MAX_SHOWN = 10;

    private final List<FailureReport> reports;
    private final boolean hasLoss;

    FailureSummary(List<FailureReport> reports, boolean hasLoss) {
        this.reports = reports;
        this.hasLoss = hasLoss;
    }

    static String describe(@Nullable ClusterView view, int size, long nodeTimeout, ServerVersion release) {
        long owners = view == null
                ? 0
                : view.nodes().stream().filter(node -> node.slotCount() > 0).count();
        return Counted.of(size, "node") + (view == null ? "" : ", " + owners + " with slots") + ", node timeout "
                + seconds(nodeTimeout) + ", rules of " + release;
    }

    long recovered() {
        return reports.stream().filter(FailureReport::isRecovered).count();
    }

    void json(long firstSeed, Output out) {
        for (int i = 0; i < reports.size(); i++) {
            FailureReport report = reports.get(i);
            long seed = firstSeed + i;
            out.json(json -> run(seed, report, json));
        }
        out.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("runs", reports.size());
            json.writeNumberProperty("recovered", recovered());
            range("failAfterMillis", times(FailureReport::failAfterMillis), json);
            range("recoveredAfterMillis", times(FailureReport::recoveredAfterMillis), json);
            json.writeNumberProperty("framesPerNodePerSecond", average(FailureReport::framesPerNodePerSecond));
            json.writeNumberProperty(
                    "bytesPerNodePerSecond", Math.round(average(FailureReport::bytesPerNodePerSecond)));
            json.writeEndObject();
        });
    }

    private void run(long seed, FailureReport report, JsonGenerator json) {
        json.writeStartObject();
        json.writeNumberProperty("seed", seed);
        time("failAfterMillis", report.failAfterMillis(), json);
        time("recoveredAfterMillis", report.recoveredAfterMillis(), json);
        json.writeNumberProperty("slotsDown", report.slotsDown().size());
        json.writeArrayPropertyStart("promoted");
        for (NodeId id : report.promoted()) {
            json.writeString(id.toString());
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void time(String name, OptionalLong time, JsonGenerator json) {
        if (time.isPresent()) {
            json.writeNumberProperty(name, time.getAsLong());
        } else {
            json.writeNullProperty(name);
        }
    }

    private static void range(String name, long[] sorted, JsonGenerator json) {
        json.writeObjectPropertyStart(name);
        int last = sorted.length - 1;
        time("min", last < 0 ? OptionalLong.empty() : OptionalLong.of(sorted[0]), json);
        time("median", last < 0 ? OptionalLong.empty() : OptionalLong.of(median(sorted)), json);
        time("max", last < 0 ? OptionalLong.empty() : OptionalLong.of(sorted[last]), json);
        json.writeEndObject();
    }

    private static long median(long[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private long[] times(Function<FailureReport, OptionalLong> time) {
        return reports.stream()
                .map(time)
                .filter(OptionalLong::isPresent)
                .mapToLong(OptionalLong::getAsLong)
                .sorted()
                .toArray();
    }

    /** The mean, with one decimal. */
    private double average(ToDoubleFunction<FailureReport> value) {
        return Math.round(10 * reports.stream().mapToDouble(value).average().orElse(0)) / 10.0;
    }

    void text(@Nullable ClusterView view, Output out) {
        TextTable table = new TextTable();
        if (hasLoss) {
            table.row("time after the last failure", "min", "median", "max");
            row("failure agreed", times(FailureReport::failAfterMillis), table);
            row("all slots served", times(FailureReport::recoveredAfterMillis), table);
            table.print(out);
            out.line("all slots served again in " + recovered() + " of " + reports.size() + " runs");
            lostSlots(out);
            promoted(view, out);
        }
        out.line(String.format(
                Locale.ROOT,
                "bus traffic before: %.1f frames and %.1f kB sent per node and second",
                average(FailureReport::framesPerNodePerSecond),
                average(FailureReport::bytesPerNodePerSecond) / 1000));
    }

    private static void row(String name, long[] sorted, TextTable table) {
        if (sorted.length == 0) {
            table.row(name, "never", "never", "never");
        } else {
            int last = sorted.length - 1;
            table.row(name, seconds(sorted[0]), seconds(median(sorted)), seconds(sorted[last]));
        }
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }

    private void lostSlots(Output out) {
        Map<String, Integer> counts = new TreeMap<>();
        for (FailureReport report : reports) {
            if (!report.isRecovered()) {
                counts.merge(reason(report), 1, Integer::sum);
            }
        }
        counts.forEach((reason, count) -> out.line("  in " + count + " of " + reports.size() + " runs: " + reason));
    }

    private static String reason(FailureReport report) {
        SlotSet down = report.slotsDown();
        if (report.failAfterMillis().isEmpty()) {
            return "too few primaries are left to agree on the failure: no replica can be elected, and the cluster refuses all commands";
        }
        if (down.isEmpty()) {
            return "all slots have an owner, but not every owner accepts commands";
        }
        return Counted.of(down.size(), "slot") + " stay down: no replica of their owner could take over ("
                + (down.rangeCount() <= MAX_SHOWN ? down : down.rangeCount() + " ranges") + ")";
    }

    private void promoted(@Nullable ClusterView view, Output out) {
        Map<String, Integer> counts = new TreeMap<>();
        reports.forEach(report -> report.promoted().forEach(id -> counts.merge(name(view, id), 1, Integer::sum)));
        if (view == null) {
            long promoted = reports.stream()
                    .mapToLong(report -> report.promoted().size())
                    .sum();
            out.line(String.format(Locale.ROOT, "replicas promoted: %.1f per run", (double) promoted / reports.size()));
            return;
        }
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(MAX_SHOWN)
                .forEach(entry -> out.line(
                        "promoted: " + entry.getKey() + " in " + entry.getValue() + " of " + reports.size() + " runs"));
    }

    private static String name(@Nullable ClusterView view, NodeId id) {
        return view == null
                ? id.toString()
                : view.node(id)
                        .filter(node -> node.host() != null)
                        .map(node -> node.host() + ":" + node.portOrTlsPort())
                        .orElse(id.toString());
    }
}

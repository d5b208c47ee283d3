package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.quick.MainResults.Time;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws times as horizontal bars with their errors, for light and dark pages. Each operation has a scale of its own: its longest bar or error bar fills the width. */
final class BarChart {
    private static final int WIDTH = 720;
    private static final int LABEL = 130;
    private static final int LONGEST = 500;
    private static final int BAR = 14;
    private static final int STEP = 18;

    private BarChart() {}

    static String svg(String title, Map<String, List<Time>> operations) {
        StringBuilder bars = new StringBuilder();
        text(bars, "note", 0, 11, "Time for one operation: lower is better");
        int y = 0;
        for (Map.Entry<String, List<Time>> operation : operations.entrySet()) {
            y += 2 * STEP;
            text(bars, "operation", 0, y - 8, operation.getKey());
            double slowest = operation.getValue().stream()
                    .mapToDouble(time -> time.nanoseconds() + time.error())
                    .max()
                    .orElseThrow();
            boolean isFirst = true;
            for (Time time : operation.getValue()) {
                double width = Math.max(1, time.nanoseconds() / slowest * LONGEST);
                text(bars, "library", LABEL - 8, y + BAR - 3, time.library());
                bars.append(String.format(
                        Locale.ROOT,
                        "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\" rx=\"2\"/>%n",
                        isFirst ? "ours" : "other",
                        LABEL,
                        y,
                        width,
                        BAR));
                double from = LABEL + Math.max(0, time.nanoseconds() - time.error()) / slowest * LONGEST;
                double to = LABEL + (time.nanoseconds() + time.error()) / slowest * LONGEST;
                bars.append(String.format(
                        Locale.ROOT, "<path d=\"M%.1f %dv8m0 -4H%.1fm0 -4v8\"/>%n", from, y + BAR / 2 - 4, to));
                text(bars, "time", (int) (to + 6), y + BAR - 3, MainResults.time(time.nanoseconds()));
                isFirst = false;
                y += STEP;
            }
        }
        return """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s %s" width="%s" role="img" \
            aria-label="%s: time by library">
            <style>
            text { font: 12px sans-serif; fill: #24292f }
            path { fill: none; stroke: #24292f }
            .operation { font-weight: bold }
            .library { text-anchor: end }
            .ours { fill: #1a7f5a }
            .other { fill: #a9b4c0 }
            @media (prefers-color-scheme: dark) {
              text { fill: #d0d7de }
              path { stroke: #d0d7de }
              .ours { fill: #3fb68b }
              .other { fill: #57606a }
            }
            </style>
            %s</svg>
            """.formatted(WIDTH, y + 6, WIDTH, title, bars);
    }

    private static void text(StringBuilder out, String kind, int x, int y, String text) {
        out.append(String.format("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>%n", kind, x, y, text));
    }
}

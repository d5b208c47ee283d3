package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.quick.MainResults.Time;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws times as horizontal bars, for light and dark pages. Each operation has a scale of its own: its longest bar fills the width. */
final class BarChart {
    private static final int WIDTH = 720;
    private static final int LABEL = 130;
    private static final int LONGEST = 500;
    private static final int BAR = 14;
    private static final int STEP = 18;

    private BarChart() {}

    static String svg(String title, Map<String, List<Time>> operations) {
        StringBuilder bars = new StringBuilder();
        int y = 0;
        for (Map.Entry<String, List<Time>> operation : operations.entrySet()) {
            y += 2 * STEP;
            text(bars, "operation", 0, y - 8, operation.getKey());
            double slowest = operation.getValue().stream()
                    .mapToDouble(Time::nanoseconds)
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
                text(bars, "time", (int) (LABEL + width + 6), y + BAR - 3, MainResults.time(time.nanoseconds()));
                isFirst = false;
                y += STEP;
            }
        }
        return """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%d" role="img" aria-label="%s: time by library">
            <style>
            text { font: 12px sans-serif; fill: #24292f }
            .operation { font-weight: bold }
            .library { text-anchor: end }
            .ours { fill: #1a7f5a }
            .other { fill: #a9b4c0 }
            @media (prefers-color-scheme: dark) {
              text { fill: #d0d7de }
              .ours { fill: #3fb68b }
              .other { fill: #57606a }
            }
            </style>
            %s</svg>
            """.formatted(WIDTH, y + 6, WIDTH, title, bars);
    }

    private static void text(StringBuilder out, String kind, int x, int y, String text) {
        out.append(String.format("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>%n", kind, x, y, text));
    }
}

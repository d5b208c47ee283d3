package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.benchmarks.Ratios;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The time of a rival divided by ours.
 *
 * @param error the distance from the value to the farther end of its interval
 */
@NullMarked
record Ratio(double value, double error, boolean isTie, String text) {
    static Ratio of(Score rival, Score ours) {
        boolean paired = rival.paired()
                && ours.paired()
                && rival.forks().size() == ours.forks().size();
        return paired ? ofRounds(rival.forks(), ours.forks()) : ofMeans(rival, ours);
    }

    /** The median and the range of the JVMs. */
    private static Ratio ofRounds(List<List<Double>> rival, List<List<Double>> ours) {
        double[] jvms = IntStream.range(0, ours.size())
                .mapToDouble(jvm -> medianOfRounds(rival.get(jvm), ours.get(jvm)))
                .sorted()
                .toArray();
        double median = Ratios.median(Arrays.stream(jvms));
        double lowest = jvms[0];
        double highest = jvms[jvms.length - 1];
        boolean isTie = lowest <= 1 && 1 <= highest;
        String text = Figures.of(median) + " (" + Figures.of(lowest) + " to " + Figures.of(highest) + ")";
        return new Ratio(median, Math.max(median - lowest, highest - median), isTie, isTie ? "tie, " + text : text);
    }

    /** Dividing within a round cancels the drift of the machine, which slows down both libraries alike. */
    private static double medianOfRounds(List<Double> rival, List<Double> ours) {
        return Ratios.median(IntStream.range(0, ours.size()).mapToDouble(round -> rival.get(round) / ours.get(round)));
    }

    /** The relative errors are added, so that the interval covers the extremes of both times. */
    private static Ratio ofMeans(Score rival, Score ours) {
        double value = rival.nanoseconds() / ours.nanoseconds();
        double error = value * (ours.error() / ours.nanoseconds() + rival.error() / rival.nanoseconds());
        boolean isTie = Math.abs(ours.nanoseconds() - rival.nanoseconds()) <= ours.error() + rival.error();
        String text = Figures.of(value) + " ± " + Figures.error(value, error);
        return new Ratio(value, error, isTie, isTie ? "tie (" + text + ")" : text);
    }
}

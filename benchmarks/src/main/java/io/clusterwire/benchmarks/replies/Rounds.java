package io.clusterwire.benchmarks.replies;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.benchmarks.Ratios;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Measures the CPU time of Jedis divided by ours, for each {@link Cell}.
 *
 * <p>Each round runs every cell with both libraries in turn, so the compiler cannot specialize code for one input. The
 * first half of the rounds is not counted. The result of a JVM is the median of the ratios of the others. JVMs compile
 * the same code differently, so a cell is the median of several JVMs, which run one after another.
 */
final class Rounds {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int DEFAULT_ROUNDS = 20;
    private static final int DEFAULT_JVMS = 3;
    private static final String COUNT = "[1-9][0-9]{0,5}";

    private final @Nullable Object[] kept = new Object[16];
    private int results;

    @SuppressWarnings("UnnecessaryLambda") // One class for all readers keeps its call monomorphic.
    private final Consumer<@Nullable Object> sink = result -> kept[results++ & 15] = result;

    private Rounds() {}

    /** {@return whether the arguments of a script are {@code [REGEX [ROUNDS [JVMS]]]}} */
    static boolean accepts(String[] args) {
        return args.length <= 3 && Arrays.stream(args).skip(1).allMatch(count -> count.matches(COUNT));
    }

    /** {@return the regular expression that selects the rows} */
    static String rows(String[] args) {
        return args.length > 0 ? args[0] : "";
    }

    /** {@return the ratios of each JVM} The program gets the regular expression and the number of rounds. */
    static List<double[]> inNewJvms(Class<?> program, String... args) throws IOException, InterruptedException {
        String rounds = args.length > 1 ? args[1] : Integer.toString(DEFAULT_ROUNDS);
        int jvms = args.length > 2 ? Integer.parseInt(args[2]) : DEFAULT_JVMS;
        List<double[]> runs = new ArrayList<>();
        for (int jvm = 1; jvm <= jvms; jvm++) {
            System.err.println("JVM " + jvm + " of " + jvms);
            runs.add(Ratios.fromNewJvm(program, rows(args), rounds));
        }
        return runs;
    }

    /** Measures the cells in this JVM, reports their ratios and releases them. */
    static void report(List<Cell> cells, int rounds) throws IOException {
        for (double ratio : new Rounds().measure(cells, rounds)) {
            Ratios.report(ratio);
        }
        for (Cell cell : cells) {
            cell.release();
        }
    }

    private double[] measure(List<Cell> cells, int rounds) throws IOException {
        double[][] ratios = new double[cells.size()][rounds];
        for (int round = 0; round < rounds; round++) {
            for (int cell = 0; cell < cells.size(); cell++) {
                cells.get(cell).renewBuffer();
                boolean oursFirst = round % 2 == 0;
                double first = nanoseconds(cells.get(cell), oursFirst);
                double second = nanoseconds(cells.get(cell), !oursFirst);
                ratios[cell][round] = oursFirst ? second / first : first / second;
            }
        }
        return Arrays.stream(ratios)
                .mapToDouble(all -> Ratios.median(Arrays.stream(all, rounds / 2, rounds)))
                .toArray();
    }

    /** The first pass loads the caches and is not counted. */
    private long nanoseconds(Cell cell, boolean ours) throws IOException {
        long start = 0;
        for (int pass = 0; pass < 2; pass++) {
            start = THREADS.getCurrentThreadCpuTime();
            if (ours) {
                cell.ours(sink);
            } else {
                cell.jedis(sink);
            }
        }
        return THREADS.getCurrentThreadCpuTime() - start;
    }

    /** {@return a row of a table in Markdown} */
    static String row(String name, double[] ratios) {
        StringBuilder out = new StringBuilder("| " + name + " |");
        Arrays.stream(ratios).forEach(ratio -> out.append(" " + Figures.of(ratio) + " |"));
        return out.append('\n').toString();
    }
}

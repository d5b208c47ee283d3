package io.clusterwire.benchmarks;

import io.clusterwire.benchmarks.TextKeyJvm.Use;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The program of {@code text-keys.sh}: prints the CPU time of the fastest peer divided by ours, for the slot of a
 * {@code String} and for writing its GET. A row is a {@link TextKey}, and a column is a {@link Use} of the JVM.
 */
@NullMarked
public final class CompareTextKeys {
    private CompareTextKeys() {}

    /** The ratios are in the order of the kinds of the use. */
    record Column(String work, Use use, List<Double> ratios) {
        String title() {
            return work + ", " + (use == Use.ASCII ? use.name() : use.name().toLowerCase(Locale.ROOT));
        }

        String cell(TextKey kind) {
            int index = use.kinds().indexOf(kind);
            return index < 0 ? "" : Figures.of(ratios.get(index));
        }

        String mean(boolean ascii) {
            OptionalDouble mean = IntStream.range(0, ratios.size())
                    .filter(index -> use.kinds().get(index).ascii == ascii)
                    .mapToDouble(index -> Math.log(ratios.get(index)))
                    .average();
            return mean.isPresent() ? Figures.of(Math.exp(mean.getAsDouble())) : "";
        }
    }

    /** The optional arguments are the numbers of rounds, and of JVMs for each use. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length > 2 || !Arrays.stream(args).allMatch(count -> count.matches("[1-9][0-9]{0,5}"))) {
            System.err.println("usage: text-keys.sh [ROUNDS [JVMS]], where both are positive numbers");
            System.exit(1);
        }
        String rounds = args.length > 0 ? args[0] : "12";
        int jvms = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        List<Column> hashing = new ArrayList<>();
        List<Column> writing = new ArrayList<>();
        for (Use use : Use.values()) {
            List<double[]> runs = new ArrayList<>();
            for (int jvm = 1; jvm <= jvms; jvm++) {
                System.err.println(use + ": JVM " + jvm + " of " + jvms);
                runs.add(Ratios.fromNewJvm(TextKeyJvm.class, use.name(), rounds));
            }
            List<Double> ratios = Arrays.stream(Ratios.medians(runs)).boxed().toList();
            int kinds = use.kinds().size();
            hashing.add(new Column("slot", use, ratios.subList(0, kinds)));
            writing.add(new Column("write", use, ratios.subList(kinds, ratios.size())));
        }
        System.out.print(table(Stream.concat(hashing.stream(), writing.stream()).toList()));
    }

    /** {@return a table in Markdown} */
    static String table(List<Column> columns) {
        StringBuilder out = new StringBuilder(row("keys", columns, Column::title));
        out.append("|---|").append("---:|".repeat(columns.size())).append('\n');
        for (TextKey kind : TextKey.values()) {
            out.append(row(kind.label, columns, column -> column.cell(kind)));
        }
        out.append(row("**geometric mean of the ASCII keys**", columns, column -> column.mean(true)));
        return out + row("**geometric mean of the other keys**", columns, column -> column.mean(false));
    }

    private static String row(String name, List<Column> columns, Function<Column, String> cell) {
        return columns.stream().map(cell).collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
    }
}

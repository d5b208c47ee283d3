package io.clusterwire.benchmarks.replies;

import io.clusterwire.benchmarks.Ratios;
import io.clusterwire.benchmarks.replies.PushCell.Reader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The program of {@code pushes.sh}: prints the CPU time of Jedis divided by ours, for each {@link PushKind} and
 * {@link Reader}. {@link Rounds} has the method.
 */
public final class ComparePushes {
    private ComparePushes() {}

    /** The optional arguments are a regular expression that selects rows, and the numbers of rounds and JVMs. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<PushKind> kinds = kinds(Rounds.rows(args));
        if (kinds.isEmpty() || !Rounds.accepts(args)) {
            System.err.println(
                    "usage: pushes.sh [REGEX [ROUNDS [JVMS]]], where REGEX matches one of " + PushKind.all());
            System.exit(1);
        }
        System.out.print(table(kinds, Rounds.inNewJvms(OneJvm.class, args)));
    }

    static List<PushKind> kinds(String regex) {
        Pattern rows = Pattern.compile(regex);
        return PushKind.all().stream()
                .filter(kind -> rows.matcher(kind.toString()).find())
                .toList();
    }

    /** Prints a line for each cell. The arguments are the regular expression and the number of rounds. */
    static final class OneJvm {
        private OneJvm() {}

        public static void main(String[] args) throws IOException {
            List<Cell> cells = new ArrayList<>();
            for (PushKind kind : kinds(args[0])) {
                ReplyKind.Replies pushes = kind.pushes();
                for (Reader reader : Reader.values()) {
                    cells.add(new PushCell(pushes, reader));
                }
            }
            Rounds.report(cells, Integer.parseInt(args[1]));
        }
    }

    /** {@return a table in Markdown, with the median of the runs in each cell} */
    static String table(List<PushKind> kinds, List<double[]> runs) {
        double[] ratios = Ratios.medians(runs);
        int columns = Reader.values().length;
        StringBuilder out = new StringBuilder("| pushes |");
        for (Reader reader : Reader.values()) {
            out.append(' ').append(reader.label).append(" |");
        }
        out.append("\n|---|").append("---:|".repeat(columns)).append('\n');
        for (int i = 0; i < kinds.size(); i++) {
            double[] row = Arrays.copyOfRange(ratios, i * columns, (i + 1) * columns);
            out.append(Rounds.row(kinds.get(i).toString(), row));
        }
        return out.toString();
    }
}

package io.clusterwire.cli.capture;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.ExitStatus;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Counts what was not decoded, and keeps the first place of each kind. */
public final class Losses {
    private record Count(long number, String first) {
        Count plus(Count later) {
            return new Count(number + later.number, first);
        }
    }

    private final Map<Loss, Count> counts = new EnumMap<>(Loss.class);

    Losses() {}

    /** Counts one loss at the place {@code where}. */
    public void add(Loss loss, String where) {
        counts.merge(loss, new Count(1, where), Count::plus);
    }

    /** Counts one loss in a stream. */
    public void add(Loss loss, Flow flow, Stamp stamp) {
        add(loss, "packet " + stamp.packet() + ", " + flow);
    }

    void remove(Loss loss) {
        counts.remove(loss);
    }

    /** Adds the counts of {@code other} whose kind is in {@code only}. */
    void addAll(Losses other, Set<Loss> only) {
        other.counts.forEach((loss, count) -> {
            if (only.contains(loss)) {
                counts.merge(loss, count, Count::plus);
            }
        });
    }

    /** Reports a sentence for each kind, and returns the exit status. */
    int report(String tcpdump, Consumer<String> sentences) {
        counts.forEach((loss, count) -> sentences.accept(
                (Counted.of(count.number, loss.unit) + " " + loss.cause + (count.number == 1 ? " (" : " (such as ")
                                + count.first + "). " + loss.remedy.replace("TCPDUMP", tcpdump))
                        .strip()));
        return counts.keySet().stream().mapToInt(loss -> loss.status).reduce(ExitStatus.OK, ExitStatus::gravest);
    }
}

package io.clusterwire.nodes.internal.dump.parse;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.Problems;
import java.util.List;

/** Refuses a listing of which nothing could be read. */
final class ReadableDump {
    private ReadableDump() {}

    /** Returns the dump, or throws the first serious problem if the content is empty and there are problems. */
    static Dump of(Dump.Content content, String form, Problems problems) {
        if (isEmpty(content) && !problems.toList().isEmpty()) {
            List<Problem> all = problems.toList();
            throw new TopologyException(
                    all.stream().filter(ReadableDump::isOfContent).findFirst().orElse(all.get(0)));
        }
        return new Dump(content, form, problems.toList());
    }

    private static boolean isEmpty(Dump.Content content) {
        return (content instanceof Dump.Nodes nodes
                        && nodes.view().nodes().isEmpty()
                        && nodes.view().vars().isEmpty())
                || (content instanceof Dump.Slots slots && slots.entries().isEmpty())
                || (content instanceof Dump.Shards shards && shards.shards().isEmpty())
                || (content instanceof Dump.Links links && links.links().isEmpty())
                || (content instanceof Dump.Info info && info.info().values().isEmpty())
                || content instanceof Dump.Empty;
    }

    /** Whether a problem concerns the listing itself, not the way the text was copied. */
    private static boolean isOfContent(Problem problem) {
        return !problem.code().equals(Problem.CARRIAGE_RETURN)
                && !problem.code().equals(Problem.VERBATIM_PREFIX)
                && !problem.code().equals(Problem.QUOTED_TEXT);
    }
}

package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.check.Diagnosis.Action;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.repairs.Repair;
import java.util.List;
import java.util.regex.Pattern;

/** The words for repairs and their commands, in the text of a report and on the page of a map. */
final class RepairWords {
    /** Some commands without a risk change the cluster too. */
    private static final Pattern READS =
            Pattern.compile("CLUSTER COUNTKEYSINSLOT | (CLUSTER NODES|CLUSTER MYID|INFO replication|INFO keyspace)$");

    private RepairWords() {}

    /** What a repair does and risks. Several repairs must be of one kind and risk. */
    static String heading(List<Repair> alike, boolean isFirst) {
        Action action = alike.get(0).action();
        String condition = action.onlyIfGone() ? ", only if the nodes that do not reply will never return" : "";
        Risk level = risk(alike.get(0));
        String risk = level == Risk.NONE ? "no risk" : "risk of " + consequence(level);
        return (isFirst ? "Repair (" : "After that (") + risk + ")" + condition + ": " + summary(alike);
    }

    /** The MEET of an empty node loses no keys. Only the script allows for keys that the node has got since. */
    private static Risk risk(Repair repair) {
        return repair.isMeet()
                ? repair.steps().get(repair.steps().size() - 1).risk()
                : repair.action().risk();
    }

    private static String summary(List<Repair> alike) {
        String first = alike.get(0).action().summary();
        if (alike.get(0).isMeet()) {
            String all = alike.get(0).kind() == Repair.Kind.MEET_AGAIN
                    ? "Let a peer meet each node again, so that the node lists its new address."
                    : "Introduce each node to a peer that does not know its address.";
            return (alike.size() == 1 ? first : all)
                    + " If an address belongs to another cluster, "
                    + (risk(alike.get(0)) == Risk.DATA_LOSS
                            ? "the clusters merge, and keys are lost."
                            : "the empty node joins that one.");
        }
        return alike.size() == 1 ? first : first + " There are " + alike.size() + " such repairs.";
    }

    static boolean isCheck(RepairStep step) {
        return step.risk() == Risk.NONE && READS.matcher(step.command()).find();
    }

    /** Marks a command as a check, or with its risk. */
    static String mark(RepairStep step) {
        if (step.risk() == Risk.NONE) {
            return isCheck(step) ? "Check" : "No risk";
        }
        return "Risk of " + consequence(step.risk());
    }

    static String note(RepairStep step) {
        return mark(step) + ": " + step.note();
    }

    private static String consequence(Risk risk) {
        return risk == Risk.DATA_LOSS ? "data loss" : "an outage";
    }
}

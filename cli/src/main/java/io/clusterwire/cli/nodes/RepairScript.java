package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.ShellScript;
import io.clusterwire.nodes.internal.ShellWords;
import io.clusterwire.nodes.internal.check.facts.Details;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the repairs of a diagnosis as a shell script: the steps, and then the functions that they use. */
final class RepairScript {
    private static final String HEAD = """
        # Without --allow, this script is a dry run of the repair of a cluster. The options follow the steps.
        # shellcheck disable=SC2016,SC2034,SC2317,SC2329 # awk programs in variables; shared functions; indirect calls
        set -fu

        # step RISK TEXT FUNCTION ARGUMENTS
        steps() {
        """;
    private static final String USAGE = """
        }

        #   sh repair.sh                    dry run: says what each step would do and discard, and lists obstacles
        #   sh repair.sh --allow outage     runs steps that can interrupt service for a moment
        #   sh repair.sh --allow data-loss  also runs steps that can lose keys or writes
        #   --gone                          confirms that the nodes that do not reply will never return
        #   --skip STEP                     leaves out the step with this number
        #
        # CLUSTER MEET needs --allow data-loss even for a node that was empty in the dump: it may have keys by now.
        #
        # The script stops before it discards a copy of a shard that it knows to be larger or newer. It cannot always
        # know which copy is newer, for example after a restart from an append-only file. The dry run then says
        # "not checked": compare the copies yourself before you allow data-loss. These options choose a copy:
        #
        #   --keep HOST:PORT                the copy of this node wins
        #   --merge HOST:PORT               copies the keys that only this stray node has into the cluster
        #   --discard HOST:PORT             the copy of this node may be lost
        #
        # Each step checks the ids of its nodes, its conditions and every reply. The script stops at the first refusal.
        # If only the replica of one shard is the reason, it first repairs the other shards if that is safe.
        # It can be interrupted and run again. REPLY_SECONDS (15) limits each reply, WAIT_SECONDS (600) each wait.
        # ALLOW_EVICTION=1 moves keys that do not fit. KEEP_OWNER_COPY=1 resolves BUSYKEY with the values that clients read.
        # DEL is for the second copy of a key that two nodes have (BUSYKEY), never for the copy that clients read.
        # Password: set REDISCLI_AUTH.
        """;
    private static final String NO_COMMAND =
            "No command to run. clusterwire nodes check without --repair prints the state and the advice.";
    private static final List<String> FILES = List.of(
            "steps",
            "add-slots",
            "copies",
            "fail-over",
            "forget",
            "gather",
            "introduce",
            "meet",
            "merge",
            "owners",
            "promote",
            "rejoin",
            "replace-shard",
            "replicate",
            "restore",
            "unmark",
            "withdraw");

    private RepairScript() {}

    /** The functions of all repairs. */
    static ShellScript functions(String cli) {
        ShellScript script = new ShellScript(cli).withMoves();
        FILES.forEach(file -> script.include(RepairScript.class, "repair/" + file + ".sh"));
        return script;
    }

    static String of(Diagnosis diagnosis, Collection<Observation> observations) {
        List<Diagnosis.Action> actions = diagnosis.actions();
        String warning = warning(diagnosis.report());
        if (actions.isEmpty()) {
            return "#!/bin/sh\n" + warning + print(NO_COMMAND);
        }
        ShellScript script = functions(diagnosis.cli());
        Map<String, String> changes = new HashMap<>();
        StringBuilder top = new StringBuilder(HEAD);
        int number = 0;
        for (Diagnosis.Action action : actions) {
            top.append("# Step " + ++number + "\n")
                    .append(changes.computeIfAbsent(action.name(), script::changes))
                    .append("\nstep " + action.risk() + " "
                            + word(action.summary().replace("…", "...")))
                    .append(" \\\n    " + (action.onlyIfGone() ? "if_gone " : "") + action.name());
            action.arguments().forEach(argument -> top.append(' ').append(word(argument)));
            top.append('\n');
        }
        boolean losing = actions.stream().anyMatch(action -> action.risk() == Risk.DATA_LOSS);
        String start = "run_steps " + actions.size() + " " + (losing ? Risk.DATA_LOSS : Risk.OUTAGE);
        if (diagnosis.report().findings().anyMatch(each -> each.details().containsKey(Finding.DETAIL_RESTART_RISK))) {
            start += "\n[ \"$gone\" = yes ] || say \"$restart_advice\"";
        }
        return script.write(top + USAGE, KnownCluster.assignments(actions, observations) + warning + start);
    }

    /** The codes of the findings whose repair the script lacks because a replica has the only copy. */
    private static List<String> withheld(CheckReport report) {
        return report.findings()
                .filter(finding -> finding.details().containsKey(Details.WITHHELD_FOR))
                .map(Finding::code)
                .filter(code -> !code.equals(Finding.REPLICA_NOT_SYNCED)) // It has only advice, never a repair.
                .distinct()
                .toList();
    }

    /** Commands that print which replicas have the only copy of a shard, and the remedy. */
    private static String warning(CheckReport report) {
        List<Finding> replicas = report.findings()
                .filter(finding -> finding.details().containsKey(Details.ONLY_COPY))
                .toList();
        if (replicas.isEmpty()) {
            return "";
        }
        List<String> withheld = withheld(report);
        String heading = withheld.isEmpty()
                ? "Before any repair, decide whether to keep the only copy of a shard."
                : "The repair of " + String.join(" and ", withheld) + " is withheld, because it can lose keys.";
        StringBuilder commands = new StringBuilder(print(heading + " The dump shows:"));
        replicas.forEach(replica -> commands.append(print("  " + replica.message())));
        return commands + print("  " + replicas.get(0).advice());
    }

    private static String print(String line) {
        return "printf '%s\\n' " + word(line) + "\n";
    }

    private static String word(String text) {
        return ShellWords.quote(EscapedText.harmless(text));
    }
}

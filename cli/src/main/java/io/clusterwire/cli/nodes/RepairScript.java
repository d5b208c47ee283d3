package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.ShellScript;
import io.clusterwire.nodes.internal.ShellWords;
import java.util.stream.Collectors;

/** Writes the repairs of a diagnosis as a shell script: the functions that they need, then one step for each. */
final class RepairScript {
    private static final String USAGE = """
        Repairs a cluster. The steps are at the end of this file.

          sh repair.sh                    dry run: says what each step would do and discard
          sh repair.sh --allow outage     runs steps that can interrupt service for a moment
          sh repair.sh --allow data-loss  also runs steps that can lose keys or writes
          --gone                          confirms that the nodes that do not reply will never return

        No step discards the larger or newer copy of a shard unless you name a node:

          --keep HOST:PORT                the copy of this node wins
          --merge HOST:PORT               copies the keys that only this stray node has into the cluster
          --discard HOST:PORT             the copy of this node may be lost

        Each step checks the ids of its nodes, its conditions and every reply. The script stops at the first refusal.
        It can be interrupted and run again. REPLY_SECONDS (15) limits each reply, WAIT_SECONDS (600) each wait.
        ALLOW_EVICTION=1 moves keys that do not fit. KEEP_OWNER_COPY=1 resolves BUSYKEY with the values that clients read.
        """;

    private RepairScript() {}

    static String of(Diagnosis diagnosis) {
        if (diagnosis.actions().isEmpty()) {
            return "#!/bin/sh\nprintf '%s\\n' 'No command to run. clusterwire nodes check without --repair prints the state and the advice.'\n";
        }
        ShellScript script = new ShellScript(USAGE, diagnosis.cli()).withGuards();
        include(script, "steps");
        diagnosis.actions().forEach(action -> define(script, action.name()));
        for (Diagnosis.Action action : diagnosis.actions()) {
            script.line("\nstep " + action.risk() + " " + word(action.summary().replace("…", "...")) + " \\");
            script.line("    " + (action.onlyIfGone() ? "if_gone " : "") + action.name() + " "
                    + action.arguments().stream().map(RepairScript::word).collect(Collectors.joining(" ")));
        }
        boolean losing = diagnosis.actions().stream().anyMatch(action -> action.risk() == Risk.DATA_LOSS);
        return script.line("\nconclude " + (losing ? Risk.DATA_LOSS : Risk.OUTAGE))
                .toString();
    }

    private static void define(ShellScript script, String function) {
        switch (function) {
            case "finish_move" -> script.withKeyMoves();
            case "meet", "meet_if_there" -> include(script, "introduce", "meet");
            case "rejoin" -> include(script, "introduce", "copies", "merge", "rejoin");
            case "promote", "restore" -> include(script, "introduce", "copies", "add-slots", "promote", "restore");
            case "assign", "claim" -> include(script, "copies", "add-slots", "owners");
            case "replace_shard" -> include(script, "copies", "add-slots", "owners", "replace-shard");
            case "replicate" -> include(script, "copies", "replicate");
            case "gather" -> include(script.withKeyMoves(), "gather");
            default -> include(script, function.replace('_', '-'));
        }
    }

    private static void include(ShellScript script, String... files) {
        for (String file : files) {
            script.include(RepairScript.class, "repair/" + file + ".sh");
        }
    }

    private static String word(String text) {
        return ShellWords.quote(EscapedText.harmless(text));
    }
}

package io.clusterwire.nodes.check;

import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.Locale;

/**
 * One repair in both forms: an action for a script, and commands for a person.
 *
 * @param kind what it does
 * @param subject what it repairs: of repairs of one kind and subject, which several views give, the first is carried out
 * @param action the form for a script
 * @param steps the form for a person
 */
record Repair(Kind kind, Object subject, Diagnosis.Action action, List<RepairStep> steps) {
    /** In the order to run them: links between nodes, owners of slots, second copies, then what is not urgent. */
    enum Kind {
        MEET,
        MEET_IF_THERE,
        RESTORE,
        PROMOTE,
        REPLACE_SHARD,
        UNMARK,
        WITHDRAW,
        FINISH_MOVE,
        CLAIM,
        ASSIGN,
        REJOIN,
        GATHER,
        REPLICATE,
        FAIL_OVER,
        FORGET
    }

    static Repair of(Kind kind, Object subject, Risk risk, String summary, List<?> arguments, List<RepairStep> steps) {
        String name = kind.name().toLowerCase(Locale.ROOT);
        List<String> words = arguments.stream().map(Repair::word).toList();
        return new Repair(kind, subject, new Diagnosis.Action(name, words, risk, summary, false), steps);
    }

    private static String word(Object argument) {
        if (argument instanceof NodeCli node) {
            return node.id() + "@" + node.address();
        }
        return argument instanceof SlotSet slots ? slots.toString(",") : argument.toString();
    }

    Repair onlyIfGone(boolean only) {
        return new Repair(
                kind,
                subject,
                new Diagnosis.Action(action.name(), action.arguments(), action.risk(), action.summary(), only),
                steps);
    }
}

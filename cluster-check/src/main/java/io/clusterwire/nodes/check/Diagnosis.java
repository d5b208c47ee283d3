package io.clusterwire.nodes.check;

import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.repairs.RepairPlan;
import java.util.List;

/** A report, and its repairs as one sequence for a program that carries them out. Immutable, safe to share. */
public final class Diagnosis {
    private final CheckReport report;
    private final String cli;
    private final List<Action> actions;

    /**
     * One repair. Whoever carries it out checks its conditions at the nodes first: the views can be out of date.
     *
     * @param name the kind of repair, a function of the script of {@code clusterwire nodes check --repair}; an open set
     * @param arguments the arguments of that function, not quoted: nodes as {@code ID@HOST:PORT}, slots as {@code 0-99,200}
     * @param risk what it can cause
     * @param summary what it does, a sentence for an operator
     * @param onlyIfGone whether it is right only if a node that does not reply will never return
     */
    public record Action(String name, List<String> arguments, Risk risk, String summary, boolean onlyIfGone) {
        /**
         * Copies the list.
         *
         * @param name the component
         * @param arguments the component
         * @param risk the component
         * @param summary the component
         * @param onlyIfGone the component
         */
        public Action {
            arguments = List.copyOf(arguments);
        }
    }

    Diagnosis(CheckReport report, String cli, RepairPlan actions) {
        this.report = report;
        this.cli = cli;
        this.actions = actions;
    }

    /** {@return the state and the findings} */
    public CheckReport report() {
        return report;
    }

    /** {@return the shell words that reach a node, with the TLS options that the input shows} */
    public String cli() {
        return cli;
    }

    /** {@return the repairs of all findings, each once, in the order to run them; unmodifiable} */
    public List<Action> actions() {
        return actions;
    }
}

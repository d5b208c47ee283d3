package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Diagnosis.Action;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/**
 * The list of {@link Diagnosis#actions()}. It also knows which commands of a finding belong to which action: the
 * command line needs that, and the API does not offer it. Immutable.
 */
public final class RepairPlan extends AbstractList<Action> implements RandomAccess {
    private final List<Action> actions;
    private final Map<List<RepairStep>, List<Repair>> byCommands;
    private final WithheldMeets withheldMeets;

    RepairPlan(List<Action> actions, Map<List<RepairStep>, List<Repair>> byCommands, WithheldMeets withheldMeets) {
        this.actions = List.copyOf(actions);
        this.byCommands = Map.copyOf(byCommands);
        this.withheldMeets = withheldMeets;
    }

    /** The plan of a diagnosis. */
    public static RepairPlan of(Diagnosis diagnosis) {
        return (RepairPlan) diagnosis.actions();
    }

    /** The plans of several clusters, one after the other. */
    public static RepairPlan join(List<RepairPlan> plans) {
        List<Action> actions = new ArrayList<>();
        Map<List<RepairStep>, List<Repair>> byCommands = new HashMap<>();
        WithheldMeets meets = WithheldMeets.NONE;
        for (RepairPlan plan : plans) {
            actions.addAll(plan.actions);
            byCommands.putAll(plan.byCommands);
            meets = meets.plus(plan.withheldMeets);
        }
        return new RepairPlan(actions, byCommands, meets);
    }

    /** Further actions, which are not in this list. */
    public WithheldMeets withheldMeets() {
        return withheldMeets;
    }

    /** The repairs of a finding that the actions carry out. One that another view does differently is left out. */
    public List<Repair> repairsOf(Finding finding) {
        return byCommands.getOrDefault(finding.repair(), List.of());
    }

    @Override
    public Action get(int index) {
        return actions.get(index);
    }

    @Override
    public int size() {
        return actions.size();
    }
}

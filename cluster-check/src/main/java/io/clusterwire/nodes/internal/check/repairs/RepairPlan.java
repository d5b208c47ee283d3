package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Diagnosis.Action;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The list of {@link Diagnosis#actions()}. It also knows which steps of a finding belong to which action: the
 * command line needs that, and the API does not offer it. Immutable.
 */
public final class RepairPlan extends AbstractList<Action> implements RandomAccess {
    private final List<Action> actions;
    private final Map<RepairStep, Repair> bySteps = new HashMap<>();
    private final WithheldMeets withheldMeets;
    private final boolean collected;

    RepairPlan(List<Action> actions, Collection<Repair> repairs, WithheldMeets withheldMeets, boolean collected) {
        this.actions = List.copyOf(actions);
        repairs.forEach(repair -> bySteps.putIfAbsent(repair.step(), repair));
        this.withheldMeets = withheldMeets;
        this.collected = collected;
    }

    /** The plan of a diagnosis. */
    public static RepairPlan of(Diagnosis diagnosis) {
        return (RepairPlan) diagnosis.actions();
    }

    /** The plans of several clusters, one after the other. */
    public static RepairPlan join(List<RepairPlan> plans) {
        List<Action> actions = new ArrayList<>();
        List<Repair> repairs = new ArrayList<>();
        WithheldMeets meets = WithheldMeets.NONE;
        for (RepairPlan plan : plans) {
            actions.addAll(plan.actions);
            repairs.addAll(plan.bySteps.values());
            meets = meets.plus(plan.withheldMeets);
        }
        return new RepairPlan(actions, repairs, meets, plans.stream().allMatch(RepairPlan::isCollected));
    }

    /** Further actions, which are not in this list. */
    public WithheldMeets withheldMeets() {
        return withheldMeets;
    }

    /** Whether the input is one whole run of the collect script. Other input has no repairs. */
    public boolean isCollected() {
        return collected;
    }

    /** The repairs behind the steps of a finding. */
    public List<Repair> repairsOf(Finding finding) {
        return finding.repair().stream()
                .map(step -> Objects.requireNonNull(bySteps.get(step)))
                .toList();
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

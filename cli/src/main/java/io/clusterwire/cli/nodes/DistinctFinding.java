package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.internal.check.repairs.Repair;
import io.clusterwire.nodes.internal.check.repairs.RepairPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A finding that one or several views have in the same words.
 *
 * @param finding the copy to show: one with commands, if there is any. An older view or an excerpt has none
 * @param views the names of the views that have it
 * @param repairs the repairs of all copies that the script carries out
 */
record DistinctFinding(Finding finding, Set<String> views, List<Repair> repairs) {
    /** The findings of a report, in its order. */
    static List<DistinctFinding> of(CheckReport report, RepairPlan plan) {
        Map<List<Object>, List<Finding>> copies = new LinkedHashMap<>();
        report.findings()
                .forEach(each -> copies.computeIfAbsent(
                                List.of(each.severity(), each.code(), each.slots(), each.message()),
                                key -> new ArrayList<>())
                        .add(each));
        return copies.values().stream().map(alike -> merge(alike, plan)).toList();
    }

    private static DistinctFinding merge(List<Finding> copies, RepairPlan plan) {
        Set<String> views = new LinkedHashSet<>();
        Set<Repair> repairs = new LinkedHashSet<>();
        for (Finding copy : copies) {
            if (copy.details().get(Finding.DETAIL_VIEW) instanceof String view) {
                views.add(view);
            }
            plan.repairsOf(copy).stream()
                    .filter(each -> !each.steps().isEmpty())
                    .forEach(repairs::add);
        }
        Finding shown = copies.stream()
                .filter(copy -> !copy.repair().isEmpty())
                .findFirst()
                .orElse(copies.get(0));
        return new DistinctFinding(shown, views, List.copyOf(repairs));
    }

    /**
     * A sentence about the commands that views propose in place of those of the script; empty if there are none. They
     * are not printed, because a reader would run both.
     */
    static String otherCommands(CheckReport report, RepairPlan plan) {
        Set<String> others = new HashSet<>();
        report.findings().flatMap(each -> each.repair().stream()).forEach(step -> others.add(step.command()));
        report.findings()
                .flatMap(each -> plan.repairsOf(each).stream())
                .flatMap(repair -> repair.steps().stream())
                .map(RepairStep::command)
                .forEach(others::remove);
        return others.isEmpty()
                ? ""
                : "Other views lead to more commands for the same repairs: see nodes check --format json.";
    }

    boolean hasRepair() {
        return !finding.repair().isEmpty();
    }
}

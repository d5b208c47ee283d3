package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.repairs.RepairPlan;
import java.util.Map;

/** The library's report on a whole input, with the words in which the commands display it. */
record Verdict(CheckReport report, RepairPlan plan, Headline headline, NodeConditions conditions) {
    /** The verdict of the standard check. */
    static Verdict of(Map<String, Observation> observations) {
        return of(ClusterCheck.standard().diagnose(observations), observations);
    }

    /** The verdict of a check that has been made of these observations. */
    static Verdict of(Diagnosis diagnosis, Map<String, Observation> observations) {
        CheckReport report = ProbeCheck.extend(diagnosis.report(), observations.values());
        return new Verdict(
                report,
                RepairPlan.of(diagnosis),
                new Headline(report, observations),
                new NodeConditions(report, observations.values()));
    }

    /** Whether the input is no whole run of the collect script, and so lacks the repairs that its state may need. */
    boolean needsCollect() {
        return !plan.isCollected() && report.state() != CheckReport.State.OK;
    }
}

package io.clusterwire.nodes.check.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Collected;
import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Finding;
import java.util.List;

/** Checks texts, each as one file. Results have "2" for the address of node 2, and "id2" for its id. */
final class Checks {
    private Checks() {}

    /** Checks views as one run of the collect script. */
    static Diagnosis diagnose(String... texts) {
        return Collected.diagnose(ClusterCheck.standard(), texts);
    }

    /** Checks texts as they are. */
    static Diagnosis pasted(String... texts) {
        return ClusterCheck.standard().diagnose(Collected.read(texts));
    }

    /** The codes of the findings. */
    static List<String> codes(String... texts) {
        return pasted(texts).report().findings().map(Finding::code).toList();
    }

    /** What the repair script does, in its order. */
    static List<String> actions(String... texts) {
        return diagnose(texts).actions().stream()
                .map(action -> (action.onlyIfGone() ? "if gone: " : "") + action.name() + " "
                        + String.join(" ", action.arguments()))
                .map(Checks::shorten)
                .toList();
    }

    /** The notes of the repairs that the findings of a code get. Fails if there is no such finding. */
    static List<String> repairs(String code, String... texts) {
        CheckReport report = diagnose(texts).report();
        assertThat(report.findings()).extracting(Finding::code).contains(code);
        return report.findings()
                .filter(finding -> finding.code().equals(code))
                .flatMap(finding -> finding.repair().stream())
                .map(Finding.RepairStep::note)
                .distinct()
                .toList();
    }

    private static String shorten(String text) {
        return text.replaceAll("\\w{40}@[0-9.]+:70+", "").replaceAll("(d0*(\\d+))\\1{9}", "id$2");
    }
}

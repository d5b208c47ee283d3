package io.clusterwire.nodes.check.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.dump.Observation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks texts, each as one file. Results have "2" for the address of node 2, and "id2" for its id. */
final class Checks {
    private Checks() {}

    static Diagnosis diagnose(String... texts) {
        Map<String, Observation> all = new LinkedHashMap<>();
        for (String text : texts) {
            try {
                DumpReader.observe(new ByteArrayInputStream(text.getBytes(UTF_8)), null)
                        .forEach(each -> all.put("view" + all.size(), each));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return ClusterCheck.standard().diagnose(all);
    }

    /** The codes of the findings. */
    static List<String> codes(String... texts) {
        return diagnose(texts).report().findings().map(Finding::code).toList();
    }

    /** What the repair script does, in its order. */
    static List<String> actions(String... texts) {
        return diagnose(texts).actions().stream()
                .map(action -> (action.onlyIfGone() ? "if gone: " : "") + action.name() + " "
                        + String.join(" ", action.arguments()))
                .map(Checks::shorten)
                .toList();
    }

    /** The commands that a person gets for the findings of a code. Fails if there is no such finding. */
    static List<String> commands(String code, String... texts) {
        return commands(code, diagnose(texts).report());
    }

    static List<String> commands(String code, CheckReport report) {
        assertThat(report.findings()).extracting(Finding::code).contains(code);
        return report.findings()
                .filter(finding -> finding.code().equals(code))
                .flatMap(finding -> finding.repair().stream())
                .map(step -> shorten(step.command()) + " # " + step.risk())
                .toList();
    }

    private static String shorten(String text) {
        return text.replaceAll("(\\w{40}@[0-9.]+:|redis-cli -h \\S+ -p )70+", "")
                .replaceAll("(d0*(\\d+))\\1{9}", "id$2");
    }
}

package io.clusterwire.nodes.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the check says about texts, without what depends on the names of the views. */
record Verdict(CheckReport.State state, int views, List<String> findings, List<String> problems) {
    /** Each text is a file of its own. */
    static Verdict of(List<String> texts) {
        Map<String, Observation> dumps = new LinkedHashMap<>();
        for (String text : texts) {
            DumpReader.readAll(text.getBytes(UTF_8), null)
                    .forEach(dump -> dumps.put("view " + dumps.size(), Observation.of(dump)));
        }
        CheckReport report = ClusterCheck.standard().diagnose(dumps).report();
        return new Verdict(
                report.state(),
                report.views(),
                report.findings().flatMap(Verdict::describe).distinct().sorted().toList(),
                dumps.values().stream()
                        .flatMap(each -> each.dump().problems().stream())
                        .map(Problem::code)
                        .distinct()
                        .sorted()
                        .toList());
    }

    static Verdict of(String text) {
        return of(List.of(text));
    }

    /** One text for each node of a finding, since each view has its own finding about the nodes that it lists. */
    private static Stream<String> describe(Finding finding) {
        String text = finding.code() + " " + finding.severity() + " " + finding.slots();
        return Stream.concat(Stream.of(text), finding.nodes().stream().map(node -> text + " " + node));
    }

    Verdict withViews(int number) {
        return new Verdict(state, number, findings, problems);
    }

    boolean has(String code) {
        return problems.contains(code) || findings.stream().anyMatch(finding -> finding.startsWith(code + " "));
    }
}

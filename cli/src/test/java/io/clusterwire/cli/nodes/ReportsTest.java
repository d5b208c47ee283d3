package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.slot.SlotSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Texts as people paste them into public issues, with what {@code nodes check} must and must not report. */
class ReportsTest {
    private static final Path REPORTS = Path.of("src/test/resources/io/clusterwire/cli/nodes/reports");
    private static final ObjectMapper JSON = new ObjectMapper();

    static List<String> reports() throws IOException {
        try (Stream<Path> files = Files.list(REPORTS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".txt"))
                    .map(name -> name.substring(0, name.length() - ".txt".length()))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void shouldFindTheReports() throws IOException {
        assertThat(reports()).hasSize(62);
    }

    @ParameterizedTest
    @MethodSource("reports")
    void shouldReadAnyRunOfBlanksAndTabsAsOneSeparator(String name) throws IOException {
        String text = Files.readString(REPORTS.resolve(name + ".txt"));
        List<Object> expected = verdict(text);

        assertThat(verdict(text.replaceAll("(?<=\\S) (?=\\S)", "\t"))).isEqualTo(expected);
        for (String run : List.of(" \t", "   ")) {
            assertThat(verdict(text.replaceAll("(?<=\\S) (?=[0-9a-f]{40})", run)))
                    .isEqualTo(expected);
        }
    }

    private static List<Object> verdict(String text) {
        CliRun run = CliRun.with(text.getBytes(StandardCharsets.UTF_8), "nodes", "check", "--format", "json");
        JsonNode report = JSON.readTree(run.out());
        return List.of(
                run.status(), report.path("summary"), report.path("checks").findValuesAsString("code"));
    }

    @ParameterizedTest
    @MethodSource("reports")
    void shouldReportWhatTheUserNeeds(String name) throws IOException {
        JsonNode expected =
                JSON.readTree(REPORTS.resolve(name + ".expected.json").toFile());

        CliRun run = CliRun.of(
                "nodes",
                "check",
                "--format",
                "json",
                REPORTS.resolve(name + ".txt").toString());

        assertThat(texts(expected.get("exit"))).as(run.err()).contains(String.valueOf(run.status()));
        if (run.status() == ExitStatus.UNREADABLE) {
            return;
        }
        JsonNode actual = JSON.readTree(run.out());
        checkSummary(actual.get("summary"), expected);
        checkFindings(findings(actual), expected);
        assertThat(actual.findValues("repair")).allMatch(JsonNode::isEmpty);
    }

    @ParameterizedTest
    @MethodSource("reports")
    void shouldPromiseOnlyStepsThatTheScriptHasAndNameNothingNull(String name) {
        String file = REPORTS.resolve(name + ".txt").toString();
        CliRun json = CliRun.of("nodes", "check", "--format", "json", file);

        for (JsonNode finding : json.out().isEmpty() ? List.<JsonNode>of() : findings(JSON.readTree(json.out()))) {
            if (finding.get("message").asString().contains("--repair")) {
                assertThat(finding.get("repair")).as(finding.toString()).isNotEmpty();
                assertThat(CliRun.of("nodes", "check", "--repair", file).out()).contains("\nstep ");
            }
        }
        assertThat(CliRun.of("nodes", "check", file).out().replace("/dev/null", "")
                        + CliRun.of("nodes", "show", file).out())
                .doesNotContain("null");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check-names-both-ends-of-a-move | from 192.0.2.41:7100 (6545ee6b) to 192.0.2.42:7100 (84d53612)
            failover-in-a-shard-without-slots | CLUSTER FAILOVER at its replica replies OK and has no effect
            handshakes-of-forgotten-nodes | 192.0.2.150:7001 fails and starts again under new ids
            one-slot-filtered-from-all-views | 192.0.2.152:6380 (7e6099f8) with epoch 42
            two-quoted-lines-of-a-larger-cluster | collect from all nodes next
            replica-of-a-lost-id-cannot-forget-it | A replica refuses to forget its own primary
            reshard-stops-with-busykey | A key exists at both the source and the target
            some-lines-of-an-overloaded-host | All 5 unreachable nodes are on host 127.0.0.1
            some-lines-of-an-overloaded-host | at least 82 of 16384 slots
            warnings-with-the-addresses-removed | at a node that the text does not name
            """)
    void shouldSayWhatTheUserNeeded(String name, String words) {
        CliRun run = CliRun.of("nodes", "check", REPORTS.resolve(name + ".txt").toString());

        assertThat(run.out().replaceAll("\\s+", " ")).contains(words);
    }

    private static void checkSummary(JsonNode summary, JsonNode expected) {
        assertThat(texts(expected.get("state"))).contains(summary.get("state").asString());
        if (expected.has("slotsNotServed")) {
            assertThat(summary.get("slotsNotServed")).isEqualTo(expected.get("slotsNotServed"));
        }
        if (!expected.get("views").isNull()) {
            assertThat(summary.get("views")).isEqualTo(expected.get("views"));
        }
    }

    private static void checkFindings(List<JsonNode> findings, JsonNode expected) {
        for (JsonNode must : expected.get("must")) {
            List<JsonNode> found = findings.stream()
                    .filter(finding -> finding.get("code").equals(must.get("code")))
                    .filter(finding ->
                            !must.has("nodes") || texts(finding.get("nodes")).containsAll(texts(must.get("nodes"))))
                    .toList();
            assertThat(found).as("%s among %s", must, findings).isNotEmpty();
            if (must.has("slots")) {
                SlotSet slots = found.stream()
                        .map(finding -> SlotSet.parse(finding.get("slots").asString()))
                        .reduce(SlotSet.EMPTY, SlotSet::union);
                assertThat(slots.toString(",")).isEqualTo(must.get("slots").asString());
            }
        }
        assertThat(findings)
                .extracting(finding -> finding.get("code").asString())
                .noneMatch(texts(expected.get("mustNot"))::contains);
    }

    private static List<JsonNode> findings(JsonNode report) {
        List<JsonNode> all = new ArrayList<>();
        report.get("checks").forEach(all::add);
        report.get("viewChecks").forEach(all::add);
        return all;
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asString()));
        return texts;
    }

    @Test
    void shouldNameFurtherOpenSlotsAndNotTheirNode() {
        String target = "b".repeat(40);
        StringBuilder text = new StringBuilder(target + " 192.0.2.2:6379@16379 master - 0 0 2 connected 100-16383\n"
                + "a".repeat(40) + " 192.0.2.1:6379@16379 myself,master - 0 0 1 connected 0-99");
        for (int slot = 10; slot <= 60; slot += 10) {
            text.append(" [").append(slot).append("->-").append(target).append(']');
        }

        assertThat(CliRun.with(text.toString().getBytes(StandardCharsets.UTF_8), "nodes", "check")
                        .out())
                .contains("And 2 more: slots 50,60.");
    }
}

package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Two rules for every stored report, also if it is pasted twice. No text says that a slot is served unless the input
 * shows it. Only the script has commands.
 */
class TrueTextTest {
    private static final Pattern SERVED = Pattern.compile(
            "(?<!whether )all slots are served|[1-9]\\d* of 16384 slots served|the others are|Served only for reads");
    private static final Pattern COMMAND = Pattern.compile("-cli (-\\S+ \\S+ )*CLUSTER [A-Z]");
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    static List<Named<String>> inputs() throws IOException {
        List<Named<String>> once = new ArrayList<>();
        for (String place : List.of("io/clusterwire/cli/nodes/reports", "released")) {
            try (Stream<Path> files = Files.list(Path.of("src/test/resources", place))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                        .sorted()
                        .toList()) {
                    once.add(Named.of(file.getFileName().toString(), Files.readString(file)));
                }
            }
        }
        once.add(Named.of("new addresses", SixNodes.collected(SixNodes.moved())));
        once.add(Named.of(
                "current replica",
                SixNodes.collected(SixNodes.listing(5, 60, "fail", "2") + SixNodes.replication(5, 59))));
        return once.stream()
                .filter(each -> !nodes(each.getPayload(), "check").out().isEmpty())
                .flatMap(each -> Stream.of(
                        each, Named.of(each.getName() + " twice", each.getPayload() + "\n" + each.getPayload())))
                .toList();
    }

    private static JsonNode json(String input) {
        return JSON.readTree(nodes(input, "check", "--format", "json").out());
    }

    /** The page of the map, which contains the SVG; empty if the input has no map. */
    private String page(String input) throws IOException {
        Path file = folder.resolve("map.html");
        nodes(input, "map", "-o", file.toString());
        return Files.exists(file) ? Files.readString(file) : "";
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldCallSlotsServedOnlyIfTheInputShowsIt(String input) throws IOException {
        JsonNode report = json(input);
        List<String> codes = report.path("checks").findValuesAsString("code");
        boolean shown = switch (report.at("/summary/state").asString()) {
            case "ok" -> true;
            case "degraded" -> !report.findValuesAsString("severity").contains("error");
            case "down" ->
                input.contains("cluster_state:ok") && !codes.contains("keys-refused") && !codes.contains("quorum-lost");
            default -> false;
        };

        String texts = nodes(input, "check").out() + nodes(input, "show").out() + page(input);

        assertThat(SERVED.matcher(texts).find() && !shown).as(texts).isFalse();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldLeadToTheScriptAndPrintNoneOfItsCommands(String input) throws IOException {
        String text = nodes(input, "check").out();
        String page = page(input);
        JsonNode report = json(input);
        boolean hasRepairs = !report.findValues("risk").isEmpty();

        assertThat(text + page + report).doesNotContainPattern(COMMAND).doesNotContain("\"command\":");
        assertThat(text.contains("--repair")).as(text).isEqualTo(hasRepairs);
        assertThat(page.contains("--repair")).isEqualTo(hasRepairs && !page.isEmpty());
        assertThat(nodes(input, "check", "--repair").out().contains("\nstep ")).isEqualTo(hasRepairs);
    }
}

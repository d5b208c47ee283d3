package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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

/**
 * Two rules for every stored report, also if it is pasted twice. No text says that a slot is served unless the input
 * shows it. No text hides or contradicts a command of the JSON.
 */
class TrueTextTest {
    private static final Pattern SERVED = Pattern.compile(
            "(?<!whether )all slots are served|[1-9]\\d* of 16384 slots served|the others are|Served only for reads");
    private static final Pattern FAILOVER = Pattern.compile("-h (\\S+) -p (\\d+) CLUSTER FAILOVER (FORCE|TAKEOVER)");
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
        once.add(Named.of("new addresses", SixNodes.moved()));
        once.add(Named.of("current replica", SixNodes.listing(5, 60, "fail", "2") + SixNodes.replication(5, 59)));
        return once.stream()
                .filter(each -> !nodes(each.getPayload(), "check").out().isEmpty())
                .flatMap(each -> Stream.of(
                        each, Named.of(each.getName() + " twice", each.getPayload() + "\n" + each.getPayload())))
                .toList();
    }

    private static JsonNode json(String input) throws IOException {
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
        List<String> codes = report.path("checks").findValuesAsText("code");
        boolean shown = switch (report.at("/summary/state").asText()) {
            case "ok" -> true;
            case "degraded" -> !report.findValuesAsText("severity").contains("error");
            case "down" ->
                input.contains("cluster_state:ok") && !codes.contains("keys-refused") && !codes.contains("quorum-lost");
            default -> false;
        };

        String texts = nodes(input, "check").out() + nodes(input, "show").out() + page(input);

        assertThat(SERVED.matcher(texts).find() && !shown).as(texts).isFalse();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldPrintEachCommandOfTheJsonWithItsNote(String input) throws IOException {
        String text = nodes(input, "check").out();
        String page = page(input)
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
        int leftOut = Pattern.compile("Left out: (\\d+) ")
                .matcher(text)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .sum();
        List<JsonNode> steps = json(input).findParents("command");

        assertThat(steps.stream()
                        .map(step -> step.get("command").asText())
                        .distinct()
                        .filter(command -> !text.contains("\n    " + command + "\n")))
                .as(text)
                .hasSizeLessThanOrEqualTo(leftOut);
        for (JsonNode step : steps) {
            String command = step.get("command").asText();
            if (text.contains("\n    " + command + "\n")) {
                assertThat(withoutNames(text))
                        .contains(withoutNames(step.get("note").asText()));
            }
            assertThat(page.isEmpty() || page.contains(command)).as(command).isTrue();
        }
        assertThat(text.contains("--repair")).as(text).isEqualTo(!steps.isEmpty());
        assertThat(nodes(input, "check", "--repair").out().contains("\nstep ")).isEqualTo(!steps.isEmpty());
    }

    /** Notes that several repairs share have words in the place of ids and addresses. */
    private static String withoutNames(String text) {
        return text.replaceAll("<(id|node|peer)>|\\b[0-9a-f]{40}\\b|[\\w.:-]+:\\d+", "…");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldNotAdviseAgainstAFailoverThatItPrints(String input) {
        String text = nodes(input, "check").out();
        boolean neverSynced = input.contains("master_link_down_since_seconds:-1");

        List<String> warnedOf = FAILOVER.matcher(text)
                .results()
                .map(found -> found.group(1) + ":" + found.group(2))
                .filter(replica ->
                        !neverSynced && text.contains("Replica " + replica + " ") && text.contains("would lose keys"))
                .toList();

        assertThat(warnedOf).as(text).isEmpty();
    }
}

package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class NodesMapTest {
    private static final Pattern RUN = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v8h-(\\d+)z");

    @TempDir
    private Path folder;

    private static String dump(int primaries, boolean broken) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < primaries; i++) {
            int from = i * 16384 / primaries;
            int to = (i + 1) * 16384 / primaries - 1;
            boolean open = broken && i == 0;
            text.append(String.format(
                    "%040x 10.0.%d.%d:7000@17000,<n&%d> %smaster - 0 0 %d connected %d-%d%s\n",
                    i + 1,
                    i / 250,
                    i % 250,
                    i,
                    i == 0 ? "myself," : "",
                    i + 1,
                    from,
                    open ? to - 3 : to,
                    open ? String.format(" [%d->-%040x]", from, 2) : ""));
        }
        return text.toString();
    }

    private String map(String dump, String name) throws IOException {
        Path in = Files.writeString(folder.resolve("in.txt"), dump);
        Path out = folder.resolve(name);
        CliRun run = CliRun.of("nodes", "map", in.toString(), "-o", out.toString());
        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).isEmpty();
        return Files.readString(out);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 30, 300, 1000})
    void shouldGiveEverySlotToItsOwnerOnTheGrid(int primaries) throws Exception {
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(
                        map(dump(primaries, false), "map.svg").getBytes(StandardCharsets.UTF_8)));
        Map<Integer, String> owners = new HashMap<>();
        NodeList groups = svg.getElementsByTagName("g");
        for (int i = 0; i < groups.getLength(); i++) {
            Element group = (Element) groups.item(i);
            if (!group.getAttribute("class").equals("owner")) {
                continue;
            }
            assertThat(group.getAttribute("tabindex")).isEqualTo("0");
            Element path = (Element) group.getElementsByTagName("path").item(0);
            Matcher run = RUN.matcher(path.getAttribute("d"));
            while (run.find()) {
                int first = (Integer.parseInt(run.group(2)) - SlotGrid.TOP) / SlotGrid.CELL * 128
                        + (Integer.parseInt(run.group(1)) - SlotGrid.LEFT) / SlotGrid.CELL;
                for (int s = first; s < first + Integer.parseInt(run.group(3)) / SlotGrid.CELL; s++) {
                    assertThat(owners.put(s, group.getAttribute("id"))).isNull();
                }
            }
        }
        assertThat(owners).hasSize(16384);
        for (int s = 0; s < 16384; s++) {
            int owner = 1;
            while (s > owner * 16384 / primaries - 1) {
                owner++;
            }
            assertThat(owners.get(s)).isEqualTo("owner-" + owner);
        }
    }

    @Test
    void shouldListAFindingOnceInWhateverOrderTheViewsListItsNodes() throws IOException {
        List<String> lines = dump(3, false)
                .replace("myself,", "")
                .replaceAll("10.0.0.(.):7000@17000", "127.0.0.1:700$1@1700$1")
                .lines()
                .toList();
        StringBuilder views = new StringBuilder();
        for (int self = 0; self < 3; self++) {
            for (int i = 0; i < 3; i++) {
                views.append(lines.get((self + i) % 3).replace("master", i == 0 ? "myself,master" : "master"));
                views.append(i == 2 ? "\n\n" : "\n");
            }
        }

        assertThat(map(views.toString(), "map.html")).containsOnlyOnce(" loopback-address</td>");
    }

    @Test
    void shouldMarkOpenAndUncoveredSlotsAndTellTheFindings() throws IOException {
        for (String name : new String[] {"map.svg", "map.html"}) {
            String map = map(dump(3, true), name);

            assertThat(map)
                    .contains("class=\"open\"")
                    .contains("slot 0 is open: migrating from 10.0.0.0:7000 (00000000) to 10.0.0.1:7000 (00000000)")
                    .contains("id=\"uncovered\"")
                    .contains("No owner: 5458-5460")
                    .contains("down: 3 of 16384 slots have no working primary")
                    .contains("uncovered-slots")
                    .contains("1: 10.0.0.0:7000 &lt;n&amp;0&gt;, 0000000000000000000000000000000000000001, 5458 slots"
                            + " 0-5457")
                    .doesNotContain("<n&");
        }
    }

    @Test
    void shouldHatchInRedWhatIsNotServedAndNothingElse() throws IOException {
        String primary = "%040x 10.0.0.%d:7000@17000 %s - 0 0 %d connected %s\n";
        String replica = "%040x 10.0.0.9:7000@17000 slave,fail %040x 0 0 1 connected\n";
        String map = map(
                primary.formatted(1, 1, "myself,master", 1, "0-5460")
                        + primary.formatted(2, 2, "master,fail", 2, "5461-10922")
                        + primary.formatted(3, 3, "master", 3, "10923-16382")
                        + replica.formatted(9, 1),
                "map.svg");

        assertThat(map)
                .contains("2: 10.0.0.2:7000 FAILED, slots 5461-10922")
                .contains("no owner: 16383")
                .contains("replica 10.0.0.9:7000 FAILED");
        assertThat(map.lines().filter(line -> line.contains("<path") && line.contains("url(")))
                .hasSize(2);
    }

    @Test
    void shouldShowNoBidirectionalOverride() throws IOException {
        String dump = "%040x 10.0.0.1:7000@17000,a\u202eb myself,master - 0 0 1 connected 0-16383\n".formatted(1);

        assertThat(map(dump, "map.html")).doesNotContain("\u202e").contains("a\ufffdb");
        for (String format : new String[] {"text", "json"}) {
            assertThat(CliRun.with(dump.getBytes(StandardCharsets.UTF_8), "nodes", "show", "--format", format)
                            .out())
                    .contains("a\\")
                    .doesNotContain("\u202e");
        }
    }

    @Test
    void shouldWriteAPageThatNeedsNothingElse() throws IOException {
        String page = map(dump(30, true), "map.html");

        assertThat(page)
                .startsWith("<!DOCTYPE html>")
                .doesNotContain("<script")
                .doesNotContain("src=")
                .doesNotContain("http");
        assertThat(page).contains("href=\"#owner-30\"").contains("id=\"owner-30\"");
    }

    @Test
    void shouldWriteTheSamePictureForTheSameDump() throws IOException {
        assertThat(map(dump(30, true), "one.svg")).isEqualTo(map(dump(30, true), "two.svg"));
    }

    @Test
    void shouldRefuseOtherEndingsAndFoldersThatAreNotThere() {
        assertThat(CliRun.of("nodes", "map", "-o", "map.png").status()).isEqualTo(ExitStatus.USAGE);
        assertThat(CliRun.of("nodes", "map").status()).isEqualTo(ExitStatus.USAGE);
        CliRun nowhere = CliRun.of(
                "nodes", "map", "--sample", "-o", folder.resolve("no/map.svg").toString());
        assertThat(nowhere.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(nowhere.err()).contains("cannot be written");
    }

    @Test
    void shouldNameAnUnknownOptionBeforeAMissingOne() {
        CliRun run = CliRun.of("nodes", "map", "--nope");

        assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.err().lines().findFirst()).contains("clusterwire: Unknown option: '--nope'");
        assertThat(run.err()).contains("Missing required option: '--output=FILE'");
        assertThat(CliRun.of("nodes", "map").err()).startsWith("clusterwire: Missing required option");
    }

    @Test
    void shouldSayThatThereIsNoFolder() {
        String nowhere = folder.resolve("nowhere").resolve("map.svg").toString();

        CliRun run = CliRun.of("nodes", "map", "--sample", "-o", nowhere);

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains(nowhere + ": cannot be written: no such folder");
    }

    @Test
    void shouldCountASlotThatIsOpenAtBothNodesOnce() throws IOException {
        String[] lines = dump(2, false).split("\n", -1);
        String source = lines[0] + String.format(" [7->-%040x]\n", 2) + lines[1] + "\n";
        String target = lines[0].replace("myself,", "") + "\n" + lines[1].replace("master", "myself,master")
                + String.format(" [7-<-%040x]\n", 1);

        assertThat(map(source + "\n" + target, "map.svg"))
                .contains("2 nodes, 1 open slot<")
                .containsOnlyOnce("class=\"open\"");
    }

    @Test
    void shouldNotDrawSlotsThatAnExcerptLacksAsNotServed() throws IOException {
        String map = map(dump(3, false).lines().toList().get(1), "map.svg");

        assertThat(map)
                .contains("not in the input: 0-5460,10922-16383")
                .doesNotContain("Not served", "url(#nobody)", ">\u2003\u2003\u2003no replica");
    }

    @Test
    void shouldCountAnOpenSlotOnceAndExplainItsDiamond() throws IOException {
        String source =
                dump(2, false).replace("0-8191", "0-8191 [1->-%1$040x] [7->-%1$040x] [9->-%1$040x]".formatted(2));
        String target = dump(2, false)
                .replace("myself,", "")
                .replace("<n&1> ", "<n&1> myself,")
                .replace("-16383", "-16383 [1-<-%1$040x] [7-<-%1$040x] [9-<-%1$040x]".formatted(1));
        Path map = folder.resolve("open.svg");

        CliRun.with((source + "\n" + target).getBytes(StandardCharsets.UTF_8), "nodes", "map", "--output=" + map);

        assertThat(Files.readString(map)).contains("3 open slots", "open-slot (3)", "an open slot: MIGRATING");
    }
}

package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class NodesCheckTest {
    private static final Path VECTORS = Path.of("../nodes-parser/src/test/resources/io/clusterwire/nodes/vectors");
    private static final String HEALTHY = "src/test/resources/io/clusterwire/cli/nodes/healthy.txt";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    private static String vector(String name) {
        return VECTORS.resolve(name).toString();
    }

    @Test
    void shouldNameTheRepairOfTheSample() {
        CliRun run = CliRun.of("nodes", "check", "--sample");

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.lines()[0])
                .isEqualTo(
                        "down: the queried nodes reach no majority of the primaries, and refuse all keys (4 views).");
        assertThat(run.out()).contains("error quorum-lost", "Promote 192.0.2.15:6379", "Promote 192.0.2.14:6379");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void shouldReadStandardInputWithoutADump() throws IOException {
        byte[] healthy = Files.readAllBytes(Path.of(HEALTHY));

        CliRun run = CliRun.with(healthy, "nodes", "check");

        assertThat(run.status()).isZero();
        assertThat(run.lines()[0]).isEqualTo("ok: all slots are served.");
    }

    @Test
    void shouldNotCallTheSlotsOfASuspectedPrimaryServed() {
        String view = "a".repeat(40) + " 10.0.0.1:1@2 myself,master - 0 0 1 connected 0-99\n"
                + "b".repeat(40) + " 10.0.0.2:1@2 master - 0 1 2 connected 100-199\n"
                + "c".repeat(40) + " 10.0.0.3:1@2 master,fail? - 1 1 3 disconnected 200-16383\n";

        assertThat(CliRun.with(view.getBytes(UTF_8), "nodes", "check").lines()[0])
                .startsWith("degraded: a primary with slots does not reply");
    }

    @Test
    void shouldNotWaitForATerminal() {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new Output(new ByteArrayOutputStream()),
                new Output(err),
                false,
                true,
                () -> 0);

        assertThat(CliRun.on(terminal, "nodes", "check")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--sample");
    }

    @Test
    void shouldPrintTheMostSevereFirst() {
        CliRun run = CliRun.of("nodes", "check", vector("nodes-6.2-fail-noaddr.txt"));

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.out().lines().filter(line -> line.matches("(error|warning|info) .*")))
                .containsExactly(
                        "error quorum-lost",
                        "error failed-primary",
                        "error suspected",
                        "warning no-address",
                        "warning no-replica");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void shouldWrapSentencesAndNoCommands() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new Output(out),
                new Output(new ByteArrayOutputStream()),
                false,
                false,
                () -> 40);

        CliRun.on(terminal, "nodes", "check", "--sample");

        assertThat(out.toString(StandardCharsets.UTF_8).lines().skip(1))
                .contains("  clusterwire nodes check --sample --repair")
                .allMatch(line -> line.length() <= 40 || line.contains("--sample"));
    }

    @ParameterizedTest
    @CsvSource({
        "nodes-3.0-basic.txt, error, 0",
        "nodes-3.0-basic.txt, warning, 1",
        "nodes-3.0-basic.txt, info, 1",
        "nodes-epoch-collision.txt, error, 1",
        "nodes-6.2-nofailover.txt, warning, 0",
        "nodes-6.2-nofailover.txt, info, 1",
        "nodes-crlf.txt, error, 0",
        "nodes-crlf.txt, warning, 0"
    })
    void shouldFailFromTheSeverityAskedForOn(String name, String severity, int status) {
        assertThat(CliRun.of("nodes", "check", "--fail-on", severity, vector(name))
                        .status())
                .isEqualTo(status);
    }

    @Test
    void shouldPrintOneJsonObjectOverAllViews() {
        CliRun run = CliRun.of(
                "nodes",
                "check",
                "--format",
                "json",
                vector("views-role-and-member.a.txt"),
                vector("views-role-and-member.b.txt"));

        assertThat(run.lines()).hasSize(1);
        JsonNode all = JSON.readTree(run.out());
        assertThat(all.get("problems")).isEmpty();
        assertThat(all.get("viewChecks")).hasSize(5);
        JsonNode owner = all.get("viewChecks").get(0);
        assertThat(owner.get("code").asString()).isEqualTo("slot-owner-differs");
        assertThat(owner.get("severity").asString()).isEqualTo("error");
        assertThat(owner.get("slots").asString()).isEqualTo("0-16383");
        assertThat(owner.get("details")
                        .get("owners")
                        .get("views-role-and-member.a")
                        .asString())
                .startsWith("54bbde0d");
        assertThat(owner.get("details").get("newest").asString()).startsWith("edf516bf");
        all.get("checks")
                .forEach(check ->
                        assertThat(check.get("details").get("view").asString()).startsWith("views-role-and-member."));
    }

    @Test
    void shouldGiveProblemsInJson() {
        CliRun run = CliRun.of("nodes", "check", "--format", "json", vector("nodes-out-of-range.txt"));

        JsonNode problems = JSON.readTree(run.out()).get("problems");
        assertThat(problems).hasSize(3);
        assertThat(problems.get(0).get("code").asString()).isEqualTo("slot-out-of-range");
        assertThat(problems.get(0).get("line").asInt()).isEqualTo(1);
        assertThat(problems.get(0).get("view").asString()).isEqualTo("nodes-out-of-range");
        assertThat(run.err()).isEmpty();
    }

    /** As {@code show} does; views go by a shorter name. */
    @Test
    void shouldNameDumpsAsTheyWereGiven() {
        String crlf = vector("nodes-crlf.txt");

        for (String command : List.of("show", "check", "plan --rebalance --threshold 100")) {
            List<String> arguments = new ArrayList<>(List.of("nodes"));
            arguments.addAll(List.of(command.split(" ")));
            arguments.add(crlf);
            CliRun run = CliRun.of(arguments.toArray(String[]::new));
            assertThat(run.err())
                    .as(command)
                    .startsWith("clusterwire: " + crlf + ": ")
                    .contains("[carriage-return]");
        }
        CliRun diff = CliRun.of("nodes", "diff", crlf, vector("nodes-quoted.txt"));
        assertThat(diff.err().lines().map(line -> line.replaceAll("^clusterwire: |: line.*", "")))
                .containsExactly(crlf, vector("nodes-quoted.txt"));
        JsonNode json = JSON.readTree(
                CliRun.of("nodes", "check", "--format", "json", crlf).out());
        assertThat(json.get("problems").get(0).get("view").asString()).isEqualTo("nodes-crlf");
    }

    @Test
    void shouldIgnoreEpochsWhereTheyMeanNothing() {
        CliRun run = CliRun.of("nodes", "check", "--ignore-epochs", vector("nodes-epoch-collision.txt"));

        assertThat(run.status()).isZero();
        assertThat(run.out()).doesNotContain("epoch-collision").contains("duplicate-address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slots-7.0-tty.txt", "slots-7.0-csv.txt", "slots-7.0-json.txt", "shards-7.2-tty-resp3.txt"})
    void shouldCheckEveryFormThatTellsMembers(String name) {
        CliRun run = CliRun.of("nodes", "check", vector(name));

        assertThat(run.status()).isIn(ExitStatus.FINDINGS, ExitStatus.ENDS_EARLY);
        assertThat(run.err()).isEmpty();
    }

    @Test
    void shouldReadAPastedLogWithSeveralNodesAnswers() throws IOException {
        String line =
                "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe 192.0.2.11:6379@16379 %smaster - 0 0 4 connected 0-8191\n"
                        + "bed2c1d4dab4dd641ab6eb4b52b6e167d7507416 192.0.2.12:6379@16379 %smaster - 0 0 %d connected"
                        + " 8192-16383\n";
        Path log = Files.writeString(
                folder.resolve("paste.txt"),
                "192.0.2.11:6379> cluster nodes\n" + line.formatted("myself,", "", 5) + "192.0.2.11:6379> exit\n"
                        + "$ redis-cli -h 192.0.2.12 cluster nodes\n" + line.formatted("", "myself,", 6));

        CliRun run = CliRun.of("nodes", "check", log.toString());

        assertThat(run.out())
                .contains("epoch-differs")
                .contains("192.0.2.11:6379")
                .contains("192.0.2.12:6379");
    }

    @Test
    void shouldRefuseWhatTellsNoMembers() {
        CliRun run = CliRun.of("nodes", "check", vector("links-7.0-tty2.txt"));

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains("no members of a cluster").hasLineCount(1);
    }

    @Test
    void shouldGiveOneClearLineForWhatCannotBeRead() throws IOException {
        byte[] long1 = new byte[100_000_000];
        Arrays.fill(long1, (byte) 'a');
        byte[] binary = new byte[65536];
        new Random(1).nextBytes(binary);
        List<String> files = List.of(
                Files.write(folder.resolve("long"), long1).toString(),
                Files.write(folder.resolve("binary"), binary).toString(),
                Files.createFile(folder.resolve("empty")).toString(),
                Files.createDirectory(folder.resolve("no-files")).toString(),
                folder.resolve("nowhere").toString());
        for (String command : List.of("check", "show")) {
            for (String file : files) {
                CliRun run = CliRun.of("nodes", command, file);
                assertThat(run.status()).as(file).isEqualTo(ExitStatus.UNREADABLE);
                assertThat(run.out()).isEmpty();
                assertThat(run.err()).as(file).hasLineCount(1).startsWith("clusterwire: " + file + ": ");
                assertThat(run.err().length()).isLessThan(400 + file.length());
            }
        }
    }

    @Test
    void shouldWorkOnTheOtherInputsWhenOneCannotBeRead() {
        CliRun run = CliRun.of("nodes", "check", "nowhere.txt", vector("nodes-3.0-basic.txt"));

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.out()).contains("no-replica");
    }

    @Test
    void shouldShowProgressOverManyDumpsOnATerminalOnly() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("nodes", "check"));
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            text.append(String.format(
                    "%040x 10.0.%d.%d:7000@17000 %smaster - 0 0 %d connected %d-%d\n",
                    i, i / 250, i % 250, i == 0 ? "myself," : "", i + 1, i * 16, i == 999 ? 16383 : i * 16 + 15));
        }
        for (int i = 0; i < 100; i++) {
            arguments.add(
                    Files.writeString(folder.resolve("n" + i + ".txt"), text).toString());
        }

        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]), new Output(out), new Output(err), false, true, () -> 0);
        int status = CliRun.on(terminal, arguments.toArray(String[]::new));

        assertThat(status).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .matches(shown -> shown.lines().count() < 30)
                .contains("And 996 more");
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("read 1 of 100")
                .contains("read 100 of 100")
                .endsWith("\r\u001b[K");
        assertThat(CliRun.of(arguments.subList(0, 14).toArray(String[]::new)).err())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Connection refused",
                "NOAUTH Authentication required.",
                "WRONGPASS invalid",
                "redis-cli: not found",
                "no reply within 5 s",
                "LOADING",
                "ERR This instance has cluster support disabled"
            })
    void shouldFailIfNoNodeAnsweredTheCollectScript(String cause) {
        byte[] dump = ("# clusterwire nodes collect\nCould not connect to node at 192.0.2.1:6379: " + cause + "\n\n")
                .getBytes(StandardCharsets.UTF_8);

        CliRun check = CliRun.with(dump, "nodes", "check");
        assertThat(check.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(check.out()).contains(cause).doesNotStartWith("degraded");
        for (String command : List.of("nodes show", "nodes plan --rebalance", "simulate -", "slot --nodes - key")) {
            CliRun run = CliRun.with(dump, command.split(" "));
            assertThat(run.status()).as(command).isEqualTo(ExitStatus.UNREADABLE);
            assertThat(run.err()).as(command).contains("no node answered", cause);
        }
    }

    @Test
    void shouldPointToWhatTheUserMeant() {
        assertThat(CliRun.of("nodes", "check", "192.0.2.1:6379").err()).contains("nodes collect 192.0.2.1:6379 | sh");
        assertThat(CliRun.of("nodes", "check", "--json").err()).contains("--format json");
        assertThat(CliRun.of("nodes", "collect", "--json").err()).doesNotContain("--format json");
    }

    @Test
    void shouldEchoOnlyPrintableTextAsText() {
        byte[] text = "a 你好 мир %c%c \\xc3\\xa9\n".formatted(0x202e, 0x9b).getBytes(StandardCharsets.UTF_8);

        assertThat(CliRun.with(text, "nodes", "check").err())
                .contains("你好 мир \\xe2\\x80\\xae\\xc2\\x9b \\\\xc3\\\\xa9");
    }

    @Test
    void shouldReportASplitBrainIfTheOldPrimaryIsCutOff() throws IOException {
        String text = Files.readString(
                        Path.of(HEALTHY).resolveSibling("reports/before-and-after-asked-at-two-nodes.txt"))
                .replace("master - 0 1634000240083", "master,fail? - 0 1634000240083");

        assertThat(CliRun.with(text.getBytes(StandardCharsets.UTF_8), "nodes", "check")
                        .out())
                .contains("slot-owner-differs");
    }

    @Test
    void shouldJudgeTheViewAfterARestartAlthoughItsClockIsBehind() {
        String text = """
                192.0.2.2:6379> cluster nodes
                %1$s 192.0.2.1:6379@16379 master,fail - 1634000580992 1634000580685 1 disconnected
                %2$s 192.0.2.2:6379@16379 myself,master - 0 1634000758000 2 connected 0-16383
                $ kubectl delete pod redis-0
                192.0.2.1:6379> cluster nodes
                %1$s 192.0.2.1:6379@16379 myself,slave %2$s 0 1634000240000 2 connected
                %2$s 192.0.2.2:6379@16379 master - 0 1634000241084 2 connected 0-16000
                """.formatted("a".repeat(40), "b".repeat(40));

        assertThat(CliRun.with(text.getBytes(StandardCharsets.UTF_8), "nodes", "check")
                        .out())
                .startsWith("down: 383 of 16384 slots");
    }

    /** A new primary that crashes while it imports its first slots is a failed member too. */
    @Test
    void shouldSayWhereImportingStatesMustStay() {
        byte[] text = """
                %1$s 192.0.2.1:6379@16379 myself,master - 0 0 1 connected 0-16383 [6->-%2$s]
                %2$s 192.0.2.2:6379@16379 master,fail - 1634000580992 1634000580685 0 disconnected
                """.formatted("a".repeat(40), "b".repeat(40)).getBytes(StandardCharsets.UTF_8);
        String warning = "at a primary that has not been replaced";

        assertThat(CliRun.with(text, "nodes", "check").out()).contains("Start the node.", "\"After a crash\"");
        assertThat(SixNodes.report(new String(text, UTF_8), "--repair")).contains("sed -i.bak", warning);
    }
}

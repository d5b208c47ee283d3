package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class NodesPlanTest {
    private static final String HEALTHY = "src/test/resources/io/clusterwire/cli/nodes/healthy.txt";
    private static final Path VECTORS = Path.of("../nodes-parser/src/test/resources/io/clusterwire/nodes/vectors");

    @TempDir
    private Path folder;

    @Test
    void shouldMoveTheNumberOfSlotsAskedFor() {
        CliRun run = CliRun.of("nodes", "plan", HEALTHY, "--to", "af4a77f7", "--slots", "1001", "--format", "json");

        assertThat(run.status()).isZero();
        assertThat(run.lines()).hasSize(2);
        JsonNode first = new ObjectMapper().readTree(run.lines()[0]);
        assertThat(first.get("slots").asString()).isEqualTo("0-499");
        assertThat(first.get("from").asString()).startsWith("a2328a02");
        assertThat(new ObjectMapper().readTree(run.lines()[1]).get("slots").asString())
                .isEqualTo("5461-5961");
    }

    @Test
    void shouldTakeFromTheNodesNamed() {
        CliRun run = CliRun.of(
                "nodes", "plan", HEALTHY, "--to", "127.0.72.12:7003", "--slots", "5", "--from", "127.0.72.11:7002");

        assertThat(run.out()).isEqualTo("5  127.0.72.11:7002 (c098dffd)  ->  127.0.72.12:7003 (af4a77f7)  5461-5465\n");
    }

    @Test
    void shouldBalanceByWeight() {
        CliRun run = CliRun.of("nodes", "plan", HEALTHY, "--rebalance", "--weight", "a2328a02=0");

        assertThat(run.lines()).hasSize(2);
        assertThat(run.out()).contains("127.0.72.10:7001 (a2328a02)  ->");
    }

    @Test
    void shouldMoveNothingWithinTheThreshold() {
        CliRun run = CliRun.of("nodes", "plan", HEALTHY, "--rebalance");

        assertThat(run.status()).isZero();
        assertThat(run.out()).startsWith("nothing to move");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--to af4a",
                "--slots 5",
                "--rebalance --to af4a --slots 5",
                "--to af4a --slots 5 --use-empty",
                "--to nobody --slots 5",
                "--to af4a --slots 0",
                "--to af4a --slots 20000",
                "--to fdda --slots 5",
                "--to af4a --slots 5 --from af4a",
                "--rebalance --weight a2328a02",
                "--rebalance --weight =1",
                "--rebalance --weight =",
                "--rebalance --weight a2328a02=x",
                "--rebalance --weight a2328a02=1e9",
                "--rebalance --weight a2328a02=-1",
                "--rebalance --threshold x",
                "--rebalance --threshold=-1"
            })
    void shouldRefuseWhatMakesNoPlan(String options) {
        String[] words = options.isEmpty() ? new String[0] : options.split(" ");
        String[] arguments = new String[words.length + 3];
        arguments[0] = "nodes";
        arguments[1] = "plan";
        arguments[2] = HEALTHY;
        System.arraycopy(words, 0, arguments, 3, words.length);

        CliRun run = CliRun.of(arguments);

        assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).doesNotContain("Exception");
    }

    @Test
    void shouldSayThatTheNodeIsMissing() {
        assertThat(CliRun.of("nodes", "plan", HEALTHY, "--rebalance", "--weight", "=1")
                        .err())
                .contains("--weight: NODE is missing (expected: id, ");
        assertThat(CliRun.of("nodes", "plan", HEALTHY, "--to", "", "--slots", "1")
                        .err())
                .contains("--to: NODE is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        connected 0-9 | connected | bed2 | slots: 1 (expected: sources that own slots, these own none)
        bed2 | 54be | 54b | found 54b, which matches 192.0.2.11:6379 (54bbde0d), 192.0.2.12:6379 (54bec1d4)
        """)
    void shouldSayWhyADumpDoesNotSuitThePlan(String of, String with, String to, String complaint) throws IOException {
        Path dump = Files.writeString(
                folder.resolve("n.txt"), TWO.formatted("192.0.2.11").replace(of, with));

        CliRun run = CliRun.of("nodes", "plan", "--force", dump.toString(), "--to", to, "--slots", "1");

        assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.err()).contains(complaint);
    }

    @Test
    void shouldRefuseAClusterWithErrorsUnlessForced() {
        CliRun refused = CliRun.of("nodes", "plan", "--sample", "--to", "07c3", "--slots", "100");
        CliRun forced = CliRun.of("nodes", "plan", "--sample", "--to", "07c3", "--slots", "100", "--force");

        assertThat(refused.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("quorum-lost, suspected").contains("--force");
        assertThat(forced.status()).isZero();
        assertThat(forced.lines()).hasSize(2);
    }

    @Test
    void shouldNotPlanOnOpenSlots() {
        CliRun run = CliRun.of(
                "nodes", "plan", "--rebalance", VECTORS.resolve("conf-6.2.txt").toString());

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.err()).contains("slot 42 on its way already").hasLineCount(1);
    }

    private static final String TWO = """
        54bbde0d83dc401e6a9aebce5d38a6f0312dcafe %s:6379@16379 myself,master - 0 0 4 connected 0-9
        bed2c1d4dab4dd641ab6eb4b52b6e167d7507416 192.0.2.12:6379@16379 master - 0 0 5 connected 10-16383
        """;

    @Test
    void shouldRefuseCommandsForANodeWithoutAddress() throws IOException {
        Path dump = Files.writeString(folder.resolve("n.txt"), TWO.formatted(""));

        CliRun run =
                CliRun.of("nodes", "plan", dump.toString(), "--to", "54bb", "--slots", "1", "--format", "commands");

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains("no address for node 54bbde0d");
        assertThat(run.out()).isEmpty();
    }

    @Test
    void shouldNameTheEmptyPrimariesThatItLeavesOut() throws IOException {
        String added = "f".repeat(40) + " 127.0.72.99:7000@17000 master - 0 0 0 connected\n";
        byte[] dump = (added + Files.readString(Path.of(HEALTHY))).getBytes(StandardCharsets.UTF_8);

        CliRun run = CliRun.with(dump, "nodes", "plan", "--rebalance");

        assertThat(run.status()).isZero();
        assertThat(run.err()).contains("127.0.72.99:7000", "--use-empty");
        assertThat(run.out()).doesNotContain("every primary");
        assertThat(CliRun.with(dump, "nodes", "plan", "--rebalance", "--use-empty")
                        .err())
                .doesNotContain("left out");
        assertThat(CliRun.with(dump, "nodes", "plan", "--rebalance", "--weight=ffff=1")
                        .err())
                .doesNotContain("left out");
    }
}

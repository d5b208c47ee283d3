package io.clusterwire.cli.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SimulateCommandTest {
    private static final String PRIMARY = "07c37dfeb235213a872192d90877d0cd55635b91";
    private static final String REPLICA = "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1";
    private static final String RUNNING = "runs in the simulation";
    private static final String DUMP = """
            07c37dfeb235213a872192d90877d0cd55635b91 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
            67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.0.2:6379@16379 slave 07c37dfeb235213a872192d90877d0cd55635b91 0 0 1 connected
            292f8b365bb7edb5e285caf0b7e6ddc7265d2f4f 10.0.0.2:6380@16380 master - 0 0 2 connected 5461-10922
            e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca 10.0.0.3:6379@16379 master - 0 0 3 connected 10923-16383
            """;

    @TempDir
    private Path folder;

    private CliRun simulate(String... args) throws IOException {
        return simulateText(DUMP, args);
    }

    private CliRun simulateText(String text, String... args) throws IOException {
        Path dump = Files.writeString(folder.resolve("dump.txt"), text);
        String[] all = new String[args.length + 6];
        all[0] = "simulate";
        all[1] = dump.toString();
        all[2] = "--node-timeout";
        all[3] = "2000";
        all[4] = "--runs";
        all[5] = "3";
        System.arraycopy(args, 0, all, 6, args.length);
        return CliRun.of(all);
    }

    @ParameterizedTest
    @ValueSource(strings = {PRIMARY, "10.0.0.1:6379", "10.0.0.1"})
    void shouldPromoteTheReplicaOfAFailedPrimary(String what) throws IOException {
        CliRun run = simulate("--fail", what, "--format", "json");

        assertThat(run.status()).isZero();
        assertThat(run.lines()).hasSize(4);
        JsonNode first = new ObjectMapper().readTree(run.lines()[0]);
        assertThat(first.get("seed").asInt()).isEqualTo(1);
        assertThat(first.get("failAfterMillis").asInt()).isBetween(2000, 4200);
        assertThat(first.get("recoveredAfterMillis").asInt())
                .isGreaterThanOrEqualTo(first.get("failAfterMillis").asInt());
        assertThat(first.get("slotsDown").asInt()).isZero();
        assertThat(first.get("promoted")).hasSize(1);
        assertThat(first.get("promoted").get(0).asString()).isEqualTo(REPLICA);
        JsonNode summary = new ObjectMapper().readTree(run.lines()[3]);
        assertThat(summary.get("runs").asInt()).isEqualTo(3);
        assertThat(summary.get("recovered").asInt()).isEqualTo(3);
        assertThat(summary.get("failAfterMillis").get("min").asInt())
                .isLessThanOrEqualTo(
                        summary.get("failAfterMillis").get("median").asInt());
        assertThat(summary.get("framesPerNodePerSecond").asDouble()).isPositive();
    }

    @Test
    void shouldPrintTheMedianOfAnEvenNumberOfRuns() {
        CliRun run = CliRun.of(
                "simulate",
                "--primaries",
                "3",
                "--replicas",
                "1",
                "--runs",
                "2",
                "--fail",
                "primaries:1",
                "--format",
                "json");

        long sum = 0;
        for (int i = 0; i < 2; i++) {
            sum += new ObjectMapper()
                    .readTree(run.lines()[i])
                    .get("failAfterMillis")
                    .asLong();
        }
        JsonNode times = new ObjectMapper().readTree(run.lines()[2]).get("failAfterMillis");
        assertThat(times.get("median").asLong())
                .isEqualTo(sum / 2)
                .isNotEqualTo(times.get("min").asLong());
    }

    @Test
    void shouldReportSlotsThatStayDown() throws IOException {
        CliRun run = simulate("--fail", "10.0.0.3");

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.out()).contains("in 3 of 3 runs: 5461 slots stay down", "(10923-16383)");
    }

    @Test
    void shouldFailNodesOneAfterTheOther() throws IOException {
        CliRun run = simulate("--fail", "10.0.0.1", "--then", REPLICA, "--format", "json");

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        JsonNode first = new ObjectMapper().readTree(run.lines()[0]);
        assertThat(first.get("recoveredAfterMillis").isNull()).isTrue();
        assertThat(first.get("slotsDown").asInt()).isEqualTo(5461);
    }

    /** The dump with further replicas, on the hosts 10.0.1.1, 10.0.1.2 and so on. */
    private static String withReplicasOfLines(int... lines) {
        StringBuilder text = new StringBuilder(DUMP);
        for (int i = 1; i <= lines.length; i++) {
            String primary = DUMP.lines().toList().get(lines[i - 1]).substring(0, 40);
            text.append(String.valueOf(i).repeat(40) + " 10.0.1." + i + ":6379@16379 slave " + primary
                    + " 0 0 0 connected\n");
        }
        return text.toString();
    }

    @Test
    void shouldSayWhenOnlyAMigratedReplicaSavesARun() throws IOException {
        String text = withReplicasOfLines(2, 2, 3);
        String note = "3 of 3 runs recovered only because a replica migrated";

        CliRun run = simulateText(text, "--fail", PRIMARY, "--then", REPLICA);
        assertThat(run.status()).isZero();
        assertThat(run.out()).contains(note, "cluster-allow-replica-migration");

        CliRun json = simulateText(text, "--fail", REPLICA, "--then", PRIMARY, "--format", "json");
        assertThat(json.lines()).hasSize(4);
        assertThat(json.err()).contains(note);

        CliRun unneeded = simulateText(text, "--fail", PRIMARY, "--then", "10.0.0.3");
        assertThat(unneeded.status()).isZero();
        assertThat(unneeded.out()).doesNotContain("migrat");
    }

    @Test
    void shouldStayDownIfAFailedReplicaBlocksMigration() throws IOException {
        String text =
                withReplicasOfLines(2, 2, 2, 3).replace("10.0.1.1:6379@16379 slave", "10.0.1.1:6379@16379 slave,fail");

        CliRun run = simulateText(text, "--fail", PRIMARY, "--then", REPLICA);

        assertThat(run.out()).contains("again in 0 of 3 runs");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void shouldSayWhenMigrationIsNotSimulated() throws IOException {
        String text = withReplicasOfLines(2, 2);

        CliRun run = simulateText(text, "--fail", REPLICA, "--then", PRIMARY);
        assertThat(run.out()).contains("again in 0 of 3 runs", "migration is not simulated", "pessimistic");
        assertThat(simulateText(text, "--fail", PRIMARY).out()).doesNotContain("migrat");
    }

    @Test
    void shouldPrintTheSameForAnyOrderOfTheLines() throws IOException {
        List<String> lines = new ArrayList<>(withReplicasOfLines(2, 2).lines().toList());
        Set<String> outputs = new HashSet<>();
        for (int seed = 0; seed < 3; seed++) {
            Collections.shuffle(lines, new Random(seed));
            outputs.add(simulateText(String.join("\n", lines) + "\n", "--fail", "primaries:1")
                    .out());
        }

        assertThat(outputs).singleElement().asString().contains("of 3 runs");
    }

    @Test
    void shouldMeasureTheSteadyStateWithoutAFailure() throws IOException {
        CliRun run = simulate();

        assertThat(run.status()).isZero();
        assertThat(run.lines()).hasSize(2);
        assertThat(run.lines()[1]).startsWith("bus traffic");
    }

    @Test
    void shouldPrintTheSameForTheSameSeed() throws IOException {
        String first =
                simulate("--fail", "nodes:1", "--seed", "9", "--format", "json").out();

        assertThat(simulate("--fail", "nodes:1", "--seed", "9", "--format", "json")
                        .out())
                .isEqualTo(first);
        assertThat(simulate("--fail", "nodes:1", "--seed", "10", "--format", "json")
                        .out())
                .isNotEqualTo(first);
    }

    @Test
    void shouldNameAPromotedNodeWithoutAHostByItsId() throws IOException {
        String text = DUMP.replace("myself,", "").replace("10.0.0.2:6379@16379 ", ":6379@16379 myself,");

        assertThat(simulateText(text, "--fail", "zone:a", "--zone", "10.0.0.1=a")
                        .out())
                .contains("promoted: 67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 in 3 of 3");
    }

    @Test
    void shouldFailAZoneOfTheDumpOrOfAnOption() throws IOException {
        String text = DUMP + "\navailability-zone\na\n";

        assertThat(simulateText(text, "--fail", "zone:a").out()).contains("promoted: 10.0.0.2:6379 in 3 of 3");
        assertThat(simulateText(text, "--fail", "zone:a", "--zone", "10.0.0.3=a")
                        .out())
                .contains("too few primaries");
        assertThat(simulateText(text, "--fail", "zone:a", "--zone", "10.0.0.1=b")
                        .err())
                .contains("one of the zones b");
    }

    @Test
    void shouldNotPromoteAReplicaWithoutData() throws IOException {
        CliRun run = simulateText(
                DUMP + "10.0.0.2:6379> info replication\nrole:slave\nmaster_link_status:down\n", "--fail", PRIMARY);

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.out()).contains("again in 0 of 3 runs");
        assertThat(run.err()).contains("10.0.0.2:6379", "unable to take over, but servers may still elect it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nofailover", "fail"})
    void shouldNotSayThatServersMayElectAReplicaWithThisFlag(String flag) throws IOException {
        CliRun run = simulateText(DUMP.replace("slave", "slave," + flag)
                + "10.0.0.2:6379> info replication\nrole:slave\nmaster_link_status:down\n");

        assertThat(run.err()).contains("unable to take over").doesNotContain("elect");
    }

    /** The view of the replica, in which its primary has this flag and its link is down. */
    private static String beforeElection(String flag) {
        return "10.0.0.2:6379> cluster nodes\n"
                + DUMP.replace("myself,master", "master," + flag).replace("slave", "myself,slave")
                + "10.0.0.2:6379> info replication\nrole:slave\nmaster_link_status:down\n";
    }

    /** The view of another primary after the election, with these flags and this primary for the former owner. */
    private static String afterElection(String former) {
        return "10.0.0.3:6379> cluster nodes\n"
                + DUMP.replace("myself,master - 0 0 1 connected 0-5460", former + " 0 0 1 connected")
                        .replace("slave " + PRIMARY + " 0 0 1 connected", "master - 0 0 4 connected 0-5460")
                        .replace("master - 0 0 3", "myself,master - 0 0 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail", "fail?", "noaddr"})
    void shouldNotWarnOfAShardFromBeforeItsElection(String flag) throws IOException {
        for (String former : List.of("master,fail -", "slave " + REPLICA)) {
            CliRun run = simulateText(beforeElection(flag) + afterElection(former));

            assertThat(run.status()).isZero();
            assertThat(run.err()).doesNotContain("take over", "differently", RUNNING);
        }
    }

    @Test
    void shouldStillWarnOfAnotherShardAfterAnElection() throws IOException {
        String dump = beforeElection("fail") + afterElection("master,fail -");

        assertThat(simulateText(dump.replace("16380 master", "16380 master,fail"))
                        .err())
                .containsOnlyOnce("may recover differently")
                .contains("5461-10922")
                .doesNotContain("0-5460");
    }

    @Test
    void shouldPromoteAReplicaThatWasCountedAfterTheLastKeyWasDeleted() throws IOException {
        String stream = "master_replid:" + "a".repeat(40) + "\n";
        CliRun run = simulateText(
                "10.0.0.1:6379> cluster nodes\n" + DUMP
                        + "10.0.0.1:6379> info replication\nrole:master\n" + stream
                        + "10.0.0.1:6379> dbsize\n(integer) 1\n"
                        + "10.0.0.2:6379> cluster nodes\n"
                        + DUMP.replace("myself,", "").replace("slave", "myself,slave")
                        + "10.0.0.2:6379> info replication\nrole:slave\nmaster_link_status:up\n" + stream
                        + "10.0.0.2:6379> dbsize\n(integer) 0\n",
                "--fail",
                PRIMARY);

        assertThat(run.status()).isZero();
        assertThat(run.err()).doesNotContain("take over");
    }

    @Test
    void shouldNameEachNodeThatMayHaveJustStopped() throws IOException {
        String stopped = DUMP.replace("1 connected\n", "1 disconnected\n").replace("3 connected", "3 disconnected");

        CliRun run = simulateText(stopped, "--fail", PRIMARY);

        assertThat(run.status()).isZero();
        assertThat(run.err())
                .containsOnlyOnce("10.0.0.2:6379")
                .containsOnlyOnce("10.0.0.3:6379")
                .contains(RUNNING);
        assertThat(simulate("--fail", PRIMARY).err()).doesNotContain(RUNNING);
    }

    @Test
    void shouldNameAReplicaThatOnlyTheClientCouldNotReach() throws IOException {
        String failure = "Could not connect to Redis at 10.0.0.2:6379: Connection timed out\n";
        String ownView = DUMP.replace("myself,", "").replace("slave", "myself,slave");

        assertThat(simulateText(DUMP + failure).err())
                .contains("10.0.0.2:6379", REPLICA)
                .containsOnlyOnce(RUNNING);
        assertThat(simulateText(ownView + failure).err()).doesNotContain(RUNNING);
    }

    @Test
    void shouldNameAReplicaThatOnlyAnotherViewSuspects() throws IOException {
        String other =
                DUMP.replace("myself,", "").replace("16380 ", "16380 myself,").replace("slave", "slave,fail?");

        CliRun run = simulateText(DUMP + "\n" + other, "--fail", PRIMARY);

        assertThat(run.status()).isZero();
        assertThat(run.err()).contains("10.0.0.2:6379").containsOnlyOnce(RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail", "fail?", "noaddr", "handshake"})
    void shouldNotClaimToRunANodeWithThisFlag(String flag) throws IOException {
        String down = DUMP.replace("1 connected\n", "1 disconnected\n").replace("slave", "slave," + flag);

        CliRun run = simulateText(down, "--fail", PRIMARY);

        assertThat(run.out()).contains("again in 0 of 3 runs");
        assertThat(run.err()).doesNotContain(RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5->-", "6000-<-"})
    void shouldWarnOfAnOpenSlot(String state) throws IOException {
        String open = DUMP.replace("0-5460", "0-5460 [" + state + "292f8b365bb7edb5e285caf0b7e6ddc7265d2f4f]");

        CliRun run = simulateText(open, "--fail", REPLICA);

        assertThat(run.status()).isZero();
        assertThat(run.err()).containsOnlyOnce("ignores open slots");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail", "fail?", "noaddr"})
    void shouldWarnOfAPrimaryThatIsDownAlready(String flag) throws IOException {
        CliRun run = simulateText(DUMP.replace("myself,master", "master," + flag));

        assertThat(run.status()).isZero();
        assertThat(run.err()).containsOnlyOnce("may recover differently");
        assertThat(simulateText(DUMP.replace("slave", "slave," + flag)).err()).doesNotContain("differently");
    }

    @Test
    void shouldNotPromiseRecoveryFromUnreadText() throws IOException {
        CliRun run = simulateText(DUMP.replace("slave", "slave,fail!"), "--fail", PRIMARY);

        assertThat(run.status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(run.err()).contains("fail!", "the result may be wrong");
    }

    @Test
    void shouldRefuseWhatDoesNotFitIntoTheHeap() {
        CliRun run = CliRun.of("simulate", "--primaries", "2000", "--replicas", "10");

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains("22000 nodes", "-Xmx");
        assertThatThrownBy(() -> new Runs(1, 1000, 64 << 20)).hasMessageContaining("the heap has 64 MiB");
    }

    @Test
    void shouldShowProgressOnATerminalOnly() throws IOException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new Output(OutputStream.nullOutputStream()),
                new Output(err),
                false,
                true,
                () -> 0);

        CliRun.on(terminal, "simulate", "--primaries", "3", "--runs", "2");

        assertThat(err.toString(UTF_8)).contains("run 2 of 2").endsWith("\r\u001b[K");
        assertThat(simulate().err()).isEmpty();
    }

    @Test
    void shouldRefuseWhatNamesNoNode() throws IOException {
        CliRun run = simulate("--fail", "10.0.0.9");

        assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.err()).contains("10.0.0.9", "HOST:PORT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--primaries 0",
                "--primaries 3 --replicas -1",
                "--primaries 3 --fail primaries:0",
                "--primaries 3 --fail primaries:4",
                "--primaries 3 --then nodes:1",
                "--primaries 3 --fail replicas:2",
                "--primaries 3 --replicas 1 --fail replicas:4",
                "--primaries 1 --replicas 1 --node-timeout 500 --runs 1 --fail replicas:1 --then replicas:1",
                "--primaries 3 --fail zone:a",
                "--primaries 3 --zone 10.0.0.1=a",
                "--primaries 3 --runs 0",
                "--primaries 3 --server redis-5.0",
                "--primaries 3 --server memcached",
                "--primaries 3 --node-timeout 5",
                "--primaries 3 dump.txt",
                "--replicas 1"
            })
    void shouldRefuseWrongUsage(String args) {
        CliRun run = CliRun.of(("simulate " + args).split(" "));

        assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.out()).isEmpty();
    }
}

package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.operator.Handbook.Result;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts in clusters that restrict them. They finish, or they stop before their first change and say why. */
@Tag("long")
@Tag("release-only")
class LockedDownIT {
    private static final String OUTAGE = "--allow=outage";

    @TempDir
    private Path folder;

    private Incidents incidents;
    private Handbook handbook;
    private TestNode source;
    private TestNode target;

    private void start(Access access, String... settings) throws IOException {
        Programs.cli();
        incidents = new Incidents(false, false, access, settings);
        handbook = new Handbook(incidents, folder);
        handbook.variables.put("KEY_BY_KEY", "1");
        source = incidents.primary(0);
        target = incidents.primary(1);
    }

    @AfterEach
    void stop() throws IOException {
        if (incidents != null) {
            incidents.close();
        }
    }

    private String plan(String moves) {
        return handbook.nodes("plan --format commands " + moves).out();
    }

    private List<String> slotsAndKeys() {
        return incidents.running().stream()
                .map(node -> node.slots() + " " + node.info("db0").replaceAll(",.*", "") + " "
                        + node.text("CLUSTER", "NODES").contains("["))
                .toList();
    }

    /** Returns what the dry run says. The real run must say that too, and both must stop without a change. */
    private String assertRefused(String script, List<String> dry, List<String> real, String... reasons)
            throws Exception {
        List<String> before = slotsAndKeys();
        String said = "";
        for (List<String> arguments : List.of(real, dry)) {
            Result result = handbook.run(script, arguments.toArray(String[]::new));
            said = result.all();
            assertThat(said).contains(reasons).doesNotContain(Access.PASSWORD);
            assertThat(result.status()).as(said).isEqualTo(1);
            assertThat(slotsAndKeys()).as(said).isEqualTo(before);
        }
        return said;
    }

    private static void assertFinished(Result result) {
        assertThat(result.status()).as(result.all()).isZero();
    }

    @Test
    void slotsMoveWithoutEvalAndConfigAndNoLogShowsThePassword() throws Exception {
        start(
                Access.HANDBOOK,
                "rename-command",
                "EVAL \"\"",
                "rename-command",
                "EVAL_RO \"\"",
                "slowlog-log-slower-than",
                "0",
                "slowlog-max-len",
                "100000");
        incidents.permit("-config");
        List<String> keys = new ArrayList<>(incidents.fill(0, 30));
        keys.addAll(incidents.write(0, 150, 3, 0));
        keys.addAll(incidents.fill(1, 1));
        String everyByte = "{" + HashTag.forSlot(1) + "}"
                + IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());
        String request = "*3\r\n$3\r\nSET\r\n$" + everyByte.length() + "\r\n" + everyByte + "\r\n$1\r\nv\r\n";
        try (PlainClient client = new PlainClient(source.address())) {
            client.write(request);
            assertThat(client.read()).isEqualTo("+OK");
        }
        incidents.interruptMove(0, 1, 0, keys.subList(0, 5), true);

        assertThat(handbook.check().out())
                .contains("Not checked: stranded keys", "unknown command", "Not checked: zones", "NOPERM");
        assertFinished(handbook.repair(OUTAGE));
        assertThat(handbook.check().out()).doesNotContain("open-slot");
        Result moved = handbook.move(source, target, 220);

        assertFinished(moved);
        assertThat(moved.out()).containsPattern("100 of 220 slots moved, about [0-9]+ s left");
        incidents.assertWhole(keys);
        try (PlainClient client = new PlainClient(target.address())) {
            client.write(request.replace("*3\r\n$3\r\nSET", "*2\r\n$3\r\nGET").replace("$1\r\nv\r\n", ""));
            assertThat(client.read()).isEqualTo("v");
        }
        assertThat(PlainClient.ask(source.address(), "SLOWLOG GET -1"))
                .contains("MIGRATE")
                .doesNotContain(Access.PASSWORD);
        assertThat(PlainClient.ask(target.address(), "SLOWLOG GET -1")).doesNotContain(Access.PASSWORD);
    }

    @Test
    void allObstaclesOfAllMovesAndStepsAreListedBeforeTheFirstChange() throws Exception {
        start(Access.HANDBOOK);
        TestNode third = incidents.primary(2);
        List<String> keys = new ArrayList<>(incidents.fill(0, 2));
        keys.addAll(incidents.fill(2, 2));
        third.text("FUNCTION", "LOAD", "#!lua name=app\nredis.register_function('peek', function() return 1 end)");
        handbook.check();
        String script = plan("--to " + target.id() + " --slots 4");
        List<String> dry = List.of("--dry-run");

        incidents.permit(third, "-migrate");
        incidents.permit(target, "-restore-asking", "-cluster|setslot");
        String said = assertRefused(
                script,
                dry,
                List.of(),
                third + " refuses MIGRATE",
                target + " refuses CLUSTER SETSLOT",
                "restore-asking",
                "lacks these functions of " + third + ": peek",
                "Another way");
        incidents.permit("+migrate", "+restore-asking", "+cluster", "+function");
        assertFinished(handbook.run(said.lines()
                .filter(line -> line.contains("FUNCTION DUMP"))
                .findFirst()
                .orElseThrow()));

        handbook.variables.put("MIGRATE_USER", "nobody");
        assertRefused(script, dry, List.of(), "refuses the user nobody", "WRONGPASS");
        handbook.variables.remove("MIGRATE_USER");
        target.text("CONFIG", "SET", "min-replicas-to-write", "1");
        assertRefused(script, dry, List.of(), target + " refuses writes: NOREPLICAS");
        target.text("CONFIG", "SET", "min-replicas-to-write", "0");

        List<String> before = slotsAndKeys();
        assertThat(handbook.run(script, "--dry-run").all())
                .contains("Nothing was changed")
                .doesNotContain("not checked");
        assertThat(slotsAndKeys()).isEqualTo(before);
        assertFinished(handbook.run(script));
        assertThat(target.call("FCALL", "peek", "0").isError()).isFalse();

        incidents.awaitAgreement();
        incidents.interruptMove(0, 1, incidents.slot(0, 2), List.of(), false);
        incidents.interruptMove(2, 1, incidents.slot(2, 2), List.of(), false);
        handbook.check();
        incidents.permit(third, "-migrate");
        assertRefused(
                handbook.nodes("check --repair").out(),
                List.of(),
                List.of(OUTAGE),
                third + " refuses MIGRATE",
                "--skip 2");
        assertThat(handbook.repair(OUTAGE, "--skip", "2").out()).contains("1 of 2 steps are done");
        // The slot of the skipped step stays open.
        assertThat(third.view().myself().orElseThrow().migrating()).hasSize(1);
        incidents.assertWhole(keys);
    }

    @Test
    void migrateUsesTheTlsPortAlthoughTheScriptUsesThePlainOne() throws Exception {
        start(Access.TLS);
        List<String> keys = incidents.fill(0, 2);
        List<Integer> plain = LiveServers.addPlainPorts(incidents.cluster);
        handbook.cli = Access.HANDBOOK.cli(incidents.cluster);

        for (String rule : List.of("+config|get", "-config")) {
            incidents.permit(rule);
            handbook.collect("127.0.0.1:" + plain.get(0));
            assertFinished(handbook.move(source, target, 2));
        }

        assertThat(target.slots().contains(3)).isTrue();
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    /** The script reaches the target through a port that is forwarded only where the script runs. */
    @Test
    void aTargetThatTheSourceCannotReachIsFoundBeforeASlotIsOpened() throws Exception {
        start(Access.OPEN);
        incidents.fill(0, 1);
        handbook.check();
        handbook.cli = "sh forward";
        try (Socket unanswered = new Socket()) {
            unanswered.bind(new InetSocketAddress(target.host(), 0)); // Holds a port, and refuses connections.
            int port = unanswered.getLocalPort();
            Files.writeString(folder.resolve("forward"), """
                port=$4
                [ "$port" != %d ] || port=%d
                shift 4
                exec '%s' -p "$port" "$@"
                """.formatted(port, target.port(), Programs.cli()));
            String script = plan("--slots 2 --from " + source.id() + " --to " + target.id())
                    .replace(" " + target.port() + " ", " " + port + " ");

            assertRefused(script, List.of("--dry-run"), List.of(), source + " does not reach 127.0.0.1:" + port);
        }
    }

    /** A target that pauses its writes takes as long as one that restores a large key. */
    @Test
    void theTimeoutOfMigrateGrowsWithTheKey() throws Exception {
        start(Access.HANDBOOK);
        List<String> keys = incidents.write(0, 0, 1, 0);
        source.text("SETRANGE", keys.get(0), "20000000", "x");
        incidents.interruptMove(0, 1, 0, List.of(), false);
        handbook.check();
        Files.writeString(folder.resolve("slow"), """
            input=$(cat)
            case $input in MIGRATE*) env -u REDISCLI_AUTH "$1" -p %d CLIENT PAUSE 7000 WRITE >/dev/null ;; esac
            printf %%s "$input" | "$@"
            """.formatted(target.port()));
        handbook.cli = "sh slow " + handbook.cli;
        incidents.running().forEach(node -> node.text("CONFIG", "SET", "cluster-node-timeout", "60000"));

        assertFinished(handbook.repair(OUTAGE));
        incidents.assertWhole(keys);
    }

    @Test
    void primariesThatRefuseWritesAreReported() throws Exception {
        start(Access.HANDBOOK);
        TestNode third = incidents.primary(2);
        assertThat(handbook.check().out()).doesNotContain("writes-refused", "Not checked");
        Files.createDirectory(LiveServers.folder(source).resolve("dump.rdb"));
        source.text("BGSAVE");
        incidents.cluster.await(
                "a failed snapshot", () -> source.info("rdb_last_bgsave_status").equals("err"));
        assertThat(handbook.check().out()).as("without save points").doesNotContain("writes-refused");

        source.text("CONFIG", "SET", "save", "900 1");
        target.text("CONFIG", "SET", "maxmemory", "500kb");
        third.text("CONFIG", "SET", "min-replicas-to-write", "1");
        Result report = handbook.check();

        assertThat(report.status()).isEqualTo(1);
        assertThat(report.out()).startsWith("down: writes are refused in 16384 of");
        for (int shard = 0; shard < Incidents.SHARDS; shard++) {
            TestNode node = incidents.primary(shard);
            String error = node.call("SET", HashTag.forSlot(incidents.slot(shard, 0)), "v")
                    .text()
                    .split(" ", -1)[0];
            assertThat(report.out()).containsPattern(node + " \\S+ refuses writes with " + error);
        }
        incidents.permit("-config");
        assertThat(handbook.check().out()).contains("may refuse writes with MISCONF", "Not checked: write settings");
        source.text("CONFIG", "SET", "save", "");
    }

    @Test
    void aStoreOnNettyNodeIsReshardedInBothDirections() throws Exception {
        start(Access.OPEN);
        handbook.variables.clear();
        List<String> keys = incidents.fill(0, 5);
        NodeOptions options = NodeOptions.of(source.version());
        try (NettyNode node = NettyNode.builder(new MapStore())
                .options(options)
                .folder(folder.resolve("node"))
                .start()) {
            assertThat(PlainClient.ask(node.address(), "CLUSTER MEET 127.0.0.1 " + source.port()))
                    .isEqualTo("+OK");
            incidents.cluster.await(
                    "the node to join",
                    () -> node.isServing()
                            && incidents.running().stream()
                                    .allMatch(
                                            each -> each.view().node(node.id()).isPresent()));

            handbook.check();
            assertFinished(handbook.run(plan("--slots 4 --from " + source.id() + " --to " + node.id())));
            assertThat(PlainClient.ask(node.address(), "DBSIZE")).isEqualTo(":20");

            handbook.check();
            assertFinished(handbook.run(plan("--slots 3 --from " + node.id() + " --to " + target.id())));
            assertThat(PlainClient.ask(node.address(), "DBSIZE")).isEqualTo(":5");
            assertThat(handbook.check().out()).doesNotContain("open-slot");
            assertThat(incidents.unreadable(keys)).isEmpty();
        }
    }
}

package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.testing.Programs;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The printed scripts against a mock of redis-cli, for states that servers do not stay in. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Tag("long")
class ScriptsTest extends MockedScripts {

    static Stream<Arguments> changedClusters() {
        String alone = FAILED.replace("slave <b>", "slave <a>");
        String replicaDown = HEALTHY.replace("slave", "slave,fail");
        String spare = HEALTHY.replace("slave <b> 0 0 2", "master - 0 0 4");
        return Stream.of(
                Arguments.of("has the id ffff", FAILED, FAILED.replace("<d>", "<f>"), DOWN),
                Arguments.of("bbbb replies", FAILED, FAILED, ""),
                Arguments.of("still reaches", FAILED, HEALTHY, DOWN),
                Arguments.of("runs, but replies: LOADING", FAILED, FAILED, "2*) echo LOADING;;"),
                Arguments.of("only 1 of 3 voters", FAILED, FAILED, DOWN + "3*) exit 1;;"),
                Arguments.of("set REDISCLI_AUTH", FAILED, FAILED, "*) echo NOAUTH;;"),
                Arguments.of("a third node", OPEN, OPEN.replace("16383", "16383 [0-<-<a>]"), ""),
                Arguments.of("to another node", OPEN, OPEN.replace("->-<b>", "->-<c>"), ""),
                Arguments.of(
                        "larger and possibly newer copy, with 5 keys", HEALTHY + STRAY, HEALTHY, info(2, "db0:keys=4")),
                Arguments.of("by database: 0=5 against 1=9", HEALTHY + STRAY, HEALTHY, info(2, "db1:keys=9")),
                Arguments.of(
                        "has the newer copy",
                        HEALTHY + STRAY,
                        HEALTHY,
                        info(2, "db0:keys=9 master_replid2:f1 second_repl_offset:501")
                                + info(5, "db0:keys=5 master_replid2:f1 second_repl_offset:601")),
                Arguments.of(
                        "larger and possibly newer copy, with 5 keys",
                        FAILED + STRAY,
                        FAILED,
                        DOWN + info(4, "db0:keys=4")),
                Arguments.of(
                        "add --keep 127.0.0.6:6",
                        FAILED + SECOND_REPLICA,
                        FAILED + SECOND_REPLICA,
                        DOWN + info(6, "db0:keys=6")),
                Arguments.of(
                        "Raise maxmemory at 127.0.0.4:4",
                        spare,
                        spare,
                        info(4, "maxmemory:900") + "4*keyspace) echo '# Keyspace';;"),
                Arguments.of("replica 127.0.0.4:4 is running", alone, FAILED, DOWN),
                Arguments.of(
                        "bbbb replies", alone, alone, "2*NODES) echo '<b> :2@12 myself,master - 0 0 2 connected';;"),
                Arguments.of(
                        "with epoch 9",
                        HEALTHY + STRAY,
                        HEALTHY,
                        "5*NODES) echo '<e> :5@15 myself,master - 0 0 9 connected 12';;"),
                Arguments.of(
                        "another cluster",
                        HEALTHY + STRAY,
                        HEALTHY,
                        "5*NODES) echo '<f> :6@16 master - 0 0 1 connected" + STRAY + "';;"),
                Arguments.of(
                        "4:4 has the larger and possibly newer copy",
                        alone + STRAY,
                        FAILED,
                        DOWN + info(4, "db0:keys=6")),
                Arguments.of(
                        "another owner now",
                        alone + STRAY,
                        alone.replace(" 10-19", "").replace("0-9", "0-19"),
                        DOWN),
                Arguments.of("the last copy", replicaDown, replicaDown, DOWN + "4*) exit 1;;"),
                Arguments.of("another shard now", spare, HEALTHY, ""),
                Arguments.of(
                        "another primary have keys",
                        HEALTHY.replace("0-9", "1-9") + ONE_MISSING,
                        HEALTHY.replace("0-9", "1-9"),
                        ""));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changedClusters")
    void shouldChangeNothingIfAConditionDoesNotHold(String reason, String dump, String now, String replies)
            throws Exception {
        CliRun run = run(repair(dump), now, replies, "--allow", "data-loss", "--gone");

        assertThat(run.out()).contains("stopped at ", reason);
        assertThat(run.status()).isEqualTo(1);
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4*keyspace) echo '# Keyspace';;                          | has no keys
        4*replication) echo master_link_down_since_seconds:-1;;  | has not been synchronised
        4*replication) echo master_link_down_since_seconds:100;; | lost its link 90 s before
        """)
    void shouldPromoteAnOutdatedReplicaOnlyIfItsPrimaryIsGone(String reply, String reason) throws Exception {
        String view = FAILED.replace("fail - 0 0", "fail - 0 1700000000000");
        String replies = DOWN + reply + "*TIME) printf '1700000010\\n5\\n';;";

        assertThat(run(repair(view), view, replies, "--allow=data-loss").out()).contains(reason, "--gone");
        assertThat(changes()).isEmpty();
        run(repair(view), view, replies, "--allow=data-loss", "--gone");
        assertThat(changes()).containsExactly("4 CLUSTER FAILOVER FORCE");
    }

    /** The stray node has restarted from an append-only file: it has as many keys as the replica, and no offset. */
    @Test
    void shouldAskBeforeAReplicaReplacesACopyWithoutOffset() throws Exception {
        String script = repair(FAILED + STRAY);
        String replies = DOWN + info(5, "db0:keys=5 master_replid:f2");

        assertThat(run(script, FAILED, replies, "--allow=data-loss", "--gone").out())
                .contains("possibly newer copy, with 5 keys", "cannot tell which copy is newer");
        assertThat(changes()).isEmpty();
        run(script, FAILED, replies, "--allow=data-loss", "--gone", "--discard=127.0.0.5:5");
        assertThat(changes()).containsExactly("4 CLUSTER FAILOVER FORCE");
    }

    @ParameterizedTest
    @CsvSource({"--discard=127.0.0.6:6, 4", "--keep=127.0.0.4:4, 4", "--keep=127.0.0.6:6, 6"})
    void shouldPromoteTheReplicaThatTheOperatorChooses(String choice, int port) throws Exception {
        String view = FAILED + SECOND_REPLICA;

        run(repair(view), view, DOWN + info(6, "db0:keys=6"), "--allow=data-loss", choice);

        assertThat(changes()).containsExactly(port + " CLUSTER FAILOVER FORCE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        6.2.6 | OK     | true
        6.2.6 | NOPERM | true
        7.0.0 | OK     | false
        """)
    void shouldEndThePauseOfRedis62OnceItIsAReplica(String version, String reply, boolean sent) throws Exception {
        String before = HEALTHY.replace("127.0.0.2", "127.0.0.1");
        String after = before.replace("myself,", "")
                .replace("master - 0 0 2 connected 10-19", "slave <d> 0 0 4 connected")
                .replace("slave <b> 0 0 2 connected", "master - 0 0 4 connected 10-19");
        Files.writeString(folder.resolve("after"), ids(after));
        String replies = """
            4*FAILOVER) cp after view; echo OK;;
            2*server) echo redis_version:%s;;
            2*replication)
                if [ -e asked ]; then echo role:slave; echo demoted >> calls; else echo role:master; fi
                cmp -s after view && : > asked
                echo master_link_status:up;;
            *replication) echo master_link_status:up;;
            *UNPAUSE) echo %s;;
            """.formatted(version, reply);

        CliRun run = run(repair(before), before, replies, "--allow=outage");

        assertThat(run.out()).contains("1 of 1 steps are done");
        assertThat(run.out().contains("paused for ten seconds")).isEqualTo(reply.equals("NOPERM"));
        List<String> calls = Files.readAllLines(folder.resolve("calls"));
        if (sent) {
            assertThat(calls).containsSubsequence("demoted", "2 CLIENT UNPAUSE").containsOnlyOnce("2 CLIENT UNPAUSE");
        } else {
            assertThat(calls).noneMatch(call -> call.contains("UNPAUSE"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        6.2.6 | 6.2.6 | f2 | --gone                | true
        6.2.6 | 7.2.0 | f2 | --gone                | true
        7.2.0 | 6.2.6 | f2 | --gone                | true
        6.2.6 | 6.2.6 | f1 | --gone                | false
        7.0.0 | 7.0.0 | f2 | --gone                | true
        6.2.6 | 6.2.6 | f2 | --discard=127.0.0.5:5 | false
        6.2.6 | 6.2.6 | f2 | --keep=127.0.0.2:2    | false
        """)
    void shouldLetTheOperatorChooseIfANodeHasLostItsOffset(
            String owner, String stray, String strayHistory, String argument, boolean stops) throws Exception {
        String fields = "redis_version:%s db0:keys=%s master_replid:%s master_replid2:00 second_repl_offset:-1";
        String replies = info(2, fields.formatted(owner, 9, "f1")) + info(5, fields.formatted(stray, 5, strayHistory));

        CliRun run = run(repair(HEALTHY + STRAY), HEALTHY, replies, "--allow=data-loss", argument);

        if (stops) {
            assertThat(run.out()).contains("cannot tell which copy is newer", "add --discard 127.0.0.5:5");
            assertThat(changes()).isEmpty();
        } else {
            assertThat(run.out()).contains("discards: the 5 keys of 127.0.0.5:5");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis_version:8.4.0  | redis_version:8.8.0  | ERR |
        valkey_version:9.0.0 | valkey_version:10.0  | ERR |
        redis_version:8.2.9  | redis_version:8.8.0  | ERR | 127.0.0.1:1 runs Redis 8.2.9
        valkey_version:9.1.0 | valkey_version:8.1.0 | ERR | 127.0.0.2:2 runs Valkey 8.1.0
        valkey_version:9.1.0 | redis_version:8.8.0  | ERR | different kinds
        valkey_version:9.1.0 | valkey_version:9.1.0 | OK  | several databases
        """)
    void shouldSayWhyItDoesNotMigrateAtomically(String source, String target, String select, String reason)
            throws Exception {
        String replies = info(1, source) + info(2, target) + "*SELECT\\ 1) echo " + select
                + ";; *visible*) echo 0,;; *MIGRATESLOTS* | *MIGRATION?IMPORT*) echo ERR atomic;; *SETSLOT*) echo ERR each key;;";

        assertThat(run(plan(HEALTHY), HEALTHY, replies).out())
                .contains(reason == null ? List.of("ERR atomic") : List.of("key by key: ", reason, "ERR each key"));
    }

    /** A refused MSETEX is listed with no calls. With several databases, Valkey moves key by key. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis_version:8.10.1                        | 7 | ERR | key by key: 127.0.0.1:1 has run MSETEX
        redis_version:8.10.1                        | 0 | ERR | atomic slot migration
        redis_version:8.12.0                        | 7 | ERR | atomic slot migration
        valkey_version:9.1.0                        | 7 | ERR | - 127.0.0.1:1 has run MSETEX
        valkey_version:9.1.4                        | 7 | OK  | - 127.0.0.1:1 has run MSETEX
        valkey_version:9.1.4                        | 0 | ERR | atomic slot migration
        valkey_version:9.1.5                        | 7 | ERR | atomic slot migration
        valkey_version:9.1.10                       | 7 | ERR | atomic slot migration
        valkey_version:9.1.0 clusterwire_like:9.1.0 | 7 | OK  | key by key
        """)
    void shouldPlanNoMoveThatLosesWritesOfMsetex(String release, int calls, String select, String said)
            throws Exception {
        String replies = info(1, release) + info(2, release) + "*SELECT\\ 1) echo " + select
                + ";; *visible*) echo 0,;; 1*commandstats) echo cmdstat_msetex:calls=" + calls + ",usec=5;;";

        CliRun run = run(plan(HEALTHY), HEALTHY, replies, "--dry-run");

        assertThat(run.out()).contains(said);
        assertThat(run.status()).as(run.out()).isEqualTo(said.startsWith("- ") ? 1 : 0);
    }

    @Test
    void shouldShowItsStepsFirstAndOnlyTheFunctionsThatTheyUse() {
        String script = repair(
                FAILED.replace("slave <b> 0 0 2", "slave,fail <a> 0 0 1").replace("12 master,fail", "12 master"));

        assertThat(script.lines().limit(10))
                .contains("# Can send: CLUSTER FORGET")
                .anyMatch(line -> line.startsWith("step outage "));
        assertThat(script).contains("forget() {").doesNotContain("move_keys", "inspect", "redis.call");
        assertThat(repair(OPEN)).contains("# Can send: CLUSTER KEPTKEYS, CLUSTER SETSLOT, DEL, MIGRATE\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exit 124",
                "echo Could not connect to Redis at 127.0.0.2:2: No route to host >&2; exit 1",
                "echo Could not connect to Valkey at 127.0.0.2:2: Host is unreachable >&2; exit 1"
            })
    void shouldWaitForAHungNodeOrADeadHostOnlyOnce(String failure) throws Exception {
        run(
                repair(FAILED),
                FAILED,
                "2*) " + failure + ";; *FAILOVER*) [ -e asked ] && echo ERR || echo OK; : > asked;;",
                "--allow=data-loss");

        assertThat(changes()).hasSize(2);
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsOnlyOnce("2 CLUSTER NODES");
    }

    @ParameterizedTest
    @CsvSource({
        "redis-cli -c --tls, redis-cli --tls",
        "kubectl exec pod -c db -- redis-cli --tls -c, kubectl exec -i pod -c db -- redis-cli --tls"
    })
    void shouldSendItsInputToTheNamedNodeAndFollowNoRedirection(String given, String used) {
        assertThat(nodes(SixNodes.collected(OPEN), "check --repair", given).out())
                .contains("limited " + used + " \"$@\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        connected 0-9           | connected 0-9 [3-<-<b>]                                   | 1 CLUSTER SETSLOT 3 STABLE
        <d> 127                 | <f> 127.0.0.6:6@16 slave <d> 0 0 2 connected;<d> 127      | 6 CLUSTER REPLICATE <b>
        """)
    void shouldRepairStatesOfOlderServers(String of, String with, String command) throws Exception {
        String view = HEALTHY.replace(of, with.replace(';', '\n'));

        run(repair(view), view, "", "--allow=outage");

        assertThat(changes()).containsExactly(ids(command));
    }

    @Test
    void shouldRetryWhileAReplicaDoesNotAcknowledge() throws Exception {
        String replies =
                "2*SETSLOT*NODE*) [ -s refused ] && echo OK || echo NOREPLICAS; [ ! -e refused ] || echo >> refused; : >> refused;; 1*SETSLOT*NODE*) echo ERR end;;";

        run(repair(OPEN), OPEN, replies, "--allow=outage");

        assertThat(changes()).endsWith(ids("1 CLUSTER SETSLOT 0 NODE <b>"));
    }

    @Test
    void shouldLeaveNoEpochWithWhichAStrayNodeCouldCollide() throws Exception {
        String view = HEALTHY.replace("0 0 3", "0 0 0");

        run(repair(view + STRAY), view, "*BUMPEPOCH) echo BUMPED 3;;", "--allow=data-loss");

        assertThat(changes()).containsExactly("3 CLUSTER BUMPEPOCH", "5 CLUSTER MEET 127.0.0.2 2 12");
    }

    @Test
    void shouldGoOnIfANodeTakesAMarkedSlotByItself() throws Exception {
        String dump = HEALTHY.replace("0-9", "1-9").replace("10-19", "0 10-19") + "\n"
                + HEALTHY.replace("myself,", "").replace("@12 ", "@12 myself,");
        String replies =
                "2*EVAL*) echo 0,;; *EVAL*) echo 0,0;; *IMPORTING*) echo ERR already the owner;; *SETSLOT*) echo ERR end;;";

        run(repair(dump), HEALTHY.replace("0-9", "1-9"), replies, "--allow=data-loss");

        assertThat(changes()).endsWith(ids("1 CLUSTER SETSLOT 0 NODE <a>"));
    }

    @Test
    void shouldKeepTextOfTheInputText() throws Exception {
        String odd = "$(touch${IFS}gone)';touch'gone;\\033%s";
        String view = HEALTHY.replace("127.0.0.2", odd);
        String open = OPEN.replace("127.0.0.2", odd);

        assertThat(run(plan(view), view, "*SETSLOT*) ;;").out()).contains(odd);
        assertThat(run(repair(open), open, "").out()).contains(odd);
        assertThat(run(nodes("", "collect 127.0.0.1:1", "sh mock").out(), view, "")
                        .out())
                .contains(odd + ":2> ");
        assertThat(folder.resolve("gone")).doesNotExist();
    }

    @Test
    void shouldPassShellcheck() throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Programs.require("shellcheck").toString()));
        String crowded = HEALTHY.replace("127.0.0.2", "127.0.0.1");
        String unknown =
                HEALTHY.replace("myself,", "").replace("@13 ", "@13 myself,").replaceAll("<d>.*\n", "");
        for (String script : List.of(
                nodes("", "collect localhost", "valkey-cli -a secret").out(),
                plan(HEALTHY),
                nodes(FAILED, "check --repair", "sh mock").out(),
                repair(HEALTHY),
                repair(OPEN),
                repair(crowded),
                repair(UnlinkedReplicaTest.moved("13")),
                repair(FAILED + STRAY),
                repair(FAILED.replace("slave <b>", "slave <a>") + STRAY),
                repair(FAILED.replace("slave <b>", "slave <a>")),
                repair(HEALTHY + "stranded_keys:3\n"),
                repair(HEALTHY + STRAY),
                repair(FAILED),
                repair(OPEN + "\n"
                        + HEALTHY.replace("myself,", "")
                                .replace("@13 ", "@13 myself,")
                                .replace("16383", "16383 [0-<-<a>]")),
                repair(HEALTHY + "\n" + unknown),
                repair(HEALTHY.replace("0-9", "1-9 [1-<-<b>]").replace("slave <b> 0 0 2", "master - 0 0 4")
                        + ONE_MISSING))) {
            assertThat(script).startsWith("#!/bin/sh\n").doesNotContain("echo ");
            command.add(Files.writeString(folder.resolve(command.size() + ".sh"), script)
                    .toString());
        }

        assertThat(execute(command)).isEqualTo(new CliRun(0, "", ""));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "3145728, true", "4194304, false"})
    void shouldWarnOfAPlanThatDoesNotFitIntoMemory(int limit, boolean warns) {
        String usage = "db0:keys=9\nused_memory:2097152\nused_memory_startup:1048576\nmaxmemory:" + limit + "\n";
        String dump = "127.0.0.1:1> CLUSTER NODES\n" + HEALTHY + usage + "127.0.0.2:2> CLUSTER NODES\n"
                + HEALTHY.replace("myself,", "").replace("@12 ", "@12 myself,") + usage;

        assertThat(nodes(dump, "plan --from aa --to bb --slots 5", "cli").err()).doesNotContain("memory");
        assertThat(nodes(dump, "plan --from aa --to bb --slots 10", "cli").err().contains("1.1 MB of memory"))
                .isEqualTo(warns);
    }

    @Test
    void shouldWarnOfAPlanThatPutsAMajorityIntoOneZone() {
        String dump = HEALTHY.replace("slave <b> 0 0 2", "master - 0 0 4");
        String zones = " --zone 127.0.0.1=x --zone 127.0.0.2=y --zone 127.0.0.3=z --zone 127.0.0.4=x";

        assertThat(nodes(dump, "plan --to bb --slots 1" + zones, "cli").err()).isEmpty();
        assertThat(nodes(dump, "plan --to dd --slots 1" + zones, "cli").err())
                .contains("quorum-in-one-zone: The loss of zone x", "no-replica");
        assertThat(nodes(dump, "check --zone 127.0.0.9=x", "cli").err()).contains("no node has the host");
    }
}

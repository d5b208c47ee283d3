package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Texts on both sides of the line between a pass and an alarm, and the advice that they get. */
class VerdictTest {
    private static final String NODES = """
        <a> 192.0.2.1:1@11 myself,master - 0 0 1 connected 0-99
        <b> 192.0.2.2:2@12 master - 0 0 2 connected 100-16383
        <c> 192.0.2.3:3@13 master - 0 0 3 connected
        """;
    private static final String MOVING = NODES.replace("0-99", "0-99 [5->-<c>]");

    private static CliRun check(String text, String... options) {
        String whole = text.replaceAll("<([a-e])>", "$1".repeat(40));
        String[] words =
                Stream.concat(Stream.of("nodes", "check"), Stream.of(options)).toArray(String[]::new);
        return CliRun.with(whole.getBytes(UTF_8), words);
    }

    private static String info(String state, int failed, int epoch) {
        return "cluster_state:" + state + "\ncluster_slots_assigned:16384\ncluster_slots_ok:" + (16384 - failed)
                + "\ncluster_slots_fail:" + failed + "\ncluster_my_epoch:" + epoch + "\n\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        master        |                      | 0 | degraded: all slots are served
        master,fail   |                      | 1 | down: 1 of 16384
        master,fail?  |                      | 0 | degraded
        master,noaddr |                      | 1 | down: 1 of 16384
        master        | 192.0.2.3:3: BUSY    | 1 | down: 1 of 16384
        master        | 192.0.2.3:3: refused | 1 | degraded: a primary
        master        | 192.0.2.2:2: refused | 1 | degraded: a primary
        master        | 192.0.2.2:2: NOPERM  | 0 | degraded: a primary
        master        | 192.0.2.2:2: NOAUTH  | 0 | degraded: a primary
        """)
    void shouldFollowClientsToTheNodeThatTheyAreSentTo(String flags, String silent, int status, String state) {
        CliRun run = check(MOVING.replace("@13 master", "@13 " + flags)
                + (silent == null ? "" : "Could not connect to node at " + silent + "\n"));

        assertThat(run.out()).startsWith(state);
        assertThat(run.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"23, 0", "123, 0", "1, 1", "22, 1"})
    void shouldPassAClusterThatWasCollectedThroughAForwardedPort(String silent, int status) {
        CliRun run = check("127.0.0.1:9> CLUSTER NODES\n" + NODES
                + silent.replaceAll("[1-3]", "\nCould not connect to node at 192.0.2.$0:$0: no reply within 5 s\n"));

        assertThat(run.out()).startsWith("degraded: a primary");
        assertThat(run.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.3:3, 1", "127.0.0.1:9, 0"})
    void shouldFailIfOnlyNodesWithoutSlotsAnswerAtTheirAddresses(String third, int status) {
        String nodes = NODES.replace("myself,", "") + "<d> 192.0.2.4:4@14 slave <a> 0 0 1 connected\n";
        CliRun run = check("192.0.2.4:4> CLUSTER NODES\n" + nodes.replace("@14 ", "@14 myself,")
                + third + "> CLUSTER NODES\n" + nodes.replace("@13 ", "@13 myself,")
                + "Could not connect to node at 192.0.2.1:1: Connection refused\n"
                + "Could not connect to node at 192.0.2.2:2: Connection refused\n");

        assertThat(run.status()).as(run.out()).isEqualTo(status);
    }

    /** Another node has the address of b. The proxy of a service can choose the node, and then has no other bus. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        192.0.2.1:1 | 192.0.2.2:2@13 master - 0 0 3 connected 99          | 1
        192.0.2.2:2 | 192.0.2.2:2@13 myself,slave <b> 0 0 2 connected     | 1
        192.0.2.9:9 | 192.0.2.2:2@13 myself,slave <b> 0 0 2 connected     | 0
        192.0.2.2:2 | 192.0.2.2:2@13 slave <b> 0 0 2 connected            | 0
        192.0.2.1:1 | 192.0.2.2:2@13 master - 0 0 3 disconnected 99       | 0
        192.0.2.1:1 | 192.0.2.2:2@12 master - 0 0 3 connected 99          | 0
        192.0.2.1:1 | 192.0.2.2:2@13,c.example master - 0 0 3 connected 99 | 0
        """)
    void shouldFailIfTheAddressOfAnOwnerLeadsToAnotherNode(String queried, String other, int status) {
        String first = "<a> 192.0.2.1:1@11 " + (other.contains("myself") ? "" : "myself,") + "master - 0 0 1 connected";
        CliRun run = check(queried + "> CLUSTER NODES\n" + first + (other.endsWith(" 99") ? " 0-98" : " 0-99")
                + "\n<b> 192.0.2.2:2@12 master - 0 0 2 connected 100-16383\n<c> " + other + "\n");

        assertThat(run.out())
                .contains((status == 1 ? "error" : "warning") + " duplicate-address")
                .doesNotContain("all slots are served");
        assertThat(run.status()).isEqualTo(status);
    }

    @Test
    void shouldNotSayThatAllSlotsAreServedIfTheTextCannotShowIt() {
        String slots = "[[0,99,[\"192.0.2.1\",1,\"<a>\"],[\"192.0.2.3\",3,\"<c>\"]],"
                + "[100,16383,[\"192.0.2.2\",2,\"<b>\"]]]\n";

        assertThat(check(slots).out()).startsWith("unknown: the input does not show whether");
        assertThat(check(MOVING + "Could not connect to Redis at 192.0.2.9:9: Connection refused\n")
                        .out())
                .startsWith("degraded: there are problems, and the input does not show");
    }

    /** Neither a prompt nor an epoch proves that two replies are from one node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $ ssh a redis-cli -p 7000   | $ ssh b redis-cli -p 7000   | 1 | 6
        root@redis-0:/# redis-cli   | root@redis-3:/# redis-cli   | 1 | 6
        $ redis-cli -s /run/a.sock  | $ redis-cli -s /run/b.sock  | 1 | 6
        a@a:~$ redis-cli -p 7000    | a@b:~$ redis-cli -p 7000    | 7 | 7
        a@a:~$ redis-cli;[::1]:7>   | a@b:~$ redis-cli;[::1]:7>   | 1 | 6
        a@a:~$ redis-cli;[::1]:7>   | [::1]:7>                    | 1 | 6
        $ redis-cli -h service      | $ redis-cli -h service      | 2 | 6
        127.0.0.1:7000>             | 127.0.0.1:7000>             | 2 | 6
        127.0.0.1:7000>             | 127.0.0.1:7000>             | 1 | 6
        127.0.0.1:7000>             | 127.0.0.1:7000>             | 7 | 7
        $ redis-cli -h 192.0.2.1    | 192.0.2.1:6379>             | 1 | 6
        """)
    void shouldNotLetAnotherNodeHideAFailure(String first, String second, int epoch, int currentEpoch) {
        String current = "cluster_current_epoch:%d\ncluster_my_epoch";
        CliRun run = check(first.replace(';', '\n') + " cluster info\n"
                + info("fail", 100, 1).replace("cluster_my_epoch", current.formatted(6))
                + second.replace(';', '\n') + " CLUSTER INFO\n"
                + info("ok", 0, epoch).replace("cluster_my_epoch", current.formatted(currentEpoch)));

        assertThat(run.status()).as(run.out()).isOne();
        assertThat(run.out().replaceAll("\\s+", " ")).contains("check only the newest output");
    }

    @Test
    void shouldNotSpeakOfACureIfTheFailureIsTheNewestOutput() {
        assertThat(check(info("ok", 0, 1) + info("fail", 100, 1)).out())
                .startsWith("down")
                .doesNotContain("newest");
    }

    @Test
    void shouldTakeOneAddressOfAllNodesForAProxyUnlessTheyAnswerApart() {
        String view = NODES.replaceAll("192.0.2.[0-9]:[0-9]", "192.0.2.9:9");
        String first = "192.0.2.1:1> CLUSTER NODES\n" + view;
        String second = "> CLUSTER NODES\n" + view.replace("myself,", "").replace("@12 ", "@12 myself,");

        assertThat(check(first).status()).isZero();
        assertThat(check(first + "<d> :0@0 master,fail,noaddr - 0 0 4 disconnected\n")
                        .status())
                .isZero();
        assertThat(check(first + "192.0.2.1:1" + second).status()).isZero();
        assertThat(check(first + "192.0.2.2:2" + second).out()).contains("error duplicate-address");
    }

    /** The collect script begins at the name that it was given, and goes on to the address that the nodes list. */
    @ParameterizedTest
    @CsvSource({
        "proxy.example:9, 192.0.2.9:9, 0",
        "proxy.example:8, 192.0.2.9:9, 1",
        "192.0.2.1:9, 192.0.2.9:9, 1",
        "a.example:9, b.example:9, 1"
    })
    void shouldTakeANameAndAnIpAddressForOneProxy(String first, String second, int status) {
        String view = "> CLUSTER NODES\n" + NODES.replaceAll("192.0.2.[0-9]:[0-9]", "192.0.2.9:9");
        CliRun run = check(first + view + second + view.replace("myself,", "").replace("@12 ", "@12 myself,"));

        assertThat(run.status()).as(run.out()).isEqualTo(status);
    }

    @Test
    void shouldIgnoreTheLinkStatesThatANodesConfHasSaved() {
        String view = NODES.replace("2 connected", "2 disconnected");

        assertThat(check(view).out()).contains("link-down");
        assertThat(check(view + "vars currentEpoch 3 lastVoteEpoch 0\n").out()).doesNotContain("link-down");
        assertThat(check(view.replaceAll("@1.", "$0,,tls-port=0,shard-id=<e>")).out())
                .doesNotContain("link-down");
    }

    /** Redis keeps the old owner of a slot that it imports. */
    @Test
    void shouldNotAdviseToStartASourceThatItsReplicaHasReplaced() {
        String others = """
            <b> 192.0.2.2:2@12 master - 0 0 2 connected 100-199
            <c> 192.0.2.3:3@13 master - 0 0 3 connected 200-16383
            <a> 192.0.2.1:1@11 master,fail - 0 0 1 disconnected%s
            <d> 192.0.2.4:4@14 master - 0 0 4 connected %s

            """;
        String target = others.formatted(" 5", "0-4 6-99")
                .replace("@12 ", "@12 myself,")
                .replace("100-199", "100-199 [5-<-<a>]");
        CliRun run = check(target + others.formatted("", "0-99").replace("@14 ", "@14 myself,"), "--format", "json");

        assertThat(run.status()).isOne();
        assertThat(run.out())
                .contains("Repair the open slots before you start the old primary", "\"successor\":\"dddd")
                .doesNotContain("No healthy replica can replace", "healthyReplicas");
    }

    @Test
    void shouldJudgeATargetByItsOwnView() {
        String target = "\n" + NODES.replace("myself,", "").replace("@13 ", "@13 myself,");
        String importing = target.replace("3 connected", "3 connected [5-<-<a>]");

        assertThat(check(MOVING + target).out()).startsWith("degraded: there are errors");
        assertThat(check(MOVING.replace("@13 master", "@13 master,fail") + importing)
                        .status())
                .isZero();
        assertThat(check(MOVING + importing + "# Probes\nmin_slaves_good_slaves:0\n")
                        .out())
                .startsWith("down: writes are refused in 1 of");
        assertThat(check(NODES + importing + "# Probes\nmin_slaves_good_slaves:0\n")
                        .out())
                .as("the source sends no client to the target")
                .startsWith("degraded");
        assertThat(check(MOVING.replace("[5->-", "[500->-") + target + "# Probes\nmin_slaves_good_slaves:0\n")
                        .out())
                .as("the source does not own the slot")
                .startsWith("degraded");
    }

    @Test
    void shouldNotCancelAMoveUnderTheRiskOfClearingAnImport() {
        String text = NODES.replace("0-99", "0-99 [4-<-<b>] [5->-<d>] [6-<-<b>]")
                + "<d> 192.0.2.4:4@14 slave <a> 0 0 1 connected\n";

        assertThat(check(SixNodes.collected(text), "--repair").out())
                .containsPattern("none.*Clear the IMPORTING state of slots 4, ?6 ")
                .containsPattern("outage.*Clear the MIGRATING state of slot 5 ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nodes failed                  | 1
        nodes healthy failed          | 1
        healthy nodes failed          | 1
        nodes failed other            | 1
        nodes down healthy            | 1
        at1 down at2 healthy          | 1
        failed nodes                  | 0
        nodes failed failed healthy   | 1
        failed nodes healthy          | 0
        nodes failed nodes healthy    | 0
        at1 down at1 healthy          | 1
        typed down typed healthy      | 1
        typed down typed other        | 1
        typed down healthy            | 1
        unowned nodes                 | 0
        nodes unowned                 | 1
        failed failed nodes           | 0
        failed nodes second           | 0
        other failed nodes            | 1
        """)
    void shouldCountAFailedInfoUnlessANewerListingRefutesIt(String parts, int status) {
        StringBuilder text = new StringBuilder();
        for (String part : parts.split(" ", -1)) {
            text.append(
                    switch (part) {
                        case "nodes" -> NODES + "\n";
                        case "failed" -> info("ok", 100, 1);
                        case "down" -> info("fail", 100, 1);
                        case "healthy" -> info("ok", 0, 1);
                        case "second" -> NODES.replace("myself,", "").replace("@12 ", "@12 myself,");
                        case "unowned" -> info("ok", 0, 1).replace("16384", "16000");
                        case "typed" -> "$ redis-cli cluster info\n";
                        case "other" -> info("ok", 0, 2);
                        default -> part.replaceAll("at(.)", "192.0.2.$1:$1> CLUSTER INFO\n");
                    });
        }
        CliRun run = check(text.toString());

        assertThat(run.status()).as(run.out()).isEqualTo(status);
        assertThat(run.out().startsWith("down")).isEqualTo(status == 1);
    }

    @Test
    void shouldFailOnlyIfNoNodeAnsweredATool() {
        String refused = "Could not connect to Valkey at 192.0.2.3:3: Connection refused\n";

        assertThat(check(refused).status()).isOne();
        assertThat(check(">>> Calling cluster nodes\n192.0.2.3:3: NOAUTH Authentication required.\n")
                        .status())
                .isPositive();
        assertThat(check(refused + info("ok", 0, 1)).status()).isZero();
        assertThat(check("[WARNING] Node 192.0.2.3:3 has slots\n").status()).isEqualTo(3);
    }

    @Test
    void shouldCompareOwnersWithoutIdsByAddress() {
        String slots = "\n[[0,%d,[\"192.0.2.1\",1]],[%d,16383,[\"192.0.2.2\",2]]]\n";

        assertThat(check(NODES + slots.formatted(99, 100)).out()).doesNotContain("-differs", "member-missing");
        assertThat(check(NODES + slots.formatted(98, 99)).out())
                .containsOnlyOnce("The owner of")
                .contains("slot 99 ");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        10.0.0.1, 192.0.2., true
        172.16.0.1, 192.0.2., true
        172.31.0.1, 192.0.2., true
        192.168.0.1, 192.0.2., true
        100.64.0.1, 192.0.2., true
        fd00::1, 2001:db8::, true
        172.15.0.1, 192.0.2., false
        172.32.0.1, 192.0.2., false
        10.0.0.1, 192.168.0., false
        10.0.0.1, 127.0.0., false
        10.0.0.1, node-, false
        """)
    void shouldFindAPrivateAddressAmongPublicOnes(String own, String others, boolean found) {
        CliRun run = check(NODES.replace("192.0.2.1", own).replace("192.0.2.", others));

        assertThat(run.out().contains("info private-address")).isEqualTo(found);
        assertThat(run.status()).isZero();
    }

    @Test
    void shouldAdviseTheEditOnceAndOnlyForAPrimaryThatMayBeValkey() {
        String replica = NODES + "<d> 192.0.2.4:4@14 slave,fail <a> 0 0 1 disconnected\n";
        String primaries = replica.replace("@13 master", "@13 master,fail")
                + "<e> 192.0.2.5:5@15 master,fail - 0 0 5 disconnected\n";

        assertThat(check(replica).out()).contains("Start the node.").doesNotContain("After a crash");
        assertThat(check(primaries).out()).containsOnlyOnce("After a crash");
        assertThat(check(primaries + "# Probes\nserver:valkey\n").out()).containsOnlyOnce("After a crash");
        assertThat(check(primaries + "# Probes\nserver:redis\n").out()).doesNotContain("After a crash");
        assertThat(check(primaries + "cluster_state:ok\ncluster_slot_migration_active_tasks:0\n")
                        .out())
                .doesNotContain("After a crash");
    }

    @Test
    void shouldNotBlameANodeForAMissingProgram() {
        assertThat(check("Could not connect to node at 192.0.2.1:1: sh: 1: redis-cli: not found\n")
                        .out())
                .contains("redis-cli", "--cli valkey-cli")
                .doesNotContain("Check that the node runs");
    }
}

package io.clusterwire.nodes.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TestIds;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.text.NodesTextReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for each situation. Nodes are written by number: node 1 is at 10.0.0.1:7001. */
class RepairsTest {
    static String id(int node) {
        return String.valueOf((char) ('a' + node)).repeat(40);
    }

    static String line(int node, String flags, int primary, String slots) {
        return id(node) + " 10.0.0." + node + ":700" + node + "@1700" + node + " " + flags + " "
                + (primary == 0 ? "-" : id(primary)) + " 0 0 " + node + " connected " + slots + "\n";
    }

    private static final String REPLICAS = line(4, "slave", 1, "") + line(5, "slave", 2, "") + line(6, "slave", 3, "");

    private static CheckReport check(String... views) {
        Map<String, ClusterView> all = new LinkedHashMap<>();
        for (String view : views) {
            all.put("view" + all.size(), NodesTextReader.NODES.parse(view.replace(" \n", "\n")));
        }
        return ClusterCheck.standard().check(all);
    }

    /** Commands and risks of all findings of a code, with ids cut to one character. */
    private static List<String> repair(CheckReport report, String code) {
        return report.findings()
                .filter(finding -> finding.code().equals(code))
                .flatMap(finding -> finding.repair().stream())
                .map(step -> step.command().replaceAll("([a-z])\\1{39}", "$1").replace("redis-cli -h 10.0.0.", "")
                        + " # " + step.risk())
                .toList();
    }

    @Test
    void shouldPromoteAReplicaOfAFailedPrimaryByForce() {
        CheckReport report = check(line(1, "myself,master", 0, "0-5460")
                + line(2, "master,fail", 0, "5461-10922")
                + line(3, "master", 0, "10923-16383")
                + REPLICAS);

        assertThat(repair(report, Finding.FAILED_PRIMARY))
                .containsExactly(
                        "5 -p 7005 CLUSTER NODES # none",
                        "5 -p 7005 INFO replication # none",
                        "5 -p 7005 INFO keyspace # none",
                        "5 -p 7005 CLUSTER FAILOVER FORCE # data-loss");
    }

    @Test
    void shouldCompareOffsetsOfSeveralReplicas() {
        CheckReport report = check(line(1, "myself,master", 0, "0-5460")
                + line(2, "master,fail", 0, "5461-10922")
                + line(3, "master", 0, "10923-16383")
                + line(4, "slave", 2, "")
                + line(5, "slave", 2, "")
                + line(6, "slave,fail", 2, ""));

        assertThat(repair(report, Finding.FAILED_PRIMARY))
                .containsExactly(
                        "4 -p 7004 CLUSTER NODES # none",
                        "4 -p 7004 INFO replication # none",
                        "5 -p 7005 INFO replication # none",
                        "4 -p 7004 INFO keyspace # none",
                        "4 -p 7004 CLUSTER FAILOVER FORCE # data-loss");
    }

    @Test
    void shouldTakeOverEveryShardAfterALostMajority() {
        CheckReport report = check(line(1, "myself,master", 0, "0-5460")
                + line(2, "master,fail?", 0, "5461-10922")
                + line(3, "master,fail", 0, "10923-16383")
                + REPLICAS);

        assertThat(repair(report, Finding.QUORUM_LOST))
                .containsExactly(
                        "5 -p 7005 CLUSTER NODES # none",
                        "5 -p 7005 INFO replication # none",
                        "5 -p 7005 INFO keyspace # none",
                        "5 -p 7005 CLUSTER FAILOVER TAKEOVER # data-loss",
                        "6 -p 7006 CLUSTER NODES # none",
                        "6 -p 7006 INFO replication # none",
                        "6 -p 7006 INFO keyspace # none",
                        "6 -p 7006 CLUSTER FAILOVER TAKEOVER # data-loss");
        assertThat(repair(report, Finding.FAILED_PRIMARY))
                .as("FORCE has no effect without a majority")
                .isEmpty();
    }

    @Test
    void shouldNotTakeOverIfThatDoesNotMakeAMajority() {
        CheckReport report = check(line(1, "myself,master", 0, "0-5460")
                + line(2, "master,fail", 0, "5461-10922")
                + line(3, "master,fail", 0, "10923-16383")
                + line(4, "slave", 1, ""));

        assertThat(report.state()).isEqualTo(State.DOWN);
        assertThat(repair(report, Finding.QUORUM_LOST)).isEmpty();
    }

    /** Node 1 is cut off; the others reply and see each other. */
    @Test
    void shouldNotTakeOverFromPrimariesThatReply() {
        String isolated = line(1, "myself,master", 0, "0-5460")
                + line(2, "master,fail?", 0, "5461-10922")
                + line(3, "master,fail?", 0, "10923-16383")
                + REPLICAS;
        String second = line(1, "master", 0, "0-5460")
                + line(2, "myself,master", 0, "5461-10922")
                + line(3, "master", 0, "10923-16383")
                + REPLICAS;

        assertThat(repair(check(isolated, second), Finding.QUORUM_LOST)).isEmpty();
        assertThat(repair(check(isolated), Finding.QUORUM_LOST)).isNotEmpty();
    }

    @Test
    void shouldDeriveNothingFromMissingLines() {
        CheckReport report = check(
                line(1, "master", 0, "0-5460") + line(2, "master,fail", 0, "5461-10922") + line(5, "slave", 2, ""));

        assertThat(report.findings()).extracting(Finding::code).contains(Finding.FAILED_PRIMARY, Finding.EXTRACT);
        assertThat(report.findings().flatMap(finding -> finding.repair().stream()))
                .isEmpty();
    }

    @Test
    void shouldSuggestNothingForAClusterThatWasNeverCreated() {
        CheckReport report = check(line(1, "myself,master", 0, "") + line(2, "master", 0, ""));

        assertThat(report.slotsNotServed()).hasValue(16384);
        assertThat(repair(report, Finding.UNCOVERED_SLOTS)).isEmpty();
    }

    @Test
    void shouldCountKeysBeforeASlotGetsAnOwner() {
        CheckReport report = check(line(1, "myself,master", 0, "0-8191") + line(2, "master", 0, "8193-16383"));

        assertThat(repair(report, Finding.UNCOVERED_SLOTS))
                .containsExactly(
                        "1 -p 7001 CLUSTER COUNTKEYSINSLOT 8192 # none",
                        "2 -p 7002 CLUSTER COUNTKEYSINSLOT 8192 # none",
                        "1 -p 7001 CLUSTER ADDSLOTS 8192 # data-loss");
    }

    @Test
    void shouldReleaseAnOpenSlotAtTheSourceFirst() {
        CheckReport report =
                check(line(1, "myself,master", 0, "0-8191 [5->-" + id(2) + "]") + line(2, "master", 0, "8192-16383"));

        assertThat(repair(report, Finding.OPEN_SLOT))
                .containsExactly(
                        "1 -p 7001 CLUSTER COUNTKEYSINSLOT 5 # none",
                        "2 -p 7002 CLUSTER COUNTKEYSINSLOT 5 # none",
                        "1 -p 7001 CLUSTER SETSLOT 5 NODE c | grep ^OK && 2 -p 7002 CLUSTER SETSLOT 5 NODE c # outage",
                        "2 -p 7002 CLUSTER SETSLOT 5 IMPORTING b | grep -q ^OK && 2 -p 7002 INFO keyspace"
                                + " | grep -c '^db[1-9]' | grep -qx 0 && 2 -p 7002 CLUSTER COUNTKEYSINSLOT 5"
                                + " | grep -qx 0 && 1 -p 7001 CLUSTER SETSLOT 5 STABLE && 2 -p 7002 CLUSTER SETSLOT 5 STABLE # data-loss");
    }

    @Test
    void shouldRepairAMoveAlikeInTheViewsOfAPrimaryAndItsReplica() {
        String mark = "[5->-" + id(2) + "]";
        String target = line(2, "master", 0, "8192-16383");
        CheckReport report = check(
                line(1, "master", 0, "0-8191") + target + line(3, "myself,slave", 1, mark),
                line(1, "myself,master", 0, "0-8191 " + mark) + target + line(3, "slave", 1, ""));

        assertThat(report.findings().filter(finding -> finding.code().equals(Finding.OPEN_SLOT)))
                .hasSize(2)
                .allSatisfy(finding -> assertThat(finding.repair()).hasSize(4));
    }

    @Test
    void shouldOnlyRemoveTheMarkOfAnOwnerThatImportsItsSlot() {
        CheckReport report =
                check(line(1, "myself,master", 0, "0-8191 [5-<-" + id(2) + "]") + line(2, "master", 0, "8192-16383"));

        assertThat(repair(report, Finding.OPEN_SLOT)).containsExactly("1 -p 7001 CLUSTER SETSLOT 5 STABLE # none");
    }

    @Test
    void shouldLetTheHolderOfTheKeysClaimASlotThatBothOwnersDeny() {
        CheckReport report = check(
                line(1, "myself,master", 0, "0-99") + line(2, "master", 0, "100-16383"),
                line(1, "master", 0, "0-100") + line(2, "myself,master", 0, "101-16383"));

        assertThat(report.state()).isEqualTo(State.DOWN);
        assertThat(report.slotsNotServed()).hasValue(1);
        assertThat(repair(report, Finding.SLOT_OWNER_DIFFERS))
                .containsExactly(
                        "1 -p 7001 CLUSTER COUNTKEYSINSLOT 100 # none",
                        "2 -p 7002 CLUSTER COUNTKEYSINSLOT 100 # none",
                        "1 -p 7001 CLUSTER SETSLOT 100 IMPORTING c # data-loss",
                        "1 -p 7001 CLUSTER SETSLOT 100 NODE b # data-loss",
                        "2 -p 7002 CLUSTER SETSLOT 100 IMPORTING b # data-loss",
                        "2 -p 7002 CLUSTER SETSLOT 100 NODE c # data-loss");
    }

    @Test
    void shouldForgetAFailedMemberButNotTheReplicaOfAFailedPrimary() {
        String members = line(1, "myself,master", 0, "0-5460") + line(2, "master", 0, "5461-10922");

        assertThat(repair(
                        check(members + line(3, "master", 0, "10923-16383") + line(6, "slave,fail", 3, "")),
                        Finding.FAILED_MEMBER))
                .containsExactly(
                        "1 -p 7001 CLUSTER FORGET g # outage",
                        "2 -p 7002 CLUSTER FORGET g # outage",
                        "3 -p 7003 CLUSTER FORGET g # outage");
        assertThat(repair(
                        check(members + line(3, "master,fail", 0, "10923-16383") + line(6, "slave,fail", 3, "")),
                        Finding.FAILED_MEMBER))
                .isEmpty();
    }

    @Test
    void shouldLetTheEndOfAChainReplicateItsTop() {
        CheckReport report =
                check(line(1, "myself,master", 0, "0-16383") + line(2, "slave", 1, "") + line(3, "slave", 2, ""));

        assertThat(repair(report, Finding.REPLICA_OF_REPLICA))
                .containsExactly("3 -p 7003 CLUSTER REPLICATE b # outage");
    }

    @Test
    void shouldEndForReplicasInACircle() {
        CheckReport report =
                check(line(1, "myself,master", 0, "0-16383") + line(2, "slave", 3, "") + line(3, "slave", 2, ""));

        assertThat(repair(report, Finding.REPLICA_OF_REPLICA)).isEmpty();
    }

    @Test
    void shouldGiveEachEmptyPrimaryToOnePrimaryWithoutReplica() {
        CheckReport report = check(
                line(1, "myself,master", 0, "0-8191") + line(2, "master", 0, "8192-16383") + line(3, "master", 0, ""));

        assertThat(repair(report, Finding.NO_REPLICA)).containsExactly("3 -p 7003 CLUSTER REPLICATE b # none");
    }

    @Test
    void shouldMeetAMovedNodeAtTheAddressThatItHasItself() {
        String old = line(2, "master,fail", 0, "8192-16383").replace("10.0.0.2", "10.0.0.9");
        CheckReport report = check(
                line(1, "myself,master", 0, "0-8191") + old,
                line(1, "master", 0, "0-8191") + line(2, "myself,master", 0, "8192-16383"));

        assertThat(repair(report, Finding.ADDRESS_DIFFERS))
                .containsExactly(
                        "2 -p 7002 CLUSTER MYID # none",
                        "2 -p 7002 CLUSTER NODES # none",
                        "1 -p 7001 CLUSTER MEET 10.0.0.2 7002 # data-loss");
    }

    @ParameterizedTest
    @CsvSource({"20, 20", "21, 1"})
    void shouldForgetWithOneCallInALargeCluster(int healthy, int calls) {
        StringBuilder view = new StringBuilder(line(1, "myself,master", 0, "0-16383") + line(2, "slave,fail", 1, ""));
        for (int i = 1; i < healthy; i++) {
            view.append(line(3, "slave", 1, "").replace(id(3), TestIds.id(i).toString()));
        }

        assertThat(repair(check(view.toString()), Finding.FAILED_MEMBER))
                .hasSize(calls)
                .allMatch(step -> step.contains("--cluster call") == (calls == 1))
                .allMatch(step -> step.endsWith(" CLUSTER FORGET c # outage"));
    }
}

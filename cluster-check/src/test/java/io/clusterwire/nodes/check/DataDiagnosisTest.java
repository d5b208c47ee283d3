package io.clusterwire.nodes.check;

import static io.clusterwire.nodes.check.DiagnosisTest.HEALTHY;
import static io.clusterwire.nodes.check.DiagnosisTest.OTHERS;
import static io.clusterwire.nodes.check.DiagnosisTest.SLOTS;
import static io.clusterwire.nodes.check.DiagnosisTest.actions;
import static io.clusterwire.nodes.check.DiagnosisTest.alone;
import static io.clusterwire.nodes.check.DiagnosisTest.at;
import static io.clusterwire.nodes.check.DiagnosisTest.diagnose;
import static io.clusterwire.nodes.check.DiagnosisTest.lost;
import static io.clusterwire.nodes.check.RepairsTest.id;
import static io.clusterwire.nodes.check.RepairsTest.line;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings and repairs that depend on where the keys are, and on whether clients can use them. Nodes are numbered as in {@link DiagnosisTest}. */
class DataDiagnosisTest {
    private static final String FAILED = OTHERS + line(2, "master,fail", 0, SLOTS);

    private static Finding finding(Diagnosis diagnosis, String code) {
        return diagnosis
                .report()
                .findings()
                .filter(finding -> finding.code().equals(code))
                .findFirst()
                .orElseThrow();
    }

    private static String copy(int node, String replication, int keys) {
        String prompt = "10.0.0." + node + ":700" + node + "> ";
        return prompt + "INFO replication\n" + replication.replace(' ', '\n') + "\n" + prompt
                + "INFO keyspace\n# Keyspace\ndb1:keys=" + keys + ",expires=0\n";
    }

    @ParameterizedTest
    @CsvSource({
        "207, f1, 900, 4, 500, restore",
        "207, 00, -1, 4, 500, restore",
        "4, f1, 900, 207, 500, restore",
        "4, f1, 501, 4, 500, promote",
        "4, f1, 529, 4, 500, promote", // two pings
        "4, f1, 530, 4, 500, restore",
        "4, f2, 900, 207, 500, promote",
        "207, f1, 400, 4, 500, promote"
    })
    void shouldKeepTheNewerOrElseTheLargerCopy(
            int strayKeys, String strayHistory, int strayOffset, int replicaKeys, int replicaOffset, String first) {
        String stray = "10.0.0.7:7007> CLUSTER NODES\n" + alone(7, "5500")
                + copy(
                        7,
                        "role:master master_replid2:" + strayHistory + " second_repl_offset:" + strayOffset,
                        strayKeys);
        String replica = at(5, OTHERS + lost(2, "master", 0, SLOTS) + line(5, "slave", 2, ""))
                + copy(5, "role:slave master_replid:f1 master_repl_offset:" + replicaOffset, replicaKeys);

        assertThat(actions(diagnose(stray + replica)).get(0)).startsWith(first);
    }

    @Test
    void shouldFindTheFormerIdOfANodeWhoseSnapshotIsOlderThanAReshard() {
        String view = OTHERS + line(2, "master", 0, SLOTS) + lost(5, "slave", 2, "");

        assertThat(actions(diagnose(view, alone(7, "17-19 5500")))).containsExactly("rejoin 7 1 5461", "forget 1 f");
    }

    @Test
    void shouldGiveALostShardToItsReplacementAndNotMakeThatAReplica() {
        String view = FAILED.replace(line(4, "slave", 1, ""), "") + line(7, "master", 0, "");
        Diagnosis found = diagnose(at(1, view), at(7, view.replace(SLOTS, "")));

        assertThat(actions(found)).containsExactly("if gone: replace_shard c 7 " + SLOTS, "if gone: forget 1 c");
        assertThat(found.actions().get(0).summary()).contains("All keys of slots 5461-10922 (5462) are lost");
        assertThat(finding(found, Finding.FAILED_PRIMARY).advice()).doesNotContain("promote");
    }

    @Test
    void shouldDivideALostShardAmongTheOtherPrimaries() {
        Diagnosis found = diagnose(FAILED + line(5, "slave,fail", 2, ""));

        assertThat(actions(found))
                .containsExactly(
                        "if gone: replace_shard c 1 5461-8191 3 8192-10922",
                        "if gone: forget 1 f",
                        "if gone: forget 1 c");
    }

    @Test
    void shouldNotCallAShardLostThatAnyViewShowsAsRunning() {
        String replicaDown = FAILED + line(5, "slave,fail", 2, "");

        assertThat(actions(diagnose(at(1, replicaDown), at(3, HEALTHY))))
                .noneMatch(action -> action.contains("replace_shard"));
        assertThat(actions(diagnose(FAILED.replace("fail", "fail?")))).isEmpty();
    }

    @Test
    void shouldNotCallKeysLostThatARunningNodeCanHave() {
        String handedOver = FAILED.replace("0-5460", "9-5460").replace(SLOTS, "0-8 " + SLOTS);
        for (String text : List.of(
                at(1, handedOver) + at(3, FAILED),
                at(1, FAILED) + "stranded_keys:9\n",
                at(1, FAILED.replace("0-5460", "0-5460 [5461-<-" + id(2) + "]")))) {
            Diagnosis found = diagnose(text);

            assertThat(found.actions().get(0).summary()).as(text).contains("keeps these keys");
            assertThat(found.report().findings().flatMap(finding -> finding.repair().stream()))
                    .noneMatch(step -> step.note().contains("are lost"));
        }
    }

    @Test
    void shouldNotCallAShardLostIfAnotherViewListsItsReplica() {
        Diagnosis found = diagnose(at(1, FAILED), at(3, FAILED + line(5, "slave", 2, "")));

        assertThat(actions(found)).containsExactly("promote c FORCE - 5");
    }

    @Test
    void shouldNotAdviseStartingANodeThatWasCollected() {
        String failed = at(1, HEALTHY.replace(line(2, "master", 0, SLOTS), line(2, "master,fail", 0, SLOTS)));

        assertThat(finding(diagnose(failed), Finding.FAILED_PRIMARY).advice())
                .contains("has its append-only file, start it");
        assertThat(finding(diagnose(failed, at(2, HEALTHY) + copy(2, "role:master", 1)), Finding.FAILED_PRIMARY)
                        .advice())
                .contains("Check the network")
                .doesNotContain("Start");
    }

    @Test
    void shouldFinishTheOpenSlotsBetweenTwoNodesInOneAction() {
        String marks = " [0->-" + id(2) + "] [1->-" + id(2) + "] [5->-" + id(3) + "] [7->-" + id(2) + "]";
        Diagnosis found = diagnose(HEALTHY.replace("0-5460", "0-5460" + marks));

        assertThat(actions(found)).containsExactly("finish_move 1 2 0-1,7", "finish_move 1 3 5");
        assertThat(found.actions().get(0).summary()).contains("slots 0-1, 7 (3)");
    }

    @Test
    void shouldReplaceAMajorityOnlyIfAClientCannotReachItEither() {
        String minority = at(
                1,
                line(1, "master", 0, "0-99")
                        + line(2, "master,fail?", 0, "100-199")
                        + line(3, "master,fail?", 0, "200-16383"));

        assertThat(actions(diagnose(minority))).isEmpty();
        assertThat(actions(diagnose(minority + "Could not connect to node at 10.0.0.2:7002: refused\n")))
                .startsWith("if gone: replace_shard c 1 100-199", "if gone: replace_shard d 1 200-16383");
    }

    @Test
    void shouldForgetTheFailedReplicaOfAForgottenPrimary() {
        assertThat(actions(diagnose(HEALTHY + line(7, "slave,fail", 0, "")))).containsExactly("if gone: forget 1 h");
    }

    @Test
    void shouldFinishOnlyOneMoveOfASlotThatTwoNodesImport() {
        String importing = " [0-<-" + id(1) + "]";
        String importers =
                at(2, HEALTHY.replace(SLOTS, SLOTS + importing)) + at(3, HEALTHY.replace("16383", "16383" + importing));

        assertThat(actions(diagnose(at(1, HEALTHY) + importers)))
                .containsExactly("withdraw 3 0", "finish_move 1 2 0", "gather 3");
        assertThat(actions(diagnose(at(1, HEALTHY.replace("0-5460", "0-5460 [0->-" + id(3) + "]")) + importers)))
                .containsExactly("withdraw 2 0", "finish_move 1 3 0", "gather 2");
    }

    @Test
    void shouldFindAShardByASlotThatIsNotBeingMoved() {
        String view = line(1, "myself,master", 0, "0-99 [0->-" + id(2) + "]")
                + line(2, "master", 0, "100-16383")
                + line(3, "master", 0, "")
                + line(5, "slave", 2, "");

        assertThat(actions(diagnose(view))).containsExactly("finish_move 1 2 0", "replicate 3 1 -");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Could not connect to node at 10.0.0.2:7002: BUSY Redis is busy running a script.",
                "Could not connect to node at 10.0.0.2:7002: ERR max number of clients + cluster connections reached",
                "[WARNING] 10.0.0.2:7002 did not answer DBSIZE: LOADING Valkey is loading the dataset in memory"
            })
    void shouldNotCallThePrimaryServingThatRefusesClients(String line) {
        CheckReport report =
                diagnose(at(1, HEALTHY) + line + "\n" + at(3, HEALTHY)).report();

        assertThat(report.state()).isEqualTo(CheckReport.State.DOWN);
        assertThat(report.slotsNotServed()).hasValue(5462);
        assertThat(report.findings()).singleElement().asString().startsWith("error not-serving: Primary 10.0.0.2:7002");

        CheckReport replica = diagnose(at(1, HEALTHY) + line.replace("2:7002", "5:7005") + "\n")
                .report();

        assertThat(replica.state()).isEqualTo(CheckReport.State.DEGRADED);
        assertThat(replica.findings()).singleElement().asString().startsWith("warning not-serving");
    }

    @Test
    void shouldSayThatAllKeysAreRefusedOnlyIfANodeReportsIt() {
        assertThat(finding(diagnose(FAILED + "cluster_state:fail\n"), Finding.KEYS_REFUSED)
                        .message())
                .contains("refuses all keys", "cluster-require-full-coverage no");
        assertThat(diagnose(FAILED + "cluster_state:ok\n").report().findings())
                .noneMatch(finding -> finding.code().equals(Finding.KEYS_REFUSED));
    }

    @Test
    void shouldGatherStrandedKeys() {
        assertThat(diagnose(at(2, HEALTHY) + "stranded_keys:0\n").report().findings())
                .isEmpty();

        Diagnosis found = diagnose(at(2, HEALTHY) + "stranded_keys:120\n");

        assertThat(finding(found, Finding.STRANDED_KEYS).message()).contains("has 120 keys");
        assertThat(actions(found)).containsExactly("gather 2");
    }
}

package io.clusterwire.nodes.check;

import static io.clusterwire.nodes.check.RepairsTest.id;
import static io.clusterwire.nodes.check.RepairsTest.line;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Incidents that only several replies show, and the sequence of their repairs. Node 1 has the id b… and is at 10.0.0.1:7001. */
class DiagnosisTest {
    static final String OTHERS = line(1, "myself,master", 0, "0-5460")
            + line(3, "master", 0, "10923-16383")
            + line(4, "slave", 1, "")
            + line(6, "slave", 3, "");
    static final String SLOTS = "5461-10922";
    static final String HEALTHY = OTHERS + line(2, "master", 0, SLOTS) + line(5, "slave", 2, "");

    static String lost(int node, String role, int primary, String slots) {
        return line(node, role + ",noaddr", primary, slots).replaceFirst(" \\S+", " :0@0");
    }

    static String alone(int node, String slots) {
        return line(node, "myself,master", 0, slots).replace(node + " connected", "0 connected");
    }

    static String at(int node, String view) {
        return "10.0.0." + node + ":700" + node + "> CLUSTER NODES\n"
                + view.replace("myself,", "").replace("@1700" + node + " ", "@1700" + node + " myself,");
    }

    /** Checks views as one run of the collect script. */
    static Diagnosis diagnose(String... texts) {
        return Collected.diagnose(
                ClusterCheck.standard(),
                Arrays.stream(texts).map(text -> text.replace(" \n", "\n")).toArray(String[]::new));
    }

    static Diagnosis pasted(String... texts) {
        return ClusterCheck.standard().diagnose(Collected.read(texts));
    }

    /** The actions, with nodes by number and ids by letter. */
    static List<String> actions(Diagnosis diagnosis) {
        return diagnosis.actions().stream().map(DiagnosisTest::words).toList();
    }

    static String words(Diagnosis.Action action) {
        return ((action.onlyIfGone() ? "if gone: " : "") + action.name() + " " + String.join(" ", action.arguments()))
                .replaceAll("\\w+@[0-9.]+:700", "")
                .replaceAll("([a-z])\\1{39}", "$1");
    }

    @Test
    void shouldPromoteTheReplicaOfAStrayPrimaryFirst() {
        Diagnosis found = diagnose(alone(7, "5500"), OTHERS + lost(2, "master", 0, SLOTS) + line(5, "slave", 2, ""));

        assertThat(found.report().slotsNotServed()).hasValue(5462);
        assertThat(actions(found)).containsExactly("promote c FORCE 7 5", "rejoin 7 1 5461", "forget 1 c");
    }

    @Test
    void shouldGiveAStrayPrimaryWithoutReplicaOnlyItsOwnSlots() {
        for (String former : List.of(lost(2, "master", 0, SLOTS), line(2, "master,fail", 0, SLOTS))) {
            assertThat(actions(diagnose(OTHERS + former, alone(7, "5500"))))
                    .containsExactly("restore 7 1 c " + SLOTS, "forget 1 c");
            assertThat(actions(diagnose(OTHERS + former, alone(7, "17 5500-5501"))))
                    .as("with the keys of an interrupted move")
                    .containsExactly("restore 7 1 c " + SLOTS, "forget 1 c");
        }
    }

    @Test
    void shouldNotReplaceANodeThatMayReturnWithTheKeys() {
        List<String> guarded = List.of("if gone: restore 7 1 c " + SLOTS, "if gone: forget 1 c");

        assertThat(actions(diagnose(OTHERS + line(2, "master,fail", 0, SLOTS), alone(7, ""))))
                .isEqualTo(guarded);
        assertThat(actions(diagnose(OTHERS + lost(2, "master", 0, SLOTS) + line(5, "slave,fail", 2, ""), alone(7, ""))))
                .isEqualTo(guarded);
    }

    @Test
    void shouldNotCountTheViewOfAStrayReplica() {
        for (String slots : List.of("", "5500")) {
            Diagnosis found = diagnose(
                    OTHERS + line(2, "master", 0, SLOTS) + lost(5, "slave", 2, ""),
                    alone(7, slots) + "cluster_state:fail\n");

            assertThat(found.report().state()).isEqualTo(CheckReport.State.DEGRADED);
            assertThat(found.report().findings())
                    .extracting(Finding::code)
                    .containsExactly(Finding.STRAY_NODE, Finding.NO_ADDRESS, Finding.NO_REPLICA);
            assertThat(actions(found)).containsExactly("rejoin 7 1 5461", "forget 1 f");
        }
    }

    @Test
    void shouldMakeTheStrayNodeWithTheKeysThePrimaryOfALostShard() {
        String cluster = OTHERS + lost(2, "master", 0, SLOTS) + lost(5, "slave", 2, "");

        assertThat(actions(diagnose(cluster, alone(7, ""), alone(8, "5500"))))
                .containsExactly("restore 8 1 c " + SLOTS, "rejoin 7 1 5461", "forget 1 f", "forget 1 c");
    }

    @Test
    void shouldNotCallAClusterDownBecauseOfANewNode() {
        String fresh = alone(7, "") + "cluster_state:fail\n";
        String single = alone(8, "0-16383");
        for (Diagnosis found : List.of(
                diagnose(HEALTHY, at(2, HEALTHY), fresh),
                diagnose(fresh, alone(8, ""), HEALTHY),
                diagnose(single, fresh),
                diagnose(HEALTHY, single + line(9, "slave", 8, ""), fresh))) {
            assertThat(found.report().state()).isEqualTo(CheckReport.State.DEGRADED);
            assertThat(found.report().slotsNotServed()).hasValue(0);
            assertThat(found.report().findings())
                    .noneMatch(finding -> finding.severity() == Finding.Severity.ERROR)
                    .anyMatch(finding -> finding.code().equals(Finding.MEMBER_MISSING));
            assertThat(actions(found)).isNotEmpty().allMatch(action -> action.startsWith("meet"));
        }
        assertThat(diagnose(fresh, alone(8, "")).report().state()).isEqualTo(CheckReport.State.DOWN);
    }

    @Test
    void shouldCallAClusterDownBecauseOfAResetMemberOnlyIfThatOwnsSlots() {
        Diagnosis replica = diagnose(HEALTHY, alone(5, ""));

        assertThat(replica.report().state()).isEqualTo(CheckReport.State.DEGRADED);
        assertThat(replica.report().findings()).extracting(Finding::code).doesNotContain(Finding.UNCOVERED_SLOTS);
        assertThat(actions(replica)).isNotEmpty().allMatch(action -> action.startsWith("meet"));
        assertThat(diagnose(HEALTHY, alone(2, "")).report().state()).isEqualTo(CheckReport.State.DOWN);
    }

    @Test
    void shouldNeverMakeASecondClusterOrMergeTwo() {
        assertThat(actions(diagnose(alone(7, "5500")))).isEmpty();
        assertThat(actions(diagnose(alone(7, "5500"), alone(8, "17")))).isEmpty();
        assertThat(actions(diagnose(HEALTHY + lost(8, "master", 0, ""), alone(7, "0-16383"))))
                .containsExactly("if gone: forget 1 i");
    }

    @Test
    void shouldTakeOverIfVotersWithoutAddressLeaveNoMajority() {
        assertThat(actions(diagnose(line(1, "myself,master", 0, "0-99")
                        + lost(2, "master", 0, "100-16383")
                        + line(5, "slave", 2, ""))))
                .containsExactly("promote c TAKEOVER - 5");
    }

    @Test
    void shouldSeeNoMoveInAMarkThatOnlyAReplicaHas() {
        String marked = HEALTHY.replace(line(4, "slave", 1, ""), line(4, "slave", 1, "[5->-" + id(2) + "]"));

        Diagnosis found = diagnose(HEALTHY, at(2, HEALTHY), at(4, marked));

        assertThat(found.report().findings())
                .singleElement()
                .asString()
                .contains("at replica 10.0.0.4:7004", "not at its primary");
        assertThat(found.actions()).isEmpty();
    }

    @Test
    void shouldReportAReplicaWithoutDataAndPreferAnother() {
        String empty =
                "10.0.0.5:7005> INFO replication\nrole:slave\nmaster_link_status:down\n10.0.0.5:7005> DBSIZE\n(integer) 0\n";
        String failed = OTHERS + line(2, "master,fail", 0, SLOTS) + line(5, "slave", 2, "") + line(7, "slave", 2, "");

        assertThat(diagnose(at(5, HEALTHY) + empty).report().findings())
                .singleElement()
                .asString()
                .startsWith("warning replica-not-synced: Replica 10.0.0.5:7005 (ffffffff) has no keys");
        assertThat(actions(diagnose(at(5, failed) + empty))).containsExactly("promote c FORCE - 7 5");
    }

    @Test
    void shouldLetNodesMeetThatAllListTheirFormerAddresses() {
        String first = "10.0.9.1:7001> CLUSTER NODES\n" + line(1, "myself,master", 0, "0-99")
                + line(2, "master,fail?", 0, "100-16383");
        String second = "10.0.9.2:7002> CLUSTER NODES\n" + line(1, "master,fail?", 0, "0-99")
                + line(2, "myself,master", 0, "100-16383");
        String text = first + second
                + "Could not connect to node at 10.0.0.1:7001: refused\nCould not connect to node at 10.0.0.2:7002: refused\n";

        assertThat(diagnose(text).actions())
                .extracting(Diagnosis.Action::summary)
                .containsExactly("Let 10.0.9.2:7002 meet 10.0.9.1:7001.", "Let 10.0.9.1:7001 meet 10.0.9.2:7002.");
        assertThat(diagnose(text.replace(",fail?", "")).actions())
                .as("queried through address translation")
                .isEmpty();
    }

    @Test
    void shouldNotMissAPrimaryInAViewThatIsCutOff() {
        String cut =
                line(5, "myself,slave", 2, "") + line(2, "master", 0, SLOTS).substring(0, 65);

        assertThat(pasted(HEALTHY, cut).report().state()).isEqualTo(CheckReport.State.UNKNOWN);
    }

    /** Every way to put three primaries and their replicas on three hosts, two on each. */
    @Test
    void shouldSpreadEveryPlacementOfSixNodesInAFewSteps() {
        int repaired = 0;
        for (int code = 0; code < 729; code++) {
            String hosts = Integer.toString(729 + code, 3).substring(1);
            if (!Arrays.equals(
                    hosts.chars().sorted().toArray(), "001122".chars().toArray())) {
                continue;
            }
            int[] shardOf = {0, 1, 2, 0, 1, 2};
            int[] primaries = {0, 1, 2};
            List<String> actions = actions(diagnose(placed(hosts, shardOf, primaries)));
            for (String action : actions) {
                String[] words = action.split(" ", -1);
                int node = Integer.parseInt(words[1]) - 1;
                if (words[0].equals("replicate")) {
                    shardOf[node] = Integer.parseInt(words[2]);
                } else {
                    primaries[shardOf[node]] = node;
                }
            }
            assertThat(actions).as(hosts).hasSizeLessThanOrEqualTo(4);
            assertThat(diagnose(placed(hosts, shardOf, primaries)).report().findings())
                    .as("%s %s", hosts, actions)
                    .isEmpty();
            repaired += actions.isEmpty() ? 0 : 1;
        }
        assertThat(repaired).as("all 90 but the 12 that are spread").isEqualTo(78);
    }

    private static String placed(String hosts, int[] shardOf, int[] primaries) {
        StringBuilder view = new StringBuilder();
        for (int i = 0; i < shardOf.length; i++) {
            int primary = primaries[shardOf[i]];
            String line = primary == i
                    ? line(i + 1, "master", 0, List.of("0", "1", "2-16383").get(shardOf[i]))
                    : line(i + 1, "slave", primary + 1, "");
            view.append(line.replaceFirst("10.0.0..", "10.0.1." + hosts.charAt(i)));
        }
        return view.toString().replace("@17001 ", "@17001 myself,");
    }
}

package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.id;
import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text of a report names the cause and the next step. */
class CheckTextTest {
    private static final String FAILED = listing(1, 60, "fail", "2");
    private static final String FAILOVER = "Promote 192.0.2.5:6379";

    private static String check(String text) {
        return SixNodes.report(text);
    }

    @Test
    void shouldSayWhatARepairDoesAndHowToGetItsScript() {
        assertThat(check(FAILED))
                .containsSubsequence(
                        "\n  Repair (risk of data loss): Promote 192.0.2.5:6379 with CLUSTER FAILOVER FORCE; writes",
                        "\nNext: the script of --repair has the repair for failed-primary.",
                        "\n  clusterwire nodes check input.txt --repair > repair.sh\n  sh repair.sh\n");
    }

    @Test
    void shouldAdviseARestartBeforeGivingUpAShard() {
        String withoutReplica = FAILED.replaceAll("(?m)^" + id(5) + ".*\n", "");

        assertThat(check(withoutReplica))
                .contains(
                        "start the primary again",
                        "\nNext: try the advice under failed-primary before its repair. Only for nodes that"
                                + " will never return, the script of --repair has the repair for failed-primary, if"
                                + " you give it --gone.");
    }

    @Test
    void shouldSeparateAFailoverFromTheRemovalOfANode() {
        assertThat(check(listing(1, 60, "fail", "26")))
                .contains("Repair (risk of an outage), only if the nodes that do not reply will never return: Let all")
                .contains("has the repair for failed-primary. Only for nodes that will never return, the script of"
                        + " --repair has the repair for failed-member");
    }

    @Test
    void shouldTellAPasteOrTwoRunsToCollect(@TempDir Path folder) throws IOException {
        Path page = folder.resolve("map.html");
        for (String text : List.of(FAILED, SixNodes.collected(FAILED).repeat(2))) {
            nodes(text, "map", "-o", page.toString());

            assertThat(nodes(text, "check", "--cli", "valkey-cli").out())
                    .containsOnlyOnce("error failed-primary")
                    .endsWith("  clusterwire nodes collect HOST:PORT HOST:PORT --cli valkey-cli | sh > dump.txt\n"
                            + "  clusterwire nodes check dump.txt --cli valkey-cli\n")
                    .doesNotContain(FAILOVER);
            assertThat(Files.readString(page))
                    .contains("nodes collect HOST:PORT")
                    .doesNotContain(FAILOVER);
            assertThat(nodes(text, "check", "--repair").out())
                    .contains("nodes collect HOST:PORT")
                    .endsWith("\nexit 1\n");
        }
        assertThat(nodes(listing(1, 60, "", ""), "check").out()).doesNotContain("Next:");
    }

    @Test
    void shouldSayOnStandardErrorWhyARunThatWasEndedEarlyGetsNoScript() {
        String healthy = listing(1, 60, "", "");

        CliRun ended = nodes(healthy + "# Run\nfirst_node:a\n", "check", "--repair");

        assertThat(ended.status()).isEqualTo(3);
        assertThat(ended.err()).contains("no repairs", "clusterwire nodes collect");
        assertThat(nodes(SixNodes.collected(FAILED), "check", "--repair").err()).isEmpty();
        assertThat(nodes(healthy, "check", "--repair").err()).isEmpty();
    }

    @Test
    void shouldSayThatNodesHaveMovedAndLetPrimariesMeetFirst() {
        assertThat(check(SixNodes.moved()))
                .containsSubsequence(
                        "error address-differs\n  6 nodes seem to have moved to new addresses",
                        "Node 22222222 has the address 192.0.2.22:6379 in its own view, but 192.0.2.2:6379 in 5 other",
                        "Repair (risk of data loss): Let 192.0.2.22:6379 meet 192.0.2.21:6379.",
                        "After that (risk of data loss): Let 192.0.2.21:6379 meet 192.0.2.23:6379.",
                        "And 2 more like the last.");
    }

    @Test
    void shouldShrinkFindingsAboutRepairedNodesAndKeepAdviceThatProtectsData() {
        assertThat(check(SixNodes.moved()))
                .contains(
                        "\n  error quorum-lost: 3 nodes (",
                        "\n  error suspected: 3 nodes (11111111, 22222222, 33333333).\n",
                        "\n  warning replica-not-synced: 3 nodes (44444444, 55555555, 66666666). A promotion loses"
                                + " the writes that a replica has not received.\n")
                .doesNotContain("Check the network", "check whether that host");
    }

    @Test
    void shouldNotShrinkAFindingAboutAnotherNode() {
        assertThat(check(FAILED.replace("slave " + id(3), "slave,fail? " + id(3))))
                .contains("\nwarning suspected\n", "Check that the node runs");
    }

    @Test
    void shouldKeepTheHostThatAllUnreachableNodesShare() {
        String text = listing(1, 60, "fail?", "23").replace("192.0.2.3:6379@16379", "192.0.2.2:6380@16380");

        assertThat(check(text))
                .contains("  error suspected: 2 nodes (22222222, 33333333). All unreachable nodes are on host");
    }

    @Test
    void shouldNameAForgottenOwnerBeforeItsSlots() {
        String forgetful = listing(1, 60, "", "").replaceAll("(?m)^.*" + id(3) + ".*\n", "");

        String views = forgetful + listing(3, 60, "", "");

        assertThat(check(views)).containsSubsequence("warning member-missing", " meet ", "error uncovered-slots");
        assertThat(nodes(views, "check").out()).containsSubsequence("warning member-missing", "error uncovered-slots");
    }

    @Test
    void shouldCallAViewAView() {
        assertThat(check(listing(1, 60, "fail", "5") + listing(2, 60, "", "")))
                .contains("has failed in the view of 192.0.2.1:6379", "[in the view of 192.0.2.1:6379]");
    }

    @Test
    void shouldSayThatARepairHasNoRisk() {
        String spare = listing(1, 60, "", "").replace("slave " + id(3) + " 0 1700000060000 3", "master - 0 1 6");

        assertThat(check(spare)).contains("Repair (no risk): Make 192.0.2.6:6379 a replica");
    }

    @Test
    void shouldPrintOnlyTheScriptsFailoverIfViewsProposeTwo() {
        String bothReplicas = FAILED.replace("slave " + id(3), "slave " + id(2));
        String other = listing(3, 60, "fail", "25").replace("slave " + id(3), "slave " + id(2));

        for (String option : List.of("--format=text", "--format=json", "--repair")) {
            assertThat(SixNodes.report(bothReplicas + other, option))
                    .contains(FAILOVER)
                    .doesNotContain("Promote 192.0.2.6");
        }
    }

    @Test
    void shouldCountFurtherRepairsOfOneKind() {
        String marks = IntStream.range(1, 9)
                .mapToObj(slot -> " [" + 10 * slot + "->-" + id(2) + "]")
                .collect(Collectors.joining());

        assertThat(check(listing(1, 60, "", "").replace(" 0-5460", " 0-5460" + marks)))
                .contains("Finish the move of slot 40 ", "And 4 more like the last.")
                .doesNotContain("Finish the move of slot 50 ");
    }
}

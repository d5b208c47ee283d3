package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.id;
import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text of a report names the cause and the next step. */
class CheckTextTest {
    private static final String FAILED = listing(1, 60, "fail", "2");
    private static final String FAILOVER = "redis-cli -h 192.0.2.5 -p 6379 CLUSTER FAILOVER FORCE";

    private static String check(String text) {
        return nodes(text, "check").out();
    }

    @Test
    void shouldSayWhatARepairDoesBeforeItsChecks() {
        assertThat(check(FAILED))
                .containsSubsequence(
                        "\n  Repair (risk of data loss): Promote 192.0.2.5:6379 with CLUSTER FAILOVER FORCE; writes",
                        "\n  The script of --repair makes the checks for you. By hand, run one line at a time:",
                        "\n    # Check: Stop if this node is a primary",
                        "\n    # Check: If master_link_status is up",
                        "\n    # Check: If this lists no keys, stop",
                        "\n    # Risk of data loss: Only if no replica was promoted",
                        FAILOVER,
                        "\nNext: the script of --repair has the repair for failed-primary.")
                .containsOnlyOnce("If a check says to stop");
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
                .contains("\n  Use the script of --repair, or run one line at a time:\n\n    # Risk of an outage")
                .contains("has the repair for failed-primary. Only for nodes that will never return, the script of"
                        + " --repair has the repair for failed-member");
    }

    @Test
    void shouldPrintTheRepairOfAListingThatWasPastedTwice(@TempDir Path folder) throws IOException {
        String twice = FAILED + listing(1, 90, "fail", "2");
        Path page = folder.resolve("map.html");

        nodes(twice, "map", "-o", page.toString());

        assertThat(check(twice)).containsOnlyOnce(FAILOVER).containsOnlyOnce("error failed-primary");
        assertThat(Files.readString(page)).containsOnlyOnce(FAILOVER);
    }

    @Test
    void shouldSayThatNodesHaveMovedAndPrintTheirNotesOnce() {
        assertThat(check(SixNodes.moved()))
                .containsSubsequence(
                        "error address-differs\n  6 nodes seem to have moved to new addresses",
                        "Node 22222222 has the address 192.0.2.22:6379 in its own view, but 192.0.2.2:6379 in 5 other",
                        "# 1. Check: Stop unless it returns <id>.",
                        "# 2. Check: Compare with CLUSTER NODES at <peer>. Run that yourself",
                        "# 3. Risk of data loss: Only if <node> returned <id>: MEET",
                        "# <node> is 192.0.2.22:6379, <peer> is 192.0.2.21:6379, <id> is " + id(2) + "\n"
                                + "    redis-cli -h 192.0.2.22 -p 6379 CLUSTER MYID\n"
                                + "    redis-cli -h 192.0.2.22 -p 6379 CLUSTER NODES\n"
                                + "    # 3. Risk of data loss, see above.\n"
                                + "    redis-cli -h 192.0.2.21 -p 6379 CLUSTER MEET 192.0.2.22 6379\n")
                .containsOnlyOnce("Stop if a healthy primary")
                .containsOnlyOnce("wait 60 seconds");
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
                .contains("  error suspected: 2 nodes (22222222, 33333333). All 2 unreachable nodes are on host");
    }

    @Test
    void shouldNameAForgottenOwnerBeforeItsSlots() {
        String forgetful = listing(1, 60, "", "").replaceAll("(?m)^.*" + id(3) + ".*\n", "");

        assertThat(check(forgetful + listing(3, 60, "", "")))
                .containsSubsequence("warning member-missing", "CLUSTER MEET", "error uncovered-slots");
    }

    @Test
    void shouldCallAViewAView() {
        assertThat(check(listing(1, 60, "fail", "5") + listing(2, 60, "", "")))
                .contains("has failed in the view of 192.0.2.1:6379", "[in the view of 192.0.2.1:6379]");
    }

    @Test
    void shouldNotCallAChangeACheck() {
        String spare = listing(1, 60, "", "").replace("slave " + id(3) + " 0 1700000060000 3", "master - 0 1 6");

        assertThat(check(spare))
                .contains("Repair (no risk): Make 192.0.2.6:6379 a replica", "# No risk: This node owns no slots.")
                .doesNotContain("# Check");
    }

    @Test
    void shouldPrintOnlyTheScriptsFailoverIfViewsProposeTwo() {
        String bothReplicas = FAILED.replace("slave " + id(3), "slave " + id(2));
        String other = listing(3, 60, "fail", "25").replace("slave " + id(3), "slave " + id(2));

        assertThat(nodes(bothReplicas + other, "check", "--format", "json").out())
                .contains(FAILOVER, "192.0.2.6 -p 6379 CLUSTER FAILOVER");
        assertThat(nodes(bothReplicas + other, "check", "--repair").out()).contains("Promote 192.0.2.5:6379");
        assertThat(check(bothReplicas + other))
                .contains(FAILOVER, "Other views lead to more commands")
                .doesNotContain("192.0.2.6 -p 6379 CLUSTER FAILOVER");
    }

    @Test
    void shouldLeaveOutWholeRepairs() {
        String marks = IntStream.range(1, 9)
                .mapToObj(slot -> " [" + 10 * slot + "->-" + id(2) + "]")
                .collect(Collectors.joining());

        assertThat(check(listing(1, 60, "", "").replace(" 0-5460", " 0-5460" + marks)))
                .contains("Only the script of --repair moves keys.")
                .contains("There are 8 such repairs.", "SETSLOT 60 STABLE", "Left out: 8 commands. Use the script")
                .doesNotContain("COUNTKEYSINSLOT 70");
    }
}

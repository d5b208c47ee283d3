package io.clusterwire.nodes.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.dump.Observation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is concluded from texts that show less than CLUSTER NODES, or more. */
class PastedCheckTest {
    private static final String PRIMARY =
            "1".repeat(40) + " 192.0.2.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n";
    private static final String REPLICA =
            "a".repeat(40) + " 192.0.2.2:6379@16379 slave " + "1".repeat(40) + " 0 0 1 connected\n";

    static CheckReport check(String text) {
        Map<String, Observation> dumps = new LinkedHashMap<>();
        for (Dump dump : DumpReader.readAll(text.getBytes(ISO_8859_1), null)) {
            dumps.put("view " + dumps.size(), Observation.of(dump));
        }
        return ClusterCheck.standard().diagnose(dumps).report();
    }

    private static List<String> codes(CheckReport report) {
        return report.checks().stream().map(Finding::code).toList();
    }

    @Test
    void shouldReportANodesConfThatEndsBeforeTheLinkStateOfANode() {
        String aux = "@16379,,tls-port=0,shard-id=" + "5".repeat(40);
        String first = PRIMARY.replace("@16379", aux);
        String last = REPLICA.replace("@16379", aux);
        for (int length = 1; length <= last.length(); length++) {
            String text = first + last.substring(0, length);

            assertThat(codes(check(text)).contains(Finding.TRUNCATED))
                    .as(text)
                    .isEqualTo(length <= last.indexOf("connected"));
        }
        assertThat(codes(check(PRIMARY + REPLICA.substring(0, 60))))
                .as("CLUSTER NODES")
                .doesNotContain(Finding.TRUNCATED);
        assertThat(codes(check(first + last.substring(0, 130) + "\nb" + last.substring(1, 130))))
                .as("a narrow window")
                .doesNotContain(Finding.TRUNCATED);
    }

    @Test
    void shouldCountClusterInfoAsPartOfTheView() {
        CheckReport report = check(PRIMARY + REPLICA + "\ncluster_state:ok\ncluster_known_nodes:2\n");

        assertThat(report.views()).isEqualTo(1);
        assertThat(report.state()).isEqualTo(State.OK);
    }

    @Test
    void shouldReportAPrimaryForWhichASummaryCountsNoReplica() {
        CheckReport report = check("""
            192.0.2.1:6379 (11111111...) -> 5 keys | 8192 slots | 1 slaves.
            192.0.2.2:6379 (22222222...) -> 5 keys | 8192 slots | 0 slaves.
            """);

        assertThat(codes(report)).containsExactly(Finding.NO_REPLICA);
        assertThat(report.checks().get(0).nodes()).hasToString("[22222222]");
    }

    @Test
    void shouldReportAnExtractWhenTheLastNodeIsCutOffInItsId() {
        assertThat(codes(check(PRIMARY + REPLICA + "e8ee41"))).contains(Finding.EXTRACT);
    }

    @Test
    void shouldNotMissReplicasInATableWithoutTheirPrimaries() {
        CheckReport report = check("NODE ID  ADDRESS  ROLE  SLOTS\n"
                + "1".repeat(40) + "  192.0.2.1:6379  master  0-16383\n"
                + "a".repeat(40) + "  192.0.2.2:6379  slave\n");

        assertThat(codes(report)).contains(Finding.EXTRACT).doesNotContain(Finding.NO_REPLICA);
    }

    @Test
    void shouldReportAMissingReplicaIfTheOnlyReplicaHasNoPrimary() {
        CheckReport report = check(PRIMARY.replace("myself,", "") + REPLICA.replace("1".repeat(40), "-"));

        assertThat(codes(report)).contains(Finding.NO_REPLICA);
    }

    @Test
    void shouldMatchShortenedIdsOfNodesWithWholeIdsOfPrimaries() {
        CheckReport report = check("ID  ADDRESS  FLAGS  PRIMARY  SLOTS\n"
                + "11111111  192.0.2.1:6379  myself,master  -  0-16383\n"
                + "22222222  192.0.2.2:6379  slave  " + "1".repeat(40) + "\n");

        assertThat(codes(report)).containsExactly(Finding.EXTRACT, Finding.QUORUM_AT_RISK);
    }

    @Test
    void shouldReportTheErrorWithWhichANodeRepliedToATool() {
        CheckReport report = check(PRIMARY + REPLICA
                + "Moving slot 0 from 192.0.2.1:6379 to 192.0.2.2:6379:\n"
                + "Node 192.0.2.1:6379 replied with error:\nERR Target instance replied with error: NOAUTH\n");

        assertThat(report.checks().get(0).code()).isEqualTo(Finding.REPORTED_TROUBLE);
        assertThat(report.checks().get(0).message())
                .contains("Node 192.0.2.1:6379 replied with error: ERR Target instance replied with error: NOAUTH");
    }

    @Test
    void shouldNotMissReplicasIfTheOutputWasFiltered() {
        CheckReport report = check("$ redis-cli cluster nodes | grep master\n" + PRIMARY);

        assertThat(codes(report)).containsExactly(Finding.EXTRACT);
    }

    @Test
    void shouldNotMissSlotsAfterTheEndOfATruncatedReply() {
        CheckReport report = check("[[0, 5460, [\"192.0.2.1\", 7000]], [5461, 10922, [\"192.0");

        assertThat(codes(report)).containsExactly(Finding.EXTRACT);
        assertThat(report.state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void shouldReadAReplyAsJavaPrintsIt() {
        CheckReport report = check("[[0, 16383, [192.0.2.1, 7000, " + "1".repeat(40) + "]]]\n");

        assertThat(codes(report)).containsExactly(Finding.NO_REPLICA);
        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(report.slotsNotServed()).hasValue(0);
    }

    @Test
    void shouldNotCountSlotsOfASuspectedPrimaryAsNotServedBecauseOfClusterInfo() {
        String suspected = "3".repeat(40) + " 192.0.2.3:6379@16379 master,fail? - 1 1 3 connected ";
        String other = "4".repeat(40) + " 192.0.2.4:6379@16379 master - 1 1 4 connected ";
        CheckReport report = check(PRIMARY.replace("0-16383", "0-9") + REPLICA + suspected + "10-19\n" + other
                + "20-16383\n" + "cluster_state:ok\ncluster_slots_ok:16374\ncluster_slots_pfail:10\n");

        assertThat(report.views()).isEqualTo(1);
        assertThat(report.slotsNotServed()).hasValue(0);
        assertThat(report.state()).isEqualTo(State.DEGRADED);
    }

    @Test
    void shouldReadLinesBetweenTheBordersOfATerminalWindow() {
        CheckReport report = check((PRIMARY + REPLICA).replaceAll("(?m)^|$", "\u00e2\u0094\u0082"));

        assertThat(report.state()).isEqualTo(State.OK);
    }

    @Test
    void shouldNotSuggestThatNodesOfDifferentClustersMeet() {
        String other = (PRIMARY + REPLICA)
                .replace("1".repeat(40), "7".repeat(40))
                .replace("a".repeat(40), "b".repeat(40))
                .replace("192.0.2", "198.51.100");
        CheckReport report = check("# one\n" + PRIMARY + REPLICA + "\n# two\n" + other);

        assertThat(report.viewChecks()).extracting(Finding::code).containsExactly(Finding.SEPARATE_CLUSTERS);
        assertThat(report.views()).isEqualTo(2);
    }

    @Test
    void shouldReportTheSlotsOfANodeThatDidNotReplyToTheTool() {
        CheckReport report = check("""
            Could not connect to Redis at 192.0.2.2:6379: Connection refused
            >>> Performing Cluster Check (using node 192.0.2.1:6379)
            M: 1111111111111111111111111111111111111111 192.0.2.1:6379
               slots:[0-99] (100 slots) master
            M: 3333333333333333333333333333333333333333 192.0.2.3:6379
               slots:[200-16383] (16184 slots) master
            [ERR] Not all 16384 slots are covered by nodes.
            """);

        assertThat(codes(report)).contains(Finding.UNCOVERED_SLOTS).doesNotContain(Finding.QUORUM_AT_RISK);
    }
}

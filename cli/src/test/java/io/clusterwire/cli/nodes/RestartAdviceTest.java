package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A TAKEOVER can replace a primary before its flag changes from fail? to fail. */
class RestartAdviceTest {
    private static final String WARNING = "\"After a crash\"";

    /** Node 5 has replaced node 2. */
    private static String replaced(int queried, String flag, String down) {
        return listing(queried, 60, flag, down)
                .replace(" 5461-10922", "")
                .replaceFirst("slave 2{40} (0 \\d+) 2 connected", "master - $1 7 connected 5461-10922");
    }

    @Test
    void shouldWarnOnceOfAReplacedPrimaryWithEitherFlag() {
        String suspected = replaced(1, "fail?", "2");

        assertThat(nodes(suspected, "check").out()).containsOnlyOnce(WARNING);
        assertThat(nodes(replaced(1, "fail?", "26"), "check").out()).containsOnlyOnce(WARNING);
        assertThat(nodes(suspected + replaced(3, "fail", "2"), "check").out()).containsOnlyOnce(WARNING);
    }

    @Test
    void shouldNotWarnOfANodeThatRepliedToTheCollectScript() {
        String dump = replaced(1, "fail?", "2");
        String reply = replaced(2, "", "") + SixNodes.replication(2, 0);

        assertThat(nodes(dump, "check", "--format", "json").out()).contains("restartRisk");
        assertThat(nodes(dump + reply, "check", "--format", "json").out())
                .contains("suspected")
                .doesNotContain("restartRisk");
    }

    @Test
    void shouldWarnInTheOneLineOfAFindingThatFollowsFromARepair() {
        String dump = replaced(1, "fail?", "235") + replaced(2, "", "").replace("192.0.2.2:", "192.0.2.22:");

        assertThat(SixNodes.report(dump)).containsSubsequence("These findings concern the same nodes", WARNING);
    }

    @Test
    void shouldNotWarnOfRedis3WhichPrintsNoBusPort() {
        assertThat(nodes(replaced(1, "fail", "2").replace("@16379", ""), "check")
                        .out())
                .contains("failed-member", "CLUSTER FORGET")
                .doesNotContain("Valkey");
    }

    @Test
    void shouldSpeakOfALastCopyOnlyIfThePrimaryOfAReplicaIsDown() {
        assertThat(nodes(replaced(1, "fail", "2"), "check").out()).doesNotContain("last copy");
        assertThat(nodes(listing(1, 60, "fail", "5"), "check").out())
                .contains("CLUSTER FORGET")
                .doesNotContain("last copy", "owns no slots");
        assertThat(nodes(listing(1, 60, "fail", "25"), "check").out())
                .contains("last copy")
                .doesNotContain("CLUSTER FORGET");
    }

    /** Primaries 1 and 2 have the replicas 4 and 5. */
    @ParameterizedTest
    @CsvSource({
        "fail, 2, 'has its append-only file, start it.*Without that file.*first promote'",
        "fail?, 12, 'has its append-only file, start it.*Without that file.*first promote'",
        "fail, 25, 'no append-only file, first back up that replica.*Back up its data files.*Start the node'"
    })
    void shouldNotLetAStartOverwriteTheCopyOfAReplica(String flag, String down, String advice) {
        assertThat(nodes(listing(3, 60, flag, down), "check").out().replaceAll("\\s+", " "))
                .containsPattern(advice);
    }

    @Test
    void shouldNotWarnOfAnOwnerOrAReplicaOrRedis() {
        assertThat(nodes(listing(1, 60, "fail?", "26"), "check").out()).doesNotContain(WARNING);
        assertThat(nodes(replaced(1, "fail?", "2") + "# Probes\nserver:redis\n", "check")
                        .out())
                .doesNotContain(WARNING);
    }
}

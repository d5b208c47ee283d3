package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.QUORUM_LOST;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.codes;
import static io.clusterwire.nodes.check.guards.Checks.commands;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Remarks.GONE;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.text.NodesTextReader;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands that follow from an old or incomplete view can harm a cluster that is healthy. */
class SourceGuardsTest {
    private static final Listing FAILED = HEALTHY.failed(2);

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "CLUSTER_PLAN", "CLUSTER_SUMMARY"})
    void shouldNotTakeCommandsFromAClientAPlanOrASummary(TopologyFormat format) {
        ClusterView member = NodesTextReader.NODES_CONF.parse(HEALTHY.savedBy(1));
        ClusterView other = FAILED.primary(7, "").view(format);

        CheckReport report = ClusterCheck.standard().check(new TreeMap<>(Map.of("member", member, "other", other)));

        assertThat(report.findings()).isNotEmpty().flatMap(Finding::repair).isEmpty();
    }

    @Test
    void shouldNotSendKvrocksCommandsThatItLacks() {
        String equalTimesAndEpochs = FAILED.at(1).replaceAll(" 0 0 \\d ", " 1000 1001 9 ");

        assertThat(commands(FAILED_PRIMARY, equalTimesAndEpochs)).isEmpty();
    }

    @Test
    void shouldNotRepairWhatALaterViewOfTheNodeNoLongerShows() {
        assertThat(commands(FAILED_PRIMARY, FAILED.at(1), HEALTHY.at(1))).isEmpty();
    }

    @Test
    void shouldNotRepairWhatACommandHasChangedSince() {
        String failover = "10.0.0.5:7005> CLUSTER FAILOVER FORCE\nOK\n";

        assertThat(commands(
                        FAILED_PRIMARY,
                        FAILED.at(1)
                                + failover
                                + HEALTHY.primary(5, "100-199").replica(2, 5).at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotRepairWhatOnlyANodeThatHasStoppedSaw() {
        assertThat(actions(FAILED.at(4) + GONE, HEALTHY.at(1))).isEmpty();
        assertThat(actions(FAILED.at(4) + GONE, HEALTHY.slots()))
                .as("no other view shows failures")
                .containsExactly("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotDeposeAPrimaryUnlessItsViewPrecedesItsFailure() {
        String failed = FAILED.lastPong(2, 2000).at(1);

        assertThat(actions(failed, HEALTHY.lastPong(1, 1999).at(2))).containsExactly("promote id2 FORCE - 5");
        assertThat(commands(FAILED_PRIMARY, failed, HEALTHY.lastPong(1, 2000).at(2)))
                .isEmpty();
        assertThat(commands(FAILED_PRIMARY, failed, HEALTHY.at(2)))
                .as("without times")
                .isEmpty();
    }

    @Test
    void shouldNotDeposeARunningPrimaryWhoseClockIsLate() {
        String failed = FAILED.lastPong(2, 2000).at(1);
        Listing late = HEALTHY.lastPong(1, 1000);

        assertThat(commands(FAILED_PRIMARY, failed, late.suspected(1).at(2)))
                .as("cut off")
                .isEmpty();
        assertThat(commands(FAILED_PRIMARY, failed, late.at(2) + replication(2, "role:master")))
                .as("collected")
                .isEmpty();
        assertThat(commands(FAILED_PRIMARY, failed, late.at(2) + LOADING))
                .as("loading")
                .isEmpty();
    }

    @Test
    void shouldNotIgnoreTheViewOfAPrimaryThatIsOnlySuspected() {
        String minority = HEALTHY.suspected(2).suspected(3).lastPong(2, 2000).at(1);

        assertThat(commands(QUORUM_LOST, minority, HEALTHY.lastPong(1, 1000).at(2)))
                .isEmpty();
    }

    @Test
    void shouldNotIgnoreTheViewOfAPrimaryBecauseOfAnEarlierFailure() {
        String earlier = FAILED.lastPong(2, 2000).at(1) + "10.0.0.1:7001> CLUSTER MEET 10.0.0.2 7002\nOK\n";

        assertThat(commands(
                        FAILED_PRIMARY,
                        earlier + FAILED.at(3),
                        HEALTHY.lastPong(1, 1000).at(2)))
                .isEmpty();
    }

    @Test
    void shouldNotCountVotesInAnExcerptThatMayLackVoters() {
        assertThat(codes(FAILED.without(3, 6).excerpt()))
                .contains(FAILED_PRIMARY)
                .doesNotContain(QUORUM_LOST);
    }
}

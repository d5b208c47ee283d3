package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.QUORUM_LOST;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.codes;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Remarks.GONE;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Repairs that follow from an old or incomplete view can harm a cluster that is healthy. */
class SourceGuardsTest {
    private static final Listing FAILED = HEALTHY.failed(2);

    @Test
    void shouldNotSendKvrocksCommandsThatItLacks() {
        String equalTimesAndEpochs = FAILED.at(1).replaceAll(" 0 0 \\d ", " 1000 1001 9 ");

        assertThat(repairs(FAILED_PRIMARY, equalTimesAndEpochs)).isEmpty();
    }

    @Test
    void shouldNotRepairWhatOnlyANodeThatHasStoppedSaw() {
        assertThat(actions(FAILED.at(4) + GONE, HEALTHY.at(1))).isEmpty();
        assertThat(actions(FAILED.at(4) + GONE))
                .as("no other view shows failures")
                .containsExactly("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotDeposeAPrimaryUnlessItsViewPrecedesItsFailure() {
        String failed = FAILED.lastPong(2, 2000).at(1);

        assertThat(actions(failed, HEALTHY.lastPong(1, 1999).at(2))).containsExactly("promote id2 FORCE - 5");
        assertThat(repairs(FAILED_PRIMARY, failed, HEALTHY.lastPong(1, 2000).at(2)))
                .isEmpty();
        assertThat(repairs(FAILED_PRIMARY, failed, HEALTHY.at(2)))
                .as("without times")
                .isEmpty();
    }

    @Test
    void shouldNotDeposeARunningPrimaryWhoseClockIsLate() {
        String failed = FAILED.lastPong(2, 2000).at(1);
        Listing late = HEALTHY.lastPong(1, 1000);

        assertThat(repairs(FAILED_PRIMARY, failed, late.suspected(1).at(2)))
                .as("cut off")
                .isEmpty();
        assertThat(repairs(FAILED_PRIMARY, failed, late.at(2) + replication(2, "role:master")))
                .as("collected")
                .isEmpty();
        assertThat(repairs(FAILED_PRIMARY, failed, late.at(2) + LOADING))
                .as("loading")
                .isEmpty();
    }

    @Test
    void shouldNotIgnoreTheViewOfAPrimaryThatIsOnlySuspected() {
        String minority = HEALTHY.suspected(2).suspected(3).lastPong(2, 2000).at(1);

        assertThat(repairs(QUORUM_LOST, minority, HEALTHY.lastPong(1, 1000).at(2)))
                .isEmpty();
    }

    @Test
    void shouldNotCountVotesInAnExcerptThatMayLackVoters() {
        assertThat(codes(FAILED.without(3, 6).excerpt()))
                .contains(FAILED_PRIMARY)
                .doesNotContain(QUORUM_LOST);
    }
}

package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.QUORUM_LOST;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.GONE;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The replacement of a shard gives up all its keys. */
class LostShardGuardsTest {
    private static final Listing LOST = HEALTHY.without(5).failed(2);

    @Test
    void shouldNotBurdenOtherOwnersIfThereIsAnEmptyPrimary() {
        assertThat(actions(LOST.primary(7, "").at(1))).startsWith("if gone: replace_shard id2 7 100-199");
    }

    @Test
    void shouldNotReplaceAShardThatOnlyAMinorityMisses() {
        assertThat(repairs(FAILED_PRIMARY, LOST.suspected(3).at(1))).isEmpty();
    }

    @Test
    void shouldNotReplaceAShardIfATakeoverRestoresTheMajority() {
        assertThat(actions(LOST.suspected(3).at(1) + unreachable(2))).containsExactly("promote id3 TAKEOVER - 6");
    }

    @Test
    void shouldNotTakeAnyErrorAsProofThatAMajorityIsGone() {
        assertThat(repairs(QUORUM_LOST, LOST.without(6).failed(3).at(1) + "(error) CLUSTERDOWN The cluster is down\n"))
                .isEmpty();
    }

    @Test
    void shouldNotReplaceAPrimaryThatAnotherViewReaches() {
        assertThat(repairs(FAILED_PRIMARY, LOST.at(1), HEALTHY.without(5).at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotReplaceAShardWhoseSlotsARunningNodeClaims() {
        assertThat(repairs(
                        FAILED_PRIMARY,
                        LOST.at(1),
                        LOST.primary(2, "").failed(2).primary(3, "100-16383").at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotReplaceAShardWhoseReplicaLoadsItsData() {
        assertThat(repairs(FAILED_PRIMARY, HEALTHY.failed(2).failed(5).at(1), HEALTHY.at(5) + LOADING))
                .isEmpty();
    }

    @Test
    void shouldNotReplaceAShardWhoseReplicaIsBackUnderANewId() {
        assertThat(repairs(FAILED_PRIMARY, HEALTHY.failed(2).noAddress(5).at(1), alone(7, "150")))
                .isEmpty();
    }

    @Test
    void shouldNotCallKeysLostIfStrandedKeysWereNotCounted() {
        assertThat(repairs(FAILED_PRIMARY, LOST.at(1)).get(0)).contains("All keys of");
        assertThat(repairs(FAILED_PRIMARY, LOST.at(1) + "# Probes\nnot_checked_stranded_keys:NOPERM\n")
                        .get(0))
                .contains("keeps these keys");
    }

    @Test
    void shouldNotGiveSlotsToAPrimaryThatHasStoppedSince() {
        Listing spare = LOST.primary(7, "");

        assertThat(actions(spare.at(1), spare.at(7) + GONE))
                .startsWith("if gone: replace_shard id2 1 100-149 3 150-199");
    }

    @Test
    void shouldNotGiveSlotsToAPrimaryThatOnlyAnotherViewReaches() {
        Listing spare = LOST.primary(7, "");

        assertThat(actions(spare.suspected(7).at(1), spare.at(3)))
                .startsWith("if gone: replace_shard id2 1 100-149 3 150-199");
    }

    @Test
    void shouldNotGiveSlotsToTheFormerIdOfAStrayNode() {
        assertThat(actions(LOST.primary(7, "").atAddressOf(7, 8).at(1), alone(8, "")))
                .startsWith("if gone: replace_shard id2 1 100-149 3 150-199");
    }

    @Test
    void shouldNotLeaveOutSlotsThatOneViewLacks() {
        assertThat(actions(LOST.primary(2, "100-149").failed(2).at(1), LOST.at(3)))
                .startsWith("if gone: replace_shard id2 1 100-149 3 150-199");
    }

    @Test
    void shouldNotGiveTheOnlySlotToTheLargestPrimary() {
        assertThat(actions(LOST.primary(1, "2-16383")
                        .primary(2, "1")
                        .failed(2)
                        .primary(3, "0")
                        .at(1)))
                .startsWith("if gone: replace_shard id2 3 1");
    }

    @Test
    void shouldNotGiveSlotsAwayIfNoPrimaryRuns() {
        assertThat(repairs(QUORUM_LOST, LOST.without(6).failed(1).failed(3).at(4) + unreachable(2)))
                .isEmpty();
    }

    @Test
    void shouldNotChooseTheNewOwnerInAViewFromBeforeTheFailure() {
        Listing before = HEALTHY.without(5).primary(7, "");

        assertThat(actions(
                        before.at(1),
                        before.at(2) + GONE,
                        before.failed(2).failed(7).at(3)))
                .startsWith("if gone: replace_shard id2 1 100-149 3 150-199");
    }

    @Test
    void shouldNotReplaceAShardWhoseReplicaPrintedTheOnlyView() {
        assertThat(actions(HEALTHY.failed(2).at(5) + GONE)).containsExactly("promote id2 FORCE - 5");
    }
}

package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.NO_ADDRESS;
import static io.clusterwire.nodes.check.Finding.QUORUM_LOST;
import static io.clusterwire.nodes.check.Finding.UNCOVERED_SLOTS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.id;
import static io.clusterwire.nodes.check.guards.Remarks.CHANGING;
import static io.clusterwire.nodes.check.guards.Remarks.GONE;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A forced failover loses the writes that the replica lacks. TAKEOVER beside a running primary splits the cluster. */
class FailoverGuardsTest {
    private static final Listing FAILED = HEALTHY.failed(2);
    private static final Listing MINORITY = HEALTHY.suspected(2).suspected(3);
    private static final Listing TWO_REPLICAS = FAILED.replica(7, 2);

    @Test
    void shouldNotDeposeAPrimaryThatPrintedAView() {
        assertThat(repairs(FAILED_PRIMARY, FAILED.at(1), HEALTHY.at(2))).isEmpty();
    }

    /** Node 2 is back as node 7. Its replica 5 was down meanwhile, and still lists the former id as the owner. */
    @Test
    void shouldNotPromoteAReplicaWhoseSlotsARunningNodeClaims() {
        String owner = HEALTHY.without(2, 5).primary(7, "100-199").at(7);
        String partOwner =
                HEALTHY.primary(2, "101-199").failed(2).primary(7, "100").at(7);
        Listing returned = FAILED.primary(7, "");

        assertThat(repairs(FAILED_PRIMARY, returned.at(5), owner)).isEmpty();
        assertThat(repairs(NO_ADDRESS, returned.noAddress(2).at(5), owner)).isEmpty();
        assertThat(actions(returned.suspected(3).at(5), owner)).noneMatch(action -> action.startsWith("promote id2"));
        assertThat(actions(returned.at(5), partOwner)).contains("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotTakeAnOwnerForASpareNodeBecauseOfAnOutdatedView() {
        Listing returned = FAILED.without(4).primary(7, "");
        String owner = HEALTHY.without(2, 4, 5).primary(7, "100-199").at(7);

        assertThat(actions(returned.at(5), owner)).noneMatch(action -> action.startsWith("replicate"));
        assertThat(actions(returned.at(5), returned.at(7))).anyMatch(action -> action.startsWith("replicate"));
    }

    @Test
    void shouldNotDeposeAPrimaryThatLoadsItsData() {
        assertThat(repairs(FAILED_PRIMARY, FAILED.at(1), HEALTHY.at(2) + LOADING))
                .isEmpty();
    }

    @Test
    void shouldNotLeaveSlotsDownBecauseOfALateView() {

        assertThat(actions(FAILED.at(1), HEALTHY.at(3))).containsExactly("promote id2 FORCE - 5");
        assertThat(actions(FAILED.at(1), HEALTHY.at(2) + GONE)).containsExactly("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotLeaveSlotsDownBecauseOtherSlotsAreMoving() {
        assertThat(actions(FAILED.at(1) + CHANGING)).containsExactly("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotTakeOverFromPrimariesThatAMajorityReaches() {
        assertThat(repairs(QUORUM_LOST, MINORITY.at(1), HEALTHY.at(4))).isEmpty();
    }

    @Test
    void shouldNotLeaveAMajorityDownBecauseAnotherViewListsItWithoutLinks() {
        assertThat(actions(
                        MINORITY.at(1), HEALTHY.disconnected(2).disconnected(3).at(4)))
                .containsExactly("promote id2 TAKEOVER - 5", "promote id3 TAKEOVER - 6");
        assertThat(actions(MINORITY.at(1), HEALTHY.suspected(2).disconnected(3).at(4)))
                .containsExactly("promote id2 TAKEOVER - 5", "promote id3 TAKEOVER - 6");
    }

    @Test
    void shouldNotTakeOverFromThePrimaryThatRunsIfOthersAreDown() {
        Listing five = HEALTHY.primary(3, "200-16381")
                .primary(7, "16382")
                .primary(8, "16383")
                .failed(3)
                .failed(7)
                .failed(8);

        assertThat(actions(five.suspected(2).at(1), five.at(2))).containsExactly("promote id3 TAKEOVER - 6");
    }

    @Test
    void shouldNotTakeOverIfTooFewReplicasRemainForAMajority() {
        assertThat(repairs(QUORUM_LOST, MINORITY.suspected(1).without(5, 6).at(4)))
                .isEmpty();
    }

    @Test
    void shouldNotTakeOverWithAnEmptyReplicaIfAnotherShardHasKeys() {
        assertThat(actions(MINORITY.at(5) + keys(5, 0))).containsExactly("promote id3 TAKEOVER - 6");
    }

    @Test
    void shouldNotTakeOverUnownedSlotsInAMinority() {
        assertThat(repairs(
                        UNCOVERED_SLOTS,
                        HEALTHY.without(2).orphan(5).suspected(3).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotTakeOverIfAMajorityCanVote() {
        assertThat(actions(FAILED.noAddress(2).at(1))).containsExactly("promote id2 FORCE - 5");
        assertThat(actions(FAILED.noAddress(6).at(1))).startsWith("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotPromoteTheReplicaWithOlderData() {
        String older = TWO_REPLICAS.at(5) + replication(5, "role:slave", "slave_repl_offset:500");
        String newer = TWO_REPLICAS.at(7) + replication(7, "role:slave", "slave_repl_offset:900");

        assertThat(actions(older, newer)).containsExactly("promote id2 FORCE - 7 5");
    }

    @Test
    void shouldNotPreferAReplicaWithoutALink() {
        assertThat(actions(TWO_REPLICAS.disconnected(5).at(1))).containsExactly("promote id2 FORCE - 7 5");
    }

    @Test
    void shouldNotPromoteANodeOfUnknownRole() {
        assertThat(actions(TWO_REPLICAS.at(1).replace("17005 slave", "17005 noflags")))
                .containsExactly("promote id2 FORCE - 7");
    }

    @Test
    void shouldNotPromoteTwoReplicasOfOnePrimary() {
        assertThat(actions(TWO_REPLICAS.at(1), TWO_REPLICAS.suspected(5).at(3)))
                .containsExactly("promote id2 FORCE - 5 7");
    }

    @Test
    void shouldNotTakeOverBecauseNodesWithoutAVoteHaveFailed() {
        assertThat(actions(FAILED.primary(7, "").failed(7).at(1))).startsWith("promote id2 FORCE - 5");
        String replicaWithSlots = FAILED.primary(1, "1-99")
                .primary(7, "0")
                .failed(7)
                .at(1)
                .replace("17007 master,fail -", "17007 slave,fail " + id(1));

        assertThat(actions(replicaWithSlots)).containsExactly("promote id2 FORCE - 5");
    }

    @Test
    void shouldNotCountTheUnknownTargetOfAMoveAsAFailedVoter() {
        assertThat(actions(FAILED.primary(1, "1-99").migrating(1, 5, 9).at(1)))
                .containsExactly("promote id2 FORCE - 5", "assign 1 0");
    }

    @Test
    void shouldNotTakeOverIfAPrimaryThatRunsCompletesTheMajority() {
        Listing five = HEALTHY.primary(3, "200-16381")
                .primary(7, "16382")
                .primary(8, "16383")
                .replica(9, 7);
        Listing twoDown = five.failed(3).failed(7);

        assertThat(repairs(QUORUM_LOST, twoDown.suspected(2).at(1), twoDown.at(2)))
                .isEmpty();
    }

    @Test
    void shouldNotRepeatAFailoverForAViewThatCannotReachTheReplica() {
        assertThat(actions(FAILED.at(1), FAILED.suspected(5).at(3))).containsExactly("promote id2 FORCE - 5");
    }
}

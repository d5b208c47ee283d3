package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.STRAY_NODE;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a node that lost its nodes.conf meets the cluster, one of them loses the keys of the slots that both claim. */
class StrayNodeGuardsTest {
    private static final Listing LOST_PRIMARY = HEALTHY.noAddress(2);
    private static final Listing LOST_SHARD = LOST_PRIMARY.without(5);
    private static final String WITH_KEYS = alone(7, "150");
    private static final String WITHOUT_KEYS = alone(7, "");

    @Test
    void shouldNotJoinAsAnOwnerIfAMemberHasKeysOfTheSameSlots() {
        Listing forgotten = HEALTHY.without(2, 5);

        assertThat(actions(forgotten.at(1), WITH_KEYS)).startsWith("meet 1 7");
        assertThat(repairs(STRAY_NODE, forgotten.at(1), alone(7, "150 200"))).isEmpty();
        assertThat(repairs(STRAY_NODE, forgotten.orphan(5).at(1), WITH_KEYS)).isEmpty();
    }

    @Test
    void shouldNotJoinAnEmptyNodeToAClusterWithoutARunningOwner() {
        Listing down = EMPTY.primary(1, "0-16383")
                .failed(1)
                .replica(4, 1)
                .primary(8, "")
                .noAddress(8);

        assertThat(repairs(STRAY_NODE, down.at(4), WITHOUT_KEYS)).isEmpty();
    }

    @Test
    void shouldNotReplaceAnOwnerThatPrintedAView() {
        assertThat(repairs(STRAY_NODE, HEALTHY.suspected(2).at(1), HEALTHY.at(2), WITH_KEYS))
                .isEmpty();
    }

    @Test
    void shouldNotReplicateItsOwnFormerId() {
        assertThat(actions(HEALTHY.atAddressOf(2, 7).at(1), WITH_KEYS))
                .containsExactly("promote id2 FORCE 7 5", "rejoin 7 1 100", "forget 1 id2");
    }

    @Test
    void shouldNotSendCommandsToItsFormerId() {
        assertThat(actions(HEALTHY.atAddressOf(1, 7).at(2), alone(7, "5"))).endsWith("rejoin 7 2 0", "forget 2 id1");
    }

    @Test
    void shouldNotGiveAShardToANodeThatHasOnlyKeysOfAnother() {
        String foreign = alone(7, "5") + keys(7, 9);
        Listing failed = HEALTHY.atAddressOf(2, 7).failed(2);

        assertThat(repairs(STRAY_NODE, failed.without(5).at(1), foreign)).isEmpty();
        assertThat(actions(failed.at(5) + keys(5, 1), foreign)).startsWith("promote id2 FORCE 7 5");
    }

    @Test
    void shouldNotGiveAShardToANodeWhoseKeysAreInNoSlot() {
        assertThat(actions(LOST_PRIMARY.at(5) + keys(5, 1), WITHOUT_KEYS + keys(7, 9)))
                .startsWith("promote id2 FORCE 7 5");
    }

    @Test
    void shouldNotPromoteAnEmptyReplicaOverANodeWithKeys() {
        String emptyReplica = LOST_PRIMARY.at(5) + keys(5, 0);

        assertThat(actions(emptyReplica, WITH_KEYS)).containsExactly("restore 7 1 id2 100-199", "forget 1 id2");
        assertThat(actions(emptyReplica, WITHOUT_KEYS)).startsWith("promote id2 FORCE 7 5");
    }

    @Test
    void shouldNotWaitForVotesThatNoMajorityCanGive() {
        assertThat(actions(HEALTHY.failed(2).failed(3).at(1), WITH_KEYS)).startsWith("promote id2 TAKEOVER 7 5");
    }

    @Test
    void shouldNotTakeANewNodeAsProofThatAFailedPrimaryIsGone() {
        assertThat(actions(HEALTHY.failed(2).at(1), WITHOUT_KEYS))
                .containsExactly("promote id2 FORCE - 5", "rejoin 7 1 100", "if gone: forget 1 id2");
    }

    @Test
    void shouldNotMakeTheSmallerOfTwoCopiesThePrimary() {
        String cluster = LOST_PRIMARY.noAddress(5).at(1);

        assertThat(actions(cluster, WITH_KEYS + keys(7, 1), alone(8, "150") + keys(8, 9)))
                .startsWith("restore 8 1 id2 100-199", "rejoin 7 1 100");
    }

    @Test
    void shouldNotLetTwoNodesTakeTheSlotsOfOneShard() {
        assertThat(actions(
                        HEALTHY.failed(2)
                                .noAddress(5)
                                .replica(9, 2)
                                .noAddress(9)
                                .at(1),
                        WITH_KEYS,
                        alone(8, "150")))
                .startsWith("if gone: restore 7 1 id2 100-199", "rejoin 8 1 100");
    }

    @Test
    void shouldNotLetARestoredNodeWinForeignSlotsOrLoseItsOwn() {
        assertThat(actions(LOST_SHARD.at(1), alone(7, "5 100-198"))).startsWith("restore 7 1 id2 100-199");
    }

    @Test
    void shouldNotLeaveAShardWithoutAReplicaWhileAnotherGetsTwo() {
        Listing bare = HEALTHY.primary(5, "").noAddress(5).primary(6, "").noAddress(6);

        assertThat(actions(bare.at(1), WITHOUT_KEYS, alone(8, ""))).startsWith("rejoin 7 1 100", "rejoin 8 1 200");
    }

    @Test
    void shouldNotCountAFailedReplicaAsACopy() {
        assertThat(actions(HEALTHY.failed(6).primary(9, "").noAddress(9).at(1), WITHOUT_KEYS))
                .startsWith("rejoin 7 1 200");
    }

    @Test
    void shouldNotSendASpareNodeToAShardThatGetsItsReplicaBack() {
        Listing bare = HEALTHY.primary(5, "").noAddress(5).replica(6, 2).noAddress(6);

        assertThat(actions(bare.at(1), WITHOUT_KEYS, alone(8, ""))).contains("rejoin 7 1 200", "rejoin 8 1 100");
    }
}

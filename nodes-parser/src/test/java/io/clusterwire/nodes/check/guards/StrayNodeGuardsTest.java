package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.NO_ADDRESS;
import static io.clusterwire.nodes.check.Finding.STRAY_NODE;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.commands;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.collectedFrom;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a node that lost its nodes.conf meets the cluster, one of them loses the keys of the slots that both claim. */
class StrayNodeGuardsTest {
    private static final Listing LOST_PRIMARY = HEALTHY.noAddress(2);
    private static final Listing LOST_SHARD = LOST_PRIMARY.without(5);
    private static final String WITH_KEYS = alone(7, "150");
    private static final String WITHOUT_KEYS = alone(7, "");

    @Test
    void shouldNotJoinAClusterOfWhichThereIsOnlyAnExcerpt() {
        assertThat(commands(STRAY_NODE, LOST_PRIMARY.excerpt(), WITH_KEYS)).isEmpty();
    }

    @Test
    void shouldNotJoinWithoutTheAddressesOfBothSides() {
        assertThat(commands(
                        STRAY_NODE,
                        LOST_PRIMARY.at(1),
                        EMPTY.primary(7, "150").host(7, "").savedBy(7)))
                .isEmpty();
        assertThat(commands(
                        STRAY_NODE,
                        LOST_SHARD.without(4, 6).failed(3).host(1, "").savedBy(1),
                        WITH_KEYS))
                .isEmpty();
    }

    @Test
    void shouldNotJoinAsAnOwnerIfAMemberHasKeysOfTheSameSlots() {
        Listing forgotten = HEALTHY.without(2, 5);

        assertThat(actions(forgotten.at(1), WITH_KEYS)).containsExactly("meet 1 7");
        assertThat(commands(STRAY_NODE, forgotten.at(1) + collectedFrom(1), alone(7, "150 200") + collectedFrom(1)))
                .isEmpty();
        assertThat(commands(STRAY_NODE, forgotten.orphan(5).at(1), WITH_KEYS)).isEmpty();
    }

    @Test
    void shouldNotJoinAnEmptyNodeToAClusterWithoutARunningOwner() {
        Listing down = EMPTY.primary(1, "0-16383")
                .failed(1)
                .replica(4, 1)
                .primary(8, "")
                .noAddress(8);

        assertThat(commands(STRAY_NODE, down.at(4), WITHOUT_KEYS)).isEmpty();
    }

    @Test
    void shouldNotReplaceAnOwnerThatPrintedAView() {
        assertThat(commands(
                        STRAY_NODE,
                        HEALTHY.suspected(2).at(1),
                        HEALTHY.at(2) + collectedFrom(2),
                        WITH_KEYS + collectedFrom(2)))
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

        assertThat(commands(STRAY_NODE, failed.without(5).at(1), foreign)).isEmpty();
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
    void shouldNotPromoteAReplicaWithoutComparingTheKeys() {
        assertThat(commands(NO_ADDRESS, LOST_PRIMARY.at(1), WITH_KEYS))
                .containsExactly(
                        "5 CLUSTER NODES # none",
                        "7 INFO keyspace # none",
                        "5 INFO keyspace # none",
                        "5 CLUSTER FAILOVER FORCE # data-loss");
        assertThat(commands(NO_ADDRESS, LOST_PRIMARY.at(1), WITHOUT_KEYS))
                .containsExactly(
                        "5 CLUSTER NODES # none", "5 INFO keyspace # none", "5 CLUSTER FAILOVER FORCE # data-loss");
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
    void shouldNotDeleteANewerCopyThatHasFewerKeys() {
        String owner = HEALTHY.at(2) + replication(2, "role:master", "master_replid:f1", "master_repl_offset:500");
        String stray = WITH_KEYS + replication(7, "role:master", "master_replid:f1", "master_repl_offset:900");

        assertThat(commands(STRAY_NODE, owner + keys(2, 9) + collectedFrom(2), stray + keys(7, 1) + collectedFrom(2)))
                .containsExactly("7 INFO keyspace # none");
    }

    @Test
    void shouldNotLetAStrayNodeWinSlotsFromAPrimaryWithEpochZero() {
        assertThat(commands(
                        STRAY_NODE,
                        HEALTHY.epoch(1, 0).epoch(4, 0).at(1) + collectedFrom(1),
                        WITH_KEYS + collectedFrom(1)))
                .containsExactly(
                        "7 CLUSTER MYID # none",
                        "7 CLUSTER NODES # none",
                        "2 CLUSTER MYID # none",
                        "2 CLUSTER NODES # none",
                        "1 CLUSTER BUMPEPOCH # outage",
                        "7 CLUSTER MEET 10.0.0.2 7002 # data-loss",
                        "7 CLUSTER REPLICATE id2 # outage");
    }

    @Test
    void shouldNotBumpEpochsWithoutNeed() {
        assertThat(commands(STRAY_NODE, HEALTHY.epoch(1, 0).noAddress(5).at(1), WITHOUT_KEYS))
                .as("it claims no slot")
                .isNotEmpty()
                .noneMatch(command -> command.contains("BUMPEPOCH"));
        assertThat(commands(STRAY_NODE, HEALTHY.atAddressOf(5, 7).checked(), WITH_KEYS))
                .as("the text has no epochs")
                .isNotEmpty()
                .noneMatch(command -> command.contains("BUMPEPOCH"));
    }

    @Test
    void shouldNotLetARestoredNodeWinForeignSlotsOrLoseItsOwn() {
        assertThat(commands(STRAY_NODE, LOST_SHARD.at(1), alone(7, "5 100-198")))
                .startsWith(
                        "7 CLUSTER MYID # none",
                        "7 CLUSTER NODES # none",
                        "1 CLUSTER NODES # none",
                        "7 CLUSTER DELSLOTS 5 # data-loss",
                        "7 CLUSTER ADDSLOTS 199 # data-loss",
                        "7 CLUSTER SET-CONFIG-EPOCH 7 # data-loss",
                        "7 CLUSTER MEET 10.0.0.1 7001 # data-loss");
    }

    @Test
    void shouldNotSendARestoredNodeCommandsThatItRefuses() {
        assertThat(commands(
                        STRAY_NODE,
                        LOST_SHARD.at(1),
                        EMPTY.primary(7, "100-199").at(7)))
                .startsWith(
                        "7 CLUSTER MYID # none",
                        "7 CLUSTER NODES # none",
                        "1 CLUSTER NODES # none",
                        "7 CLUSTER MEET 10.0.0.1 7001 # data-loss");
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

package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.NO_REPLICA;
import static io.clusterwire.nodes.check.Finding.REPLICA_OF_REPLICA;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.id;
import static io.clusterwire.nodes.check.guards.Remarks.CHANGING;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** REPLICATE replaces the keys of a node, and takes the node from its present job. */
class ReplicateGuardsTest {
    /** Primary 2 has no replica, and primary 7 has no slots. */
    private static final Listing SPARE = HEALTHY.without(5).primary(7, "");

    @Test
    void shouldNotMakeAReplicaOfTheTargetOfAMove() {
        assertThat(actions(SPARE.at(1), SPARE.at(7))).containsExactly("replicate 7 100 -");
        assertThat(repairs(NO_REPLICA, SPARE.migrating(1, 5, 7).at(1))).isEmpty();
        assertThat(repairs(NO_REPLICA, SPARE.importing(7, 5, 1).at(7))).isEmpty();
    }

    @Test
    void shouldNotMakeAReplicaOfANodeThatPlannedWorkMayNeed() {
        assertThat(repairs(NO_REPLICA, SPARE.at(1) + CHANGING)).isEmpty();
    }

    @Test
    void shouldNotMakeAReplicaOfAnEmptyPrimaryThatHasAReplica() {
        assertThat(repairs(NO_REPLICA, SPARE.replica(8, 7).at(1))).isEmpty();
    }

    @Test
    void shouldNotPutBothCopiesOnOneHostIfThereIsAChoice() {
        assertThat(actions(SPARE.host(7, "10.0.0.2").primary(8, "").at(1))).containsExactly("replicate 8 100 -");
    }

    @Test
    void shouldNotAttachAChainToAPrimaryThatIsDownOrEmpty() {
        assertThat(actions(HEALTHY.replica(7, 5).at(1))).containsExactly("replicate 7 100 100");
        assertThat(repairs(REPLICA_OF_REPLICA, HEALTHY.replica(7, 5).failed(2).at(1)))
                .isEmpty();
        assertThat(repairs(
                        REPLICA_OF_REPLICA,
                        HEALTHY.primary(7, "").replica(8, 7).replica(9, 8).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotAttachAChainThatHasNoPrimary() {
        assertThat(repairs(REPLICA_OF_REPLICA, HEALTHY.orphan(7).replica(8, 7).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotAttachAChainToAReplicaThatStillListsSlots() {
        String circle = HEALTHY.at(1).replace("17002 master -", "17002 slave " + id(5));

        assertThat(repairs(REPLICA_OF_REPLICA, circle)).isEmpty();
    }

    @Test
    void shouldNotSendReplicateToAnUnreachableNode() {
        assertThat(repairs(
                        REPLICA_OF_REPLICA, HEALTHY.replica(7, 5).suspected(7).at(1)))
                .isEmpty();
    }
}

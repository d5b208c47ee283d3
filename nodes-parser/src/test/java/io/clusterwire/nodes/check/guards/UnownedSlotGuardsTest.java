package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.UNCOVERED_SLOTS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.commands;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.NOT_COVERED;
import static io.clusterwire.nodes.check.guards.Remarks.assigned;
import static io.clusterwire.nodes.check.guards.Remarks.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** ADDSLOTS for a slot that has an owner loses the keys of one of the two nodes. */
class UnownedSlotGuardsTest {
    private static final Listing GAP = HEALTHY.primary(2, "101-199");
    private static final String PROVEN_GAP = GAP.at(1) + assigned(16383);

    @Test
    void shouldNotAssignSlotsThatMayHaveBeenCutFromTheText() {
        assertThat(commands(UNCOVERED_SLOTS, GAP.at(1))).isEmpty();
        assertThat(actions(PROVEN_GAP)).containsExactly("assign 1 100");
        assertThat(actions(GAP.at(1), GAP.at(3))).containsExactly("assign 1 100");
    }

    @Test
    void shouldNotAssignSlotsIfASecondViewHasOtherMembers() {
        assertThat(commands(UNCOVERED_SLOTS, GAP.at(1), GAP.without(6).at(3))).isEmpty();
    }

    @Test
    void shouldNotAssignSlotsIfASecondViewLacksOtherSlots() {
        assertThat(commands(
                        UNCOVERED_SLOTS, GAP.at(1), GAP.primary(2, "102-199").at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotAssignSlotsInAMinority() {
        assertThat(commands(UNCOVERED_SLOTS, GAP.suspected(2).suspected(3).at(1) + assigned(16383)))
                .isEmpty();
    }

    @Test
    void shouldNotAssignSlotsThatARunningNodeClaims() {
        assertThat(commands(UNCOVERED_SLOTS, PROVEN_GAP, HEALTHY.at(2))).isEmpty();
    }

    @Test
    void shouldNotAssignSlotsThatALoadingNodeClaims() {
        assertThat(commands(UNCOVERED_SLOTS, PROVEN_GAP, HEALTHY.at(2) + LOADING))
                .isEmpty();
    }

    @Test
    void shouldNotAssignSlotsWhoseOwnerMayHaveSentSlotsOrShards() {
        for (String reply : List.of(HEALTHY.slots(), HEALTHY.shards())) {
            assertThat(commands(UNCOVERED_SLOTS, PROVEN_GAP, reply)).isEmpty();
            assertThat(actions(PROVEN_GAP, reply, GAP.at(2)))
                    .as("the owner denies it")
                    .containsExactly("assign 2 100");
        }
    }

    @Test
    void shouldNotAssignSlotsIfAnotherNodeCountsMoreAssignedSlots() {
        assertThat(commands(UNCOVERED_SLOTS, PROVEN_GAP, assigned(16384) + "cluster_my_epoch:3\n"))
                .isEmpty();
        assertThat(actions(PROVEN_GAP, assigned(16383) + "cluster_my_epoch:3\n"))
                .containsExactly("assign 1 100");
    }

    @Test
    void shouldNotAssignSlotsToAnotherNodeThanTheOwnerInOtherViews() {
        assertThat(actions(PROVEN_GAP, HEALTHY.at(3))).containsExactly("assign 2 100");
        assertThat(commands(UNCOVERED_SLOTS, GAP.suspected(2).at(1) + assigned(16383), HEALTHY.at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotAssignSlotsToAReplicaOrAnUnreachableNode() {
        assertThat(actions(GAP.primary(4, "0-99").replica(1, 4).suspected(2).at(1) + assigned(16383)))
                .containsExactly("assign 3 100");
    }

    @Test
    void shouldNotAssignSlotsIfTheToolSawOtherViewsOrMissedANode() {
        String gap = GAP.checked() + NOT_COVERED;

        assertThat(actions(gap)).containsExactly("assign 1 100");
        assertThat(commands(UNCOVERED_SLOTS, gap + "[ERR] Nodes don't agree about configuration!\n"))
                .isEmpty();
        assertThat(commands(UNCOVERED_SLOTS, unreachable(7) + gap)).isEmpty();
    }

    @Test
    void shouldNotMakeASecondClusterOfANodeThatIsAlone() {
        assertThat(commands(UNCOVERED_SLOTS, alone(7, "150") + assigned(1))).isEmpty();
    }

    @Test
    void shouldNotAssignSlotsWhoseKeysAReplicaHas() {
        assertThat(actions(HEALTHY.without(2).orphan(5).at(1) + assigned(16284)))
                .containsExactly("promote - TAKEOVER - 5");
    }

    @Test
    void shouldNotAssignSlotsThatShardsMayHideAtAFailedPrimary() {
        assertThat(commands(UNCOVERED_SLOTS, GAP.primary(7, "").failed(7).shards()))
                .isEmpty();
        assertThat(actions(GAP.shards())).containsExactly("assign 1 100");
    }
}

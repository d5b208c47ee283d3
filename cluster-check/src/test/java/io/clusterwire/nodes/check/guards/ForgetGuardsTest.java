package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_MEMBER;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.LOADING;
import static io.clusterwire.nodes.check.guards.Remarks.assigned;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** FORGET cuts off a node that may run, own slots or have the last copy of keys. */
class ForgetGuardsTest {
    private static final Listing FAILED_REPLICA = HEALTHY.failed(5);

    @Test
    void shouldNotForgetANodeThatAnotherViewReaches() {
        assertThat(actions(FAILED_REPLICA.at(1), FAILED_REPLICA.at(3))).containsExactly("if gone: forget 1 id5");
        assertThat(repairs(FAILED_MEMBER, FAILED_REPLICA.at(1), HEALTHY.at(3))).isEmpty();
    }

    @Test
    void shouldNotForgetANodeThatOwnsSlotsInAnotherView() {
        Listing promoted = HEALTHY.primary(5, "100-199").primary(2, "").failed(2);

        assertThat(repairs(FAILED_MEMBER, promoted.at(1), HEALTHY.failed(2).at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotForgetANodeThatLoadsItsData() {
        assertThat(repairs(FAILED_MEMBER, FAILED_REPLICA.at(1), HEALTHY.at(5) + LOADING))
                .isEmpty();
    }

    @Test
    void shouldNotForgetTheFormerIdOfAStrayNodeBeforeItHasRejoined() {
        assertThat(repairs(FAILED_MEMBER, FAILED_REPLICA.at(1), alone(7, "150")))
                .isEmpty();
    }

    /** The repair of the stray node forgets that id, after the node has rejoined. Here it gets no repair. */
    @Test
    void shouldNotForgetTheFormerIdOfAStrayNodeThatCannotRejoin() {
        String withoutAddress =
                alone(7, "150").replaceFirst(".*> CLUSTER NODES\n", "").replace("10.0.0.7:", ":");

        assertThat(actions(FAILED_REPLICA.at(1))).containsExactly("if gone: forget 1 id5");
        assertThat(actions(FAILED_REPLICA.at(1), withoutAddress)).isEmpty();
    }

    @Test
    void shouldNotForgetAPrimaryThatARunningReplicaFollows() {
        assertThat(repairs(
                        FAILED_MEMBER,
                        HEALTHY.primary(7, "").failed(7).replica(8, 7).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotForgetAReplicaThatMayHaveTheKeysOfUnownedSlots() {
        assertThat(repairs(FAILED_MEMBER, HEALTHY.without(2).orphan(5).failed(5).at(1) + assigned(16284)))
                .isEmpty();
    }

    @Test
    void shouldNotForgetTheReplicaOfASuspectedPrimary() {
        assertThat(repairs(FAILED_MEMBER, FAILED_REPLICA.suspected(2).at(1))).isEmpty();
    }

    @Test
    void shouldNotForgetANodeOfUnknownRole() {
        assertThat(repairs(FAILED_MEMBER, HEALTHY.orphan(7).failed(7).at(1).replace("slave,fail", "fail")))
                .isEmpty();
    }
}

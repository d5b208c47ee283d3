package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.OPEN_SLOT;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.diagnose;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.id;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** SETSLOT at a wrong node, or with a wrong owner, hides or deletes the keys of a slot. */
class OpenSlotGuardsTest {
    /** Node 5 has replaced node 2. */
    private static final Listing PROMOTED =
            HEALTHY.primary(5, "100-199").primary(2, "").failed(2);

    @Test
    void shouldNotMoveASlotFromOrToAnUnreachableNode() {
        assertThat(repairs(OPEN_SLOT, HEALTHY.suspected(2).migrating(1, 5, 2).at(1)))
                .isEmpty();
        assertThat(repairs(OPEN_SLOT, HEALTHY.suspected(2).importing(1, 150, 2).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotMoveASlotToATargetThatHasBecomeAReplica() {
        assertThat(actions(PROMOTED.replica(2, 5).migrating(1, 5, 2).at(1))).containsExactly("finish_move 1 5 5");
    }

    @Test
    void shouldNotMoveASlotFromANodeToItself() {
        assertThat(actions(HEALTHY.migrating(1, 5, 4).at(1))).containsExactly("unmark 1 5");
        assertThat(repairs(OPEN_SLOT, HEALTHY.migrating(1, 150, 4).at(1))).isEmpty();
    }

    @Test
    void shouldNotLeaveKeysAtTheSourceIfTheTargetTookTheSlotAndFailed() {
        assertThat(actions(PROMOTED.migrating(1, 150, 2).at(1))).startsWith("finish_move 1 5 150");
    }

    @Test
    void shouldNotGuessTheSuccessorOfAFailedTarget() {
        assertThat(repairs(
                        OPEN_SLOT,
                        PROMOTED.primary(5, "101-199").migrating(1, 100, 2).at(1)))
                .isEmpty();
    }

    @Test
    void shouldNotTakeKeysFromAFormerOwner() {
        assertThat(actions(HEALTHY.importing(1, 150, 3).at(1))).containsExactly("finish_move 2 1 150");
        assertThat(actions(HEALTHY.failed(2).importing(1, 150, 2).at(1), PROMOTED.at(5)))
                .contains("finish_move 5 1 150");
    }

    @Test
    void shouldNotTakeKeysFromAnOwnerThatHasBecomeAReplica() {
        String stale =
                HEALTHY.primary(5, "").importing(1, 150, 2).at(1).replace("17002 master -", "17002 slave " + id(5));

        assertThat(actions(stale, PROMOTED.replica(2, 5).at(5))).contains("finish_move 5 1 150");
    }

    @Test
    void shouldNotTakeKeysFromARivalOfAHealthyOwner() {
        Listing rival = HEALTHY.primary(2, "100-198").primary(3, "199-16383");

        assertThat(actions(HEALTHY.importing(1, 199, 2).at(1), rival.at(3))).containsExactly("finish_move 2 1 199");
    }

    @Test
    void shouldNotLoseTheSourceOfASlotWithoutAnOwner() {
        assertThat(actions(HEALTHY.primary(2, "101-199").importing(1, 100, 2).at(1)))
                .startsWith("finish_move 2 1 100");
    }

    @Test
    void shouldNotMoveASlotTwiceIfViewsNameDifferentSources() {
        Listing moved = HEALTHY.primary(2, "100-198").primary(3, "199-16383");

        assertThat(actions(
                        moved.migrating(3, 199, 1).at(3),
                        HEALTHY.importing(1, 199, 2).at(1)))
                .containsExactly("finish_move 3 1 199");
    }

    @Test
    void shouldNotHideTheRiskOfCancellingAMoveInAHarmlessAction() {
        assertThat(diagnose(HEALTHY.importing(1, 5, 2).migrating(1, 7, 4).at(1)).actions())
                .extracting(action -> action.arguments().get(1) + " " + action.risk())
                .containsExactlyInAnyOrder("5 none", "7 outage");
    }

    @Test
    void shouldCallItDataLossOnlyIfClientsCouldNotDeleteTheMovedKeys() {
        String source = HEALTHY.migrating(2, 150, 1).at(2);
        String target = HEALTHY.importing(1, 150, 2).at(1);
        String stranded = HEALTHY.at(1) + "10.0.0.1:7001> EVAL_RO\nstranded_keys:2\n";

        assertThat(risks(source, target)).containsExactly("finish_move outage");
        assertThat(risks(source, HEALTHY.at(1))).containsExactly("finish_move outage");
        assertThat(risks(HEALTHY.at(2), target)).containsExactly("finish_move data-loss");
        assertThat(risks(stranded)).containsExactly("gather data-loss");
    }

    private static List<String> risks(String... views) {
        return diagnose(views).actions().stream()
                .map(action -> action.name() + " " + action.risk())
                .toList();
    }

    @Test
    void shouldNotMoveASlotToANodeThatIsNoPrimary() {
        assertThat(repairs(OPEN_SLOT, HEALTHY.orphan(7).importing(7, 5, 1).at(7)))
                .isEmpty();
        assertThat(repairs(OPEN_SLOT, HEALTHY.importing(5, 5, 1).at(5).replace("myself,slave", "myself")))
                .isEmpty();
    }

    @Test
    void shouldNotMoveASlotToTwoTargets() {
        String importer = HEALTHY.importing(1, 150, 2).importing(1, 151, 2).at(1);

        assertThat(actions(HEALTHY.migrating(2, 150, 3).at(2), importer))
                .containsExactly("withdraw 1 150", "finish_move 2 3 150", "finish_move 2 1 151", "gather 1");
    }
}

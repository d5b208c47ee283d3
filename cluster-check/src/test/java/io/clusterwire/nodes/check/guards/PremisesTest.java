package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.STRAY_NODE;
import static io.clusterwire.nodes.check.Finding.UNCOVERED_SLOTS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.codes;
import static io.clusterwire.nodes.check.guards.Checks.pasted;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.assigned;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A dangerous repair tests its premise in the input. The script tests it again on the node. */
class PremisesTest {
    private static final Listing OTHER =
            EMPTY.primary(11, "0-99").primary(12, "100-199").primary(13, "200-16383");
    private static final String LONE = alone(7, "150");
    private static final String GAP = HEALTHY.without(2, 5).at(1) + assigned(16284);
    private static final String ORPHANED = HEALTHY.without(2).orphan(5).at(1) + assigned(16284);

    @Test
    void shouldNotMeetAForgottenShardWhoseSlotsHaveANewOwner() {
        assertThat(repairs(Finding.MEMBER_MISSING, GAP, HEALTHY.at(2))).isNotEmpty();
        assertThat(repairs(
                        Finding.MEMBER_MISSING,
                        HEALTHY.without(2, 5).primary(1, "0-199").at(1),
                        HEALTHY.at(2)))
                .isEmpty();
    }

    @Test
    void shouldJoinALoneNodeOfTheSameRun() {
        assertThat(actions(HEALTHY.at(3), HEALTHY.at(1), LONE)).containsExactly("rejoin 7 1 100");
    }

    @Test
    void shouldNotJoinClustersThatLackSlotsAndShareAMovedNode() {
        assertThat(actions(
                        HEALTHY.primary(3, "200-16000").at(1),
                        OTHER.primary(11, "50-99").replica(4, 11).at(11)))
                .isEmpty();
    }

    @Test
    void shouldAssignSlotsThatOnlyAnotherClusterServes() {
        assertThat(actions(OTHER.at(11) + assigned(16384), GAP)).containsExactly("assign 1 100-199");
    }

    @Test
    void shouldNotAssignTheSlotsThatALoneNodeBringsBack() {
        assertThat(actions(GAP, LONE)).containsExactly("meet 1 7", "assign 1 100-149,151-199");
    }

    @Test
    void shouldNotLetALoneNodeBringSlotsThatAForgottenPrimaryServes() {
        assertThat(repairs(STRAY_NODE, GAP, HEALTHY.at(2), LONE)).isEmpty();
        assertThat(repairs(STRAY_NODE, GAP, HEALTHY.at(3), LONE)).isEmpty();
    }

    @Test
    void shouldNotDeposeAForgottenPrimaryThatRuns() {
        for (String other :
                List.of(HEALTHY.at(2), HEALTHY.at(5), HEALTHY.without(5).at(2))) {
            assertThat(repairs(UNCOVERED_SLOTS, ORPHANED, other)).as(other).isEmpty();
        }
        assertThat(repairs(UNCOVERED_SLOTS, ORPHANED, HEALTHY.failed(2).at(5)))
                .singleElement()
                .asString()
                .startsWith("Promote 10.0.0.5:7005");
    }

    @Test
    void shouldReplaceOnlyTheDeadOneOfTwoUnlistedPrimaries() {
        String survivor = HEALTHY.without(3).orphan(6).at(2);

        assertThat(repairs(
                        UNCOVERED_SLOTS,
                        HEALTHY.without(2, 3).orphan(5).orphan(6).at(1),
                        survivor))
                .singleElement()
                .asString()
                .startsWith("Promote 10.0.0.6:7006 with");
    }

    @Test
    void shouldOrderTheViewsOfANodeByTheirTimes() {
        String failed = HEALTHY.failed(2).lastPong(3, 2000).at(1);
        String before = HEALTHY.lastPong(3, 1000).at(1);
        String after = HEALTHY.lastPong(3, 3000).at(1);

        assertThat(List.of(state(after, failed), state(failed, after))).containsOnly(State.OK);
        assertThat(List.of(state(failed, before), state(before, failed))).containsOnly(State.DOWN);
        assertThat(state(failed, HEALTHY.at(1)))
                .as("without times, the order decides")
                .isEqualTo(State.OK);
    }

    private static State state(String... texts) {
        return pasted(texts).report().state();
    }

    @Test
    void shouldNotTakeAViewForOlderBecauseItsLastPongWasForgotten() {
        Listing before = HEALTHY.lastPong(3, 1000).lastPong(2, 1900);
        Listing forgotten = before.without(2, 5);

        assertThat(slotsNotServed(before, forgotten)).isEqualTo(100);
        assertThat(slotsNotServed(before.lastPong(3, 1500), forgotten)).isZero();
        assertThat(slotsNotServed(before, forgotten.replica(8, 1).lastPong(8, 900)))
                .isZero();
    }

    private static int slotsNotServed(Listing first, Listing second) {
        return pasted(first.at(1), second.at(1)).report().slotsNotServed().orElseThrow();
    }

    @Test
    void shouldReplaceAListingByANewerExcerptOnlyIfThatShowsAChange() {
        String failed = HEALTHY.failed(2).lastPong(4, 1000).at(1);
        Listing newer = HEALTHY.lastPong(4, 2000);

        assertThat(state(newer.without(2, 3).at(1), failed)).isEqualTo(State.DOWN);
        assertThat(state(newer.without(3).at(1), failed)).isNotEqualTo(State.DOWN);
    }

    @Test
    void shouldJoinPrimariesThatHaveForgottenEachOtherInAnyOrderOfTheViews() {
        Listing all = HEALTHY.without(4, 5, 6);
        String first = all.without(2).at(1);
        String second = all.without(1).at(2);

        assertThat(actions(first, second, all.at(3))).containsExactlyInAnyOrder("meet 1 2", "meet 2 1");
        assertThat(actions(all.at(3), second, first)).containsExactlyInAnyOrder("meet 1 2", "meet 2 1");
    }

    @Test
    void shouldNotDateAResetNodeByItsOwnLine() {
        String reset = EMPTY.primary(5, "").lastPong(5, 1000).at(5);

        assertThat(codes(HEALTHY.at(1), HEALTHY.lastPong(3, 2000).at(5), reset)).contains(Finding.MEMBER_MISSING);
    }

    @Test
    void shouldReportAFailureThatOnlyANewerListingOfThePrimariesShows() {
        String primaries = HEALTHY.failed(2).lastPong(3, 2000).without(4, 5, 6).at(1);

        assertThat(state(primaries, HEALTHY.lastPong(3, 1000).at(1))).isEqualTo(State.DOWN);
    }
}

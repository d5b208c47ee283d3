package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.MEMBER_MISSING;
import static io.clusterwire.nodes.check.Finding.UNCOVERED_SLOTS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.commands;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.NOT_COVERED;
import static io.clusterwire.nodes.check.guards.Remarks.assigned;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A view that is put with the wrong cluster, or is left out, cannot prevent a wrong repair of its own cluster. */
class GroupingGuardsTest {
    private static final Listing GAP = HEALTHY.primary(1, "1-99");
    private static final Listing OTHER =
            EMPTY.primary(11, "0-99").primary(12, "100-199").primary(13, "200-16383");
    private static final Listing FORMING = EMPTY.primary(7, "").primary(8, "");
    private static final String ALL_ASSIGNED = assigned(16384);

    @Test
    void shouldNotAssignACountedSlotBecauseNodesWithoutSlotsComeFirst() {
        assertThat(assignments(FORMING.at(7), GAP.shards())).isPositive();
        assertThat(assignments(FORMING.at(7), GAP.shards(), ALL_ASSIGNED)).isZero();
    }

    @Test
    void shouldNotGiveAllSlotsToAStrayNodeBesideAnEmptyNode() {
        assertThat(assignments(EMPTY.primary(7, "150").checked() + NOT_COVERED, HEALTHY.at(1), alone(8, "")))
                .isZero();
    }

    @Test
    void shouldNotMergeClustersOfTwoShardsBetweenWhichAPrimaryHasMoved() {
        Listing moved = EMPTY.primary(2, "100-16383");

        assertThat(actions(
                        moved.primary(1, "0-99").at(1),
                        moved.primary(11, "0-99").at(11)))
                .isEmpty();
    }

    @Test
    void shouldNotAssignACountedSlotBecauseClusterInfoWasFiltered() {
        assertThat(assignments(GAP.shards(), "$ redis-cli cluster info | grep cluster_s\n" + ALL_ASSIGNED))
                .isZero();
    }

    @Test
    void shouldNotAssignACountedSlotBecauseAStrayNodeWasAskedTwice() {
        String stray = alone(7, "150");

        assertThat(assignments(stray, stray, GAP.at(1) + assigned(16383), ALL_ASSIGNED))
                .isZero();
    }

    @Test
    void shouldNotAssignACountedSlotWhoseOwnerIsOnlyInExcerpts() {
        String owner = EMPTY.primary(7, "0").excerpt();
        String link = EMPTY.primary(2, "").primary(7, "").excerpt();

        assertThat(assignments(owner, GAP.shards(), link, ALL_ASSIGNED)).isZero();
    }

    @Test
    void shouldNotAssignAnOwnedSlotBecauseClusterSlotsHidesAReplica() {
        assertThat(assignments(GAP.shards(), HEALTHY.rawShards(), GAP.without(6).rawSlots()))
                .isZero();
    }

    @Test
    void shouldNotAssignAnOwnedSlotBecauseAnotherRawReplyWasCut() {
        String cut = HEALTHY.without(1, 4).rawShards() + "...\n";

        assertThat(assignments(GAP.shards(), HEALTHY.rawShards(), cut)).isZero();
    }

    @Test
    void shouldNotAssignSlotsFromAReplyWithoutIdsThatMayBeOfTheClusterBesideIt() {
        String primary = "*2\r\n$8\r\n10.0.0.1\r\n:7001\r\n";
        String replica = "*2\r\n$8\r\n10.0.0.4\r\n:7004\r\n";
        String withoutIds = "*1\r\n*4\r\n:1\r\n:16383\r\n" + primary + replica;

        assertThat(assignments(withoutIds)).isPositive();
        assertThat(assignments(withoutIds, OTHER.at(11))).isZero();
    }

    @Test
    void shouldNotGiveALoneNodeTheSlotsThatASummaryCounts() {
        assertThat(assignments(EMPTY.primary(7, "150").shards(), summary(1, 16384)))
                .isZero();
    }

    @Test
    void shouldNotGiveALoneNodeAllSlotsBesideAnExcerptWithoutOwners() {
        assertThat(assignments(
                        EMPTY.primary(7, "150").shards(), EMPTY.primary(2, "").excerpt()))
                .isZero();
    }

    @Test
    void shouldNotPromoteFromAPartOfARawReplyBecauseOfAnExcerpt() {
        String excerpt = HEALTHY.without(3, 6).excerpt();

        assertThat(commands(FAILED_PRIMARY, GAP.failed(2).rawShards(), excerpt, OTHER.at(11)))
                .isEmpty();
    }

    @Test
    void shouldNotMergeClustersThatLackSlotsThroughANodeThatWasReset() {
        String before = OTHER.replica(7, 11).at(11);
        String after = OTHER.primary(11, "1-99").at(11);

        assertThat(actions(before, after, GAP.atAddressOf(5, 7).at(1), alone(7, "")))
                .contains("forget 1 id5")
                .noneMatch(action -> action.contains("11"));
    }

    @Test
    void shouldNotMergeClustersBecauseADamagedViewOfTheirCommonNodeComesFirst() {
        String damaged = EMPTY.primary(6, "0-99 16384").at(6);

        assertThat(commands(
                        MEMBER_MISSING,
                        damaged,
                        HEALTHY.at(1),
                        OTHER.replica(6, 11).at(11)))
                .isEmpty();
    }

    @Test
    void shouldNotMeetAnotherClusterThatShowsNoOwner() {
        assertThat(actions(HEALTHY.at(1), FORMING.at(7))).isEmpty();
        assertThat(actions(HEALTHY.at(1), EMPTY.replica(14, 11).checked() + NOT_COVERED))
                .isEmpty();
    }

    @Test
    void shouldNotLeaveANewNodeOutBecauseOfItsHandshakeOrItsSummary() {
        assertThat(actions(HEALTHY.at(1), FORMING.flag(8, "handshake").at(7))).contains("meet 1 7");
        assertThat(actions(HEALTHY.at(1), summary(7, 0), alone(7, ""))).contains("meet 1 7");
    }

    @Test
    void shouldNotLeaveTheHalvesOfANewClusterApart() {
        assertThat(actions(FORMING.at(7), EMPTY.primary(9, "").primary(10, "").at(9)))
                .contains("meet 7 9");
    }

    @Test
    void shouldNotLeaveSlotsDownInAClusterWhoseSummaryHasAllSlots() {
        assertThat(actions(GAP.failed(2).rawShards(), summary(1, 16384), OTHER.at(11)))
                .containsExactly("promote id2 FORCE - 5");
    }

    /** The number of ADDSLOTS commands in the advice. */
    private static long assignments(String... texts) {
        return commands(UNCOVERED_SLOTS, texts).stream()
                .filter(command -> command.contains("ADDSLOTS"))
                .count();
    }

    /** The output of {@code --cluster info} for one primary. */
    private static String summary(int node, int slots) {
        return "%s (%s...) -> 0 keys | %s slots | 0 slaves.\n[OK] 0 keys in 1 masters.\n"
                .formatted(Listing.address(node), Listing.id(node).substring(0, 8), slots);
    }
}

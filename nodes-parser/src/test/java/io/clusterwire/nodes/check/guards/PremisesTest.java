package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.FAILED_PRIMARY;
import static io.clusterwire.nodes.check.Finding.NO_ADDRESS;
import static io.clusterwire.nodes.check.Finding.STRAY_NODE;
import static io.clusterwire.nodes.check.Finding.UNCOVERED_SLOTS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.codes;
import static io.clusterwire.nodes.check.guards.Checks.commands;
import static io.clusterwire.nodes.check.guards.Checks.diagnose;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.NOT_COVERED;
import static io.clusterwire.nodes.check.guards.Remarks.UNCHANGED;
import static io.clusterwire.nodes.check.guards.Remarks.assigned;
import static io.clusterwire.nodes.check.guards.Remarks.collectedFrom;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A dangerous repair tests its premise in the input, and has a read-only step that tests it on the node. */
class PremisesTest {
    private static final Listing OTHER =
            EMPTY.primary(11, "0-99").primary(12, "100-199").primary(13, "200-16383");
    private static final String LONE = alone(7, "150");
    private static final String GAP = HEALTHY.without(2, 5).at(1) + assigned(16284);
    private static final String ORPHANED = HEALTHY.without(2).orphan(5).at(1) + assigned(16284);

    @Test
    void shouldNotJoinALoneNodeThatNothingTiesToTheCluster() {
        assertThat(actions(HEALTHY.at(1), LONE)).isEmpty();
        assertThat(diagnose(HEALTHY.at(1), LONE).report().viewChecks())
                .singleElement()
                .satisfies(finding -> assertThat(finding.message() + finding.advice())
                        .contains("Nothing in the input ties it to this cluster", "in one run"));
        assertThat(actions(
                        HEALTHY.at(1) + replication(1, "role:master") + keys(1, 1),
                        LONE + replication(7, "role:master") + keys(7, 1)))
                .isEmpty();
    }

    @Test
    void shouldNotMeetAForgottenShardWhoseSlotsHaveANewOwner() {
        assertThat(commands(Finding.MEMBER_MISSING, GAP, HEALTHY.at(2))).isNotEmpty();
        assertThat(commands(
                        Finding.MEMBER_MISSING,
                        HEALTHY.without(2, 5).primary(1, "0-199").at(1),
                        HEALTHY.at(2)))
                .isEmpty();
    }

    @Test
    void shouldJoinALoneNodeOfTheSameRun() {
        assertThat(actions(HEALTHY.at(3), HEALTHY.at(1) + collectedFrom(7), LONE + collectedFrom(7)))
                .containsExactly("rejoin 7 1 100");
    }

    @Test
    void shouldTakeDumpsWithoutAMarkForOneRun() {
        assertThat(actions(
                        HEALTHY.at(1) + assigned(16384) + replication(1, "role:master") + keys(1, 1),
                        LONE + assigned(1) + replication(7, "role:master") + keys(7, 1)))
                .containsExactly("rejoin 7 1 100");
        for (String withoutInfo : List.of(UNCHANGED, "# Probes\nnot_checked_replication:NOPERM\n")) {
            assertThat(actions(HEALTHY.at(1) + withoutInfo, LONE + withoutInfo)).containsExactly("rejoin 7 1 100");
        }
    }

    @Test
    void shouldJoinANodeThatWasCollectedApartOnlyAtItsFormerAddress() {
        String apart = LONE + collectedFrom(7);

        assertThat(actions(HEALTHY.noAddress(5).at(1) + UNCHANGED, apart)).startsWith("rejoin 7 1 100");
        assertThat(commands(STRAY_NODE, HEALTHY.noAddress(5).at(1) + collectedFrom(1), apart))
                .isEmpty();
        assertThat(actions(HEALTHY.atAddressOf(5, 7).at(1) + collectedFrom(1), apart))
                .startsWith("rejoin 7 1 100");
        assertThat(actions(HEALTHY.noAddress(5).at(1), apart))
                .as("a paste has no run")
                .startsWith("rejoin 7 1 100");
    }

    @Test
    void shouldNotTakeOneLineOfAnotherClusterForALostMember() {
        Listing line = EMPTY.primary(7, "100-199");
        String lost = HEALTHY.without(5).failed(2).at(1);

        assertThat(commands(STRAY_NODE, HEALTHY.atAddressOf(2, 7).at(1), line.at(7)))
                .isEmpty();
        assertThat(commands(STRAY_NODE, lost, line.epoch(7, 2).at(7))).isEmpty();
        assertThat(commands(STRAY_NODE, lost, line.primary(7, "100-150").at(7))).isEmpty();
    }

    @Test
    void shouldNotJoinClustersThatLackSlotsAndShareAMovedNode() {
        assertThat(actions(
                        HEALTHY.primary(3, "200-16000").at(1),
                        OTHER.primary(11, "50-99").replica(4, 11).at(11)))
                .isEmpty();
    }

    @Test
    void shouldNotAssignSlotsThatAnyViewShowsAtARunningOwner() {
        assertThat(actions(GAP)).containsExactly("assign 1 100-199");
        for (String other : List.of(
                EMPTY.primary(2, "100-199").excerpt(),
                HEALTHY.without(1, 4).excerpt(),
                HEALTHY.without(1, 2, 3).at(6) + assigned(16384),
                assigned(16384) + "cluster_my_epoch:2\n")) {
            assertThat(commands(UNCOVERED_SLOTS, GAP, other)).as(other).isEmpty();
            assertThat(commands(UNCOVERED_SLOTS, OTHER.at(11), GAP, other))
                    .as(other)
                    .isEmpty();
        }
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
        assertThat(commands(STRAY_NODE, GAP, HEALTHY.at(2), LONE)).isEmpty();
        assertThat(commands(STRAY_NODE, GAP, HEALTHY.at(3), LONE)).isEmpty();
    }

    @Test
    void shouldNotAssignSlotsIfAllNodesAreAlone() {
        Listing one = EMPTY.primary(1, "5");
        for (String text : List.of(one.shards(), one.slots(), one.checked() + NOT_COVERED)) {
            assertThat(actions(text, LONE)).as(text).isEmpty();
        }
    }

    @Test
    void shouldNotDeposeAForgottenPrimaryThatRuns() {
        for (String other : List.of(
                HEALTHY.at(2),
                HEALTHY.at(5),
                HEALTHY.excerpt(),
                HEALTHY.without(5).at(2))) {
            assertThat(commands(UNCOVERED_SLOTS, ORPHANED, other)).as(other).isEmpty();
        }
        assertThat(commands(UNCOVERED_SLOTS, ORPHANED, HEALTHY.failed(2).at(5)))
                .endsWith("5 CLUSTER FAILOVER TAKEOVER # data-loss");
    }

    @Test
    void shouldReplaceOnlyTheDeadOneOfTwoUnlistedPrimaries() {
        String survivor = HEALTHY.without(3).orphan(6).at(2);
        for (String text : List.of(
                HEALTHY.without(2, 3).orphan(5).orphan(6).at(1),
                HEALTHY.without(2, 3).checked() + NOT_COVERED)) {
            assertThat(commands(UNCOVERED_SLOTS, text, survivor))
                    .isNotEmpty()
                    .allMatch(command -> command.startsWith("6 "));
        }
    }

    @Test
    void shouldOrderTheViewsOfANodeByTheirTimes() {
        String failed = HEALTHY.failed(2).lastPong(3, 2000).at(1);
        String before = HEALTHY.lastPong(3, 1000).at(1);
        String after = HEALTHY.lastPong(3, 3000).at(1);

        assertThat(actions(after, failed)).isEqualTo(actions(failed, after)).isEmpty();
        assertThat(actions(failed, before)).isEqualTo(actions(before, failed)).containsExactly("promote id2 FORCE - 5");
        assertThat(actions(failed, HEALTHY.at(1)))
                .as("without times, the order decides")
                .isEmpty();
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
        return diagnose(first.at(1), second.at(1)).report().slotsNotServed().orElseThrow();
    }

    @Test
    void shouldReplaceAListingByANewerExcerptOnlyIfThatShowsAChange() {
        String failed = HEALTHY.failed(2).lastPong(4, 1000).at(1);
        Listing newer = HEALTHY.lastPong(4, 2000);

        assertThat(actions(newer.without(2, 3).at(1), failed)).containsExactly("promote id2 FORCE - 5");
        assertThat(actions(newer.without(3).at(1), failed)).isEmpty();
    }

    @Test
    void shouldNotGiveUpAShardBecauseANewerListingHasOnlyThePrimaries() {
        Listing failed = HEALTHY.failed(2);
        String whole = failed.lastPong(3, 1000).at(1);
        String primaries = failed.lastPong(3, 2000).without(4, 5, 6).at(1);

        assertThat(actions(primaries, whole)).containsExactly("promote id2 FORCE - 5");
        assertThat(actions(whole, primaries)).isEmpty();
        assertThat(commands(FAILED_PRIMARY, primaries, HEALTHY.lastPong(3, 1000).at(1)))
                .as("the newer listing shows the failure")
                .isEmpty();
        assertThat(actions(primaries + assigned(16384) + "cluster_known_nodes:3\n", whole))
                .as("the replicas have been removed")
                .anyMatch(action -> action.contains("replace_shard"));
    }

    @Test
    void shouldNotRestoreAStrayNodeOverAReplicaThatANewerListingHides() {
        Listing lost = HEALTHY.noAddress(2);
        String whole = lost.lastPong(3, 1000).at(1);
        String primaries = lost.lastPong(3, 2000).without(4, 5, 6).at(1);

        assertThat(actions(primaries, whole, LONE))
                .isEqualTo(actions(whole, LONE))
                .isNotEmpty();
        assertThat(commands(STRAY_NODE, whole, primaries, LONE)).isEmpty();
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
    void shouldNotJudgeAPrimaryByTheLinkToAnAddressThatItHasLost() {
        assertThat(commands(FAILED_PRIMARY, HEALTHY.failed(2).at(1)))
                .startsWith("5 CLUSTER NODES # none", "5 INFO replication # none");
        assertThat(commands(NO_ADDRESS, HEALTHY.noAddress(2).at(1)))
                .startsWith("5 CLUSTER NODES # none", "5 INFO keyspace # none");
        assertThat(commands(UNCOVERED_SLOTS, ORPHANED, LONE))
                .startsWith("5 CLUSTER NODES # none", "5 INFO keyspace # none");
    }

    @Test
    void shouldAskThePrimaryOfAStrayNodeForItsCluster() {
        assertThat(notes(HEALTHY.noAddress(5).failed(4).at(1), LONE))
                .contains("Stop unless it owns slot 100, and lists d001d001 or d003d003 or d006d006."
                        + " Otherwise it can be in another cluster now.");
        assertThat(notes(EMPTY.primary(1, "0-16383").replica(4, 1).noAddress(4).at(1), LONE))
                .contains("Stop unless it owns slot 0. Otherwise it can be in another cluster now.");
    }

    private static List<String> notes(String... texts) {
        return diagnose(texts)
                .report()
                .findings()
                .flatMap(finding -> finding.repair().stream())
                .map(RepairStep::note)
                .toList();
    }

    @Test
    void shouldAskTheNodeBeforeEachMeetAndForcedFailover() {
        List<String> texts = List.of(
                HEALTHY.at(3),
                HEALTHY.failed(2).at(1),
                HEALTHY.failed(2).replica(8, 2).at(1),
                HEALTHY.failed(2).shards(),
                HEALTHY.suspected(2).suspected(3).at(1),
                HEALTHY.noAddress(2).replica(8, 2).at(1),
                HEALTHY.noAddress(2).without(5).at(1),
                HEALTHY.noAddress(5).at(1),
                HEALTHY.atAddressOf(2, 9).at(1),
                HEALTHY.without(2).checked() + NOT_COVERED,
                GAP,
                ORPHANED,
                LONE,
                alone(7, "") + keys(7, 0) + UNCHANGED);
        Set<String> tested = new TreeSet<>();
        for (String one : texts) {
            for (String other : texts) {
                diagnose(one, other).report().findings().forEach(finding -> assertAsksFirst(finding, tested));
            }
        }

        assertThat(tested)
                .containsExactly(
                        "address-differs MEET",
                        "failed-primary FAILOVER",
                        "member-missing MEET",
                        "no-address FAILOVER",
                        "no-address MEET",
                        "quorum-lost FAILOVER",
                        "stray-node FAILOVER",
                        "stray-node MEET",
                        "uncovered-slots FAILOVER");
    }

    private static void assertAsksFirst(Finding finding, Set<String> tested) {
        List<RepairStep> steps = finding.repair();
        assertThat(steps).extracting(RepairStep::command).doesNotHaveDuplicates();
        for (int i = 0; i < steps.size(); i++) {
            String command = steps.get(i).command();
            boolean meets = command.contains(" MEET ");
            if (meets || command.matches(".* FAILOVER (FORCE|TAKEOVER)")) {
                tested.add(finding.code() + (meets ? " MEET" : " FAILOVER"));
                String rule = meets ? ".*Stop if.*another cluster.*" : ".*Stop .*primary.*";
                assertThat(steps.subList(0, i))
                        .as("the steps before %s", command)
                        .anyMatch(step -> step.risk() == RepairStep.Risk.NONE
                                && step.command().endsWith("CLUSTER NODES")
                                && step.note().matches(rule)
                                && command.contains(step.command().replaceAll(".* -p (\\d+) .*", " $1")));
            }
            if (meets) {
                assertCoversBothEnds(steps.subList(0, i), command);
            }
        }
    }

    /** Either node can have moved to another cluster. */
    private static void assertCoversBothEnds(List<RepairStep> before, String meet) {
        for (String end : List.of(".* -p (\\d+) .*", ".* MEET \\S+ (\\d+).*")) {
            String port = meet.replaceAll(end, "$1");
            assertThat(before)
                    .as("the question to port %s before %s", port, meet)
                    .anyMatch(step -> step.command().endsWith(" -p " + port + " CLUSTER NODES")
                            || step.note().matches("Compare with CLUSTER NODES at \\S+:" + port + "[.].*"));
        }
    }
}

package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.NO_REPLICA;
import static io.clusterwire.nodes.check.Finding.QUORUM_ON_ONE_HOST;
import static io.clusterwire.nodes.check.Finding.SHARD_ON_ONE_HOST;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.diagnose;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Collected;
import io.clusterwire.nodes.check.Diagnosis;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A replica that changes its shard drops its copy, and a failover pauses writes. */
class PlacementGuardsTest {
    /** Both nodes of the first shard are on one host. */
    private static final Listing SHARED = HEALTHY.host(4, "10.0.0.1");
    /** Two of the three voters are on one host. */
    private static final Listing CROWDED = HEALTHY.host(2, "10.0.0.1");

    @Test
    void shouldNotTakeTheOnlyReplicaOfAShardWithoutGivingOneBack() {
        assertThat(actions(SHARED.at(1))).containsExactly("replicate 5 0 100", "replicate 4 100 0");
    }

    @Test
    void shouldNotMoveTwoReplicasIfAShardCanSpareOne() {
        assertThat(actions(SHARED.replica(7, 3).at(1))).containsExactly("replicate 6 0 200");
    }

    @Test
    void shouldNotMoveReplicasDuringOtherTrouble() {
        assertThat(repairs(SHARD_ON_ONE_HOST, SHARED.migrating(1, 5, 2).at(1))).isEmpty();
        assertThat(repairs(SHARD_ON_ONE_HOST, SHARED.noAddress(3).at(1))).isEmpty();
    }

    @Test
    void shouldNotLeaveAShardOnOneHostBecauseOfHarmlessFindings() {
        for (Listing listing : List.of(SHARED.disconnected(6), SHARED.primary(7, ""), SHARED.migrating(4, 5, 2))) {
            assertThat(actions(listing.at(4))).containsExactly("replicate 5 0 100", "replicate 4 100 0");
        }
    }

    @Test
    void shouldNotMoveReplicasForAFindingThatIsNotAboutPlacement() {
        assertThat(repairs(NO_REPLICA, SHARED.without(6).at(1))).isEmpty();
    }

    @Test
    void shouldNotPromoteAReplicaThatMustNotFailOver() {
        assertThat(actions(CROWDED.at(1))).containsExactly("fail_over 4 1");
        assertThat(actions(CROWDED.flag(4, "nofailover").at(1))).containsExactly("fail_over 5 2");
    }

    @Test
    void shouldNotLeaveAShardWithoutACopyIfAnotherOrderAvoidsThat() {
        Listing twoHosts = SHARED.replica(7, 1).host(7, "10.0.0.1");

        assertThat(diagnose(twoHosts.at(1)).actions())
                .extracting(Diagnosis.Action::summary)
                .containsExactly(
                        "Make 10.0.0.1:7004 a replica of 10.0.0.2:7002.",
                        "Make 10.0.0.5:7005 a replica of 10.0.0.1:7001.");
    }

    @Test
    void shouldNotHideThatAShardIsWithoutACopyForAWhile() {
        assertThat(diagnose(SHARED.at(1)).actions())
                .extracting(action -> action.summary().contains("has no second copy"))
                .containsExactly(true, false);
    }

    @Test
    void shouldNotFailOverIfNoPlacementOnTwoHostsKeepsAMajority() {
        Listing twoHosts = CROWDED.host(3, "10.0.0.1").host(5, "10.0.0.4").host(6, "10.0.0.4");

        assertThat(repairs(QUORUM_ON_ONE_HOST, twoHosts.at(1))).isEmpty();
        assertThat(actions(twoHosts.host(4, "10.0.0.1")
                        .replica(7, 3)
                        .host(7, "10.0.0.4")
                        .at(1)))
                .containsExactly("replicate 6 0 200");
    }

    @Test
    void shouldNotMoveAReplicaIfNoPlacementIsBetter() {
        Listing oneApart = SHARED.without(3, 6).primary(2, "100-16383").host(2, "10.0.0.1");

        assertThat(repairs(SHARD_ON_ONE_HOST, oneApart.at(1))).isEmpty();
    }

    @Test
    void shouldNotTakeAReplicaThatIsToBecomeAPrimary() {
        Listing listing = CROWDED.host(6, "10.0.0.3");

        assertThat(actions(listing.at(1)))
                .containsExactly("replicate 6 100 200", "replicate 5 200 100", "fail_over 4 1");
    }

    @Test
    void shouldNotTakeTheOnlyReplicaOfAShardForAShardWithoutOne() {
        assertThat(actions(HEALTHY.without(4).host(5, "10.0.0.2").at(1)))
                .containsExactly("replicate 6 100 200", "replicate 5 200 100");
    }

    @Test
    void shouldNotLetAShardWithoutAReplicaWait() {
        assertThat(actions(SHARED.replica(5, 3).replica(7, 3).at(1)))
                .containsExactly("replicate 6 100 200", "replicate 5 0 200");
    }

    @Test
    void shouldNotMoveAReplicaForARiskThatTwoHostsCannotAvoid() {
        Listing twoHosts =
                CROWDED.host(3, "10.0.0.1").replica(5, 3).host(5, "10.0.0.4").host(6, "10.0.0.4");

        assertThat(repairs(QUORUM_ON_ONE_HOST, twoHosts.at(1))).isEmpty();
    }

    @Test
    void shouldNotStopAfterAFailoverThatCrowdsAnotherHost() {
        assertThat(actions(CROWDED.host(4, "10.0.0.3").host(5, "10.0.0.3").at(1)))
                .containsExactly("fail_over 4 1", "fail_over 6 3");
    }

    @Test
    void shouldNotFailOverBecauseZonesAreUnknown() {
        ClusterCheck zonesOfReplicas = ClusterCheck.standard().withZones(Map.of("10.0.0.5", "a", "10.0.0.6", "b"));

        assertThat(Collected.diagnose(zonesOfReplicas, SHARED.at(1)).actions())
                .extracting(Diagnosis.Action::name)
                .containsOnly("replicate");
    }

    @Test
    void shouldNotFailOverIfTwoVotersSurviveNoLossAnyway() {
        ClusterCheck zonesOfPrimaries = ClusterCheck.standard().withZones(Map.of("10.0.0.1", "a", "10.0.0.2", "b"));
        String view = SHARED.without(3, 6).primary(2, "100-16383").at(1);

        assertThat(Collected.diagnose(zonesOfPrimaries, view).actions())
                .extracting(Diagnosis.Action::name)
                .containsOnly("replicate");
    }
}

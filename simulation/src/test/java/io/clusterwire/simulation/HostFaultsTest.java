package io.clusterwire.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow disks, slow loading, clock jumps and the health in a dump. */
class HostFaultsTest {
    private static Simulation cluster(int replicas) {
        return Simulation.of(3, replicas).nodeTimeout(2000);
    }

    @Test
    void shouldElectOneReplicaInAnEpochDespiteSlowDisks() {
        Cluster cluster = cluster(2)
                .at(9000, "slow disks", c -> {
                    c.slowDisk(1, 300);
                    c.slowDisk(2, 300);
                    c.stop(0);
                })
                .at(9100, "first", c -> c.failover(3, Failover.FORCE))
                .at(9200, "second", c -> c.failover(6, Failover.FORCE))
                .at(9201, "first again", c -> c.failover(3, Failover.FORCE))
                .run(30_000);
        assertThat(cluster.node(3).isPrimary()).isNotEqualTo(cluster.node(6).isPrimary());
    }

    @Test
    void shouldLoseASaveThatIsNotComplete() {
        Cluster cluster = cluster(1)
                .at(9000, "take over and crash", c -> {
                    c.slowDisk(3, 500);
                    c.failover(3, Failover.TAKEOVER);
                    c.stop(3);
                    c.start(3);
                })
                .run(15_000);
        assertThat(cluster.node(3).isPrimary()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldElectANewcomerOnlyByForce(boolean forced) {
        Cluster cluster = cluster(1)
                .at(9000, "join", c -> {
                    c.stop(3);
                    c.slowLoading(4, 5000);
                    c.command(4, (commands, now) -> commands.replicate(c.node(0).id(), now));
                })
                .at(11_000, "stop", c -> c.stop(0))
                .at(20_000, "fail over", c -> c.failover(4, forced ? Failover.FORCE : Failover.PLAIN))
                .run(30_000);
        assertThat(cluster.node(4).isPrimary()).isEqualTo(forced);
    }

    @Test
    void shouldNotServeOldSlotsAfterSlowLoading() {
        Cluster cluster = cluster(1)
                .at(9000, "restart", c -> {
                    c.slowLoading(0, 10_000);
                    c.stop(0);
                    c.start(0);
                })
                .always("one owner", c -> c.contested().isEmpty())
                .run(25_000);
        assertThat(cluster.node(0).state().primary()).isEqualTo(cluster.node(3).id());
    }

    @Test
    void shouldFailOverAfterAllClocksWereSetBack() {
        Cluster cluster = cluster(1)
                .at(9000, "clocks", c -> c.nodes().forEach(node -> c.shiftClock(node.index(), -3_600_000)))
                .at(10_000, "stop", c -> c.stop(0))
                .run(16_000);
        assertThat(cluster.isServingAll()).isTrue();
    }

    @Test
    void shouldClearAReturnedPrimaryEverywhere() {
        Cluster cluster = Simulation.of(60, 0)
                .at(10_000, "stop", c -> c.stop(0))
                .at(40_000, "start", c -> c.start(0))
                .run(75_000);
        assertThat(cluster.nodes()).allMatch(SimulatedNode::isServing);
    }

    @Test
    void shouldKeepAShardTogetherWithoutShardIds() {
        Cluster cluster = cluster(2)
                .release(ServerVersion.redis(7, 0, 15))
                .options(options -> options.migration(false, 1))
                .at(9000, "fail over", c -> c.failover(3, Failover.PLAIN))
                .run(12_000);
        assertThat(List.of(0, 6))
                .extracting(i -> cluster.node(i).state().primary())
                .containsOnly(cluster.node(3).id());
    }

    @ParameterizedTest
    @CsvSource({
        "slave, -1, true",
        "slave, 5, true",
        "slave, 0, false",
        "slave nofailover, 5, false",
        "slave fail?, 5, false"
    })
    void shouldUseTheHealthInADump(String flags, long offset, boolean recovers) {
        ClusterView view = Members.create(1, 3, 1, ServerVersion.valkey(9, 1, 0));
        ClusterNode replica = view.nodes().get(3).toBuilder()
                .flags(List.of(flags.split(" ", -1)))
                .replicationOffset(offset)
                .build();
        Simulation simulation = Simulation.of(view.withNode(replica)).nodeTimeout(2000);
        assertThat(FailureTrial.run(simulation, List.of(c -> Set.of(0))).isRecovered())
                .isEqualTo(recovers);
    }

    @Test
    void shouldReportProgress() {
        List<Long> times = new ArrayList<>();
        cluster(1).progress(times::add).run(250);
        assertThat(times).containsExactly(0L, 100L, 200L);
    }

    @Test
    void shouldRefuseMoreNodesThanAClusterCanHave() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Simulation.of(11_000, 1))
                .withMessage("cluster: 22000 nodes (expected: at most 16384)");
    }
}

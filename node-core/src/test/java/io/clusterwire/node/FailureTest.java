package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.nodes.ServerVersion;
import org.junit.jupiter.api.Test;

/** Who is marked as failed, and when: scenarios of the servers' own tests. */
class FailureTest {
    private static final int PFAIL = NodeFlags.PFAIL;
    private static final int FAIL = NodeFlags.FAIL;

    @Test
    void shouldServeWithoutSomeReplicas() {
        TestCluster cluster = TestCluster.of(5, 5, TestCluster::fast);
        cluster.host(5).stop();
        cluster.host(6).stop();
        cluster.await(
                "both have failed",
                () -> cluster.running()
                        .allMatch(host -> host.sees(cluster.host(5), FAIL) && host.sees(cluster.host(6), FAIL)));
        assertThat(cluster.allServe()).isTrue();

        cluster.host(0).kill(); // has no replica left
        cluster.await("none serves", cluster::noneServes);
        cluster.host(0).restart();
        cluster.await("all serve", cluster::allServe);
    }

    @Test
    void shouldMarkAReplicaAloneAsTheOnlyPrimary() {
        TestCluster cluster = TestCluster.of(1, 1, TestCluster::fast);
        cluster.host(1).stop();
        long millis = cluster.await("it has failed", () -> cluster.host(0).sees(cluster.host(1), FAIL));
        assertThat(millis).isBetween(3000L, 4700L);
        assertThat(cluster.host(0).core.state().isServing()).isTrue();
    }

    @Test
    void shouldOnlySuspectWithoutAMajority() {
        TestCluster cluster = TestCluster.of(2, 1, TestCluster::fast);
        Host primary = cluster.host(1);
        Host replica = cluster.host(2);
        primary.stop();
        replica.stop();
        cluster.await(
                "both are suspected",
                () -> cluster.host(0).sees(primary, PFAIL) && cluster.host(0).sees(replica, PFAIL));
        cluster.run(20_000);
        assertThat(cluster.host(0).sees(replica, FAIL)).isFalse();

        primary.resume();
        cluster.await("the replica has failed", () -> cluster.running().allMatch(host -> host.sees(replica, FAIL)));
    }

    @Test
    void shouldNotCountPrimariesWithoutSlots() {
        TestCluster cluster = new TestCluster(ServerVersion.valkey(9, 1, 0), 5, TestCluster::fast);
        cluster.join();
        cluster.addSlots(1);
        Host primary = cluster.host(0);
        Host replica = cluster.host(1);
        replica.command(commands -> commands.replicate(primary.id(), cluster.now));
        cluster.await("all agree", () -> cluster.allServe() && cluster.agrees());

        primary.stop();
        cluster.run(1000);
        replica.stop();
        cluster.await(
                "both are suspected",
                () -> cluster.running().allMatch(host -> host.sees(primary, PFAIL) && host.sees(replica, PFAIL)));
        cluster.run(20_000);
        assertThat(cluster.running().noneMatch(host -> host.sees(primary, FAIL) || host.sees(replica, FAIL)))
                .isTrue();

        primary.resume();
        cluster.await("the replica has failed", () -> cluster.running().allMatch(host -> host.sees(replica, FAIL)));
        replica.resume();
        cluster.await("it is back", () -> cluster.running().noneMatch(host -> host.sees(replica, FAIL)));
        assertThat(cluster.host(2).core.state().failureReports(replica.id())).isZero();
    }

    @Test
    void shouldKeepNoReportsAboutAFailedNode() {
        TestCluster cluster = TestCluster.of(3, 1, TestCluster::fast);
        Host replica = cluster.host(3);
        replica.stop();
        cluster.host(1).stop();
        cluster.host(2).stop();
        cluster.await("it is suspected", () -> cluster.host(0).sees(replica, PFAIL));
        cluster.host(1).resume();
        cluster.await("it has failed", () -> cluster.host(0).sees(replica, FAIL));
        cluster.host(2).resume();
        for (int i = 0; i < 100; i++) {
            cluster.run(100);
            cluster.running()
                    .filter(host -> host.sees(replica, FAIL))
                    .forEach(host -> assertThat(host.core.state().failureReports(replica.id()))
                            .isLessThanOrEqualTo(1));
        }
    }

    @Test
    void shouldTellSuspectedFromFailedNodes() {
        TestCluster cluster = TestCluster.of(3, 0, options -> options.nodeTimeout(1000));
        cluster.host(0).stop();
        cluster.host(1).stop();
        Host witness = cluster.host(2);
        cluster.await(
                "both are suspected",
                () -> witness.sees(cluster.host(0), PFAIL) && witness.sees(cluster.host(1), PFAIL));
        cluster.host(1).resume();
        cluster.await(
                "one has failed", () -> witness.sees(cluster.host(0), FAIL) && !witness.sees(cluster.host(1), PFAIL));
    }

    @Test
    void shouldReplaceAConnectionOnWhichAnAnswerIsMissing() {
        TestCluster cluster = TestCluster.of(3, 0, TestCluster::fast);
        // One frame is lost on a connection that stays open: TCP never does that, broken peers do.
        int[] lost = {0};
        cluster.lose(
                (from, to, type) -> from == cluster.host(1) && to == cluster.host(0) && type == 1 && lost[0]++ == 0);
        cluster.await("the frame is lost", () -> lost[0] > 0);
        cluster.run(10_000);
        assertThat(cluster.host(0).sees(cluster.host(1), PFAIL)).isFalse();
        assertThat(cluster.allServe()).isTrue();
    }

    @Test
    void shouldReplaceOnlyTheConnectionToAStoppedNode() {
        TestCluster cluster = TestCluster.of(3, 0, TestCluster::fast);
        Host host = cluster.host(0);
        Host peer = cluster.host(1);
        Link outbound = host.member(peer).outbound();
        Link inbound = host.member(peer).inbound();
        assertThat(host.wires).hasSize(2 * 2);
        peer.stop();
        cluster.await(
                "the connection is made again",
                () -> host.member(peer).outbound() != null && host.member(peer).outbound() != outbound);
        assertThat(host.member(peer).inbound()).isSameAs(inbound);
        peer.resume();
        cluster.await("all are connected", cluster::areJoined);
    }
}

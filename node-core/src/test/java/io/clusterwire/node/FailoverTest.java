package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.nodes.ServerVersion;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections after a failure: scenarios of the servers' own tests. */
class FailoverTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"redis-6.2.0", "redis-7.0.15", "redis-8.0.0", "valkey-7.2.0", "valkey-8.1.0", "valkey-9.1.0"})
    void shouldReplaceAStoppedPrimaryByItsReplica(String version) {
        TestCluster cluster = TestCluster.of(ServerVersion.parse(version), 5, 5, TestCluster::fast);
        Host old = cluster.host(0);
        Host replica = cluster.host(5);
        long epoch = replica.core.state().currentEpoch();

        old.stop();
        long millis = cluster.await("the replica takes over", replica::isPrimary);
        assertThat(millis).isBetween(3000L, 7000L);
        assertThat(replica.core.state().currentEpoch()).isGreaterThan(epoch);
        cluster.await("all serve", cluster::allServe);

        old.resume();
        cluster.await("the old primary becomes a replica", () -> old.replicates(replica));
        cluster.await("all agree", cluster::agrees);
    }

    @Test
    void shouldElectOneOfTwoReplicasAtTheFirstAttempt() {
        TestCluster cluster = TestCluster.of(3, 6, TestCluster::fast);
        long epoch = cluster.host(1).core.state().currentEpoch();
        cluster.host(0).stop();
        cluster.await(
                "one takes over",
                () -> cluster.host(3).isPrimary() || cluster.host(6).isPrimary());
        cluster.await("all agree", () -> cluster.allServe() && cluster.agrees());
        assertThat(cluster.host(3).isPrimary()).isNotEqualTo(cluster.host(6).isPrimary());
        assertThat(cluster.host(1).core.state().currentEpoch()).isEqualTo(epoch + 1);
    }

    @Test
    void shouldSurviveRestartsOfRandomNodes() {
        TestCluster cluster = TestCluster.of(5, 5, TestCluster::fast);
        Random random = new Random(1);
        for (int i = 0; i < 9; i++) {
            Host killed = cluster.host(random.nextInt(10));
            boolean wasPrimary = killed.isPrimary();
            long epoch = killed.core.state().configEpoch();
            killed.offset += 1000;
            cluster.run(200);
            killed.kill();
            if (wasPrimary) {
                Host successor = cluster.hosts.stream()
                        .filter(host -> host.runs() && host.replicates(killed))
                        .findFirst()
                        .orElseThrow();
                cluster.await("a replica takes over", successor::isPrimary);
                assertThat(successor.core.state().configEpoch()).isGreaterThan(epoch);
                assertThat(successor.offset).as("data").isEqualTo(killed.offset);
            }
            killed.restart();
            cluster.await("all agree", () -> cluster.allServe() && cluster.agrees());
            cluster.hosts.forEach(host -> assertThat(host.core.state().currentEpoch())
                    .isGreaterThanOrEqualTo(host.core.state().configEpoch()));
            cluster.run(1000);
        }
    }

    @Test
    void shouldReplaceThePrimaryAndThenItsSuccessor() {
        TestCluster cluster = TestCluster.of(3, 4, options -> options.nodeTimeout(5000));
        long epoch = cluster.host(1).core.state().currentEpoch();
        cluster.host(0).stop();
        cluster.await(
                "a replica takes over",
                () -> cluster.host(3).isPrimary() || cluster.host(6).isPrimary());
        Host successor = cluster.host(3).isPrimary() ? cluster.host(3) : cluster.host(6);
        Host last = successor == cluster.host(3) ? cluster.host(6) : cluster.host(3);
        successor.stop();
        cluster.await("the other takes over", last::isPrimary);
        cluster.await("all serve", cluster::allServe);
        assertThat(last.core.state().currentEpoch()).as("one election each").isEqualTo(epoch + 2);
    }

    @Test
    void shouldReplaceThreePrimariesThatStopTogether() {
        TestCluster cluster = TestCluster.of(7, 3, TestCluster::fast);
        long epoch = cluster.host(3).core.state().currentEpoch();
        for (int i = 0; i < 3; i++) {
            cluster.host(i).stop();
        }
        cluster.await(
                "all replicas take over",
                () -> IntStream.range(7, 10).allMatch(i -> cluster.host(i).isPrimary()));
        cluster.await("all serve", cluster::allServe);
        assertThat(cluster.host(3).core.state().currentEpoch())
                .as("one election each")
                .isEqualTo(epoch + 3);
    }

    @Test
    @Tag("long")
    void shouldReplaceAlmostHalfOfThePrimaries() {
        TestCluster cluster = TestCluster.of(32, 15, options -> options.nodeTimeout(15_000));
        for (int i = 0; i < 15; i++) {
            cluster.host(i).stop();
        }
        cluster.await("none serves", cluster::noneServes);
        cluster.await("all serve", 100_000, cluster::allServe);
    }

    @Test
    void shouldCorrectACandidateWithAnOldViewOfTheSlots() {
        TestCluster cluster = TestCluster.of(3, 1, TestCluster::fast);
        Host replica = cluster.host(3);
        cluster.lose((from, to, type) -> to == replica);
        cluster.host(1).command(commands -> commands.bumpEpoch(cluster.now));
        cluster.run(100);
        assertThat(cluster.host(0).command(commands -> commands.bumpEpoch(cluster.now)))
                .startsWith("BUMPED");
        cluster.run(1000);
        cluster.host(0).stop();
        cluster.await("the primary has failed", () -> cluster.host(1).sees(cluster.host(0), NodeFlags.FAIL));
        cluster.loseNothing();
        int[] corrections = cluster.count(BusMessageType.UPDATE);
        cluster.await("the replica takes over", replica::isPrimary);
        assertThat(corrections[0]).isPositive();
    }

    @Test
    void shouldElectTheOnlyReplicaWithoutDelayInValkey91() {
        TestCluster cluster = TestCluster.of(3, 1, options -> options.nodeTimeout(5000));
        cluster.host(0).stop();
        cluster.await(
                "the replica knows",
                () -> cluster.host(3).sees(cluster.host(0), NodeFlags.FAIL)
                        || cluster.host(3).isPrimary());
        assertThat(cluster.await("it takes over", cluster.host(3)::isPrimary)).isLessThanOrEqualTo(20);
    }

    @Test
    void shouldElectTheReplicaWithMoreData() {
        TestCluster cluster = TestCluster.of(5, 10, options -> options.nodeTimeout(5000));
        Host behind = cluster.host(10);
        behind.isCutFromPrimary = true;
        cluster.host(0).offset += 1000;
        cluster.run(1000);
        cluster.host(0).stop();
        cluster.await("the other replica takes over", cluster.host(5)::isPrimary);
        cluster.await("this one follows it", 100_000, () -> behind.replicates(cluster.host(5)));
    }

    @Test
    void shouldFindAReplicaEachTimeThePrimaryStops() {
        TestCluster cluster = TestCluster.of(3, 15, options -> options.nodeTimeout(5000));
        for (int i = 0; i < 5; i++) {
            var owner = cluster.host(1).core.state().owner(0);
            Host primary = cluster.hosts.stream()
                    .filter(host -> host.id().equals(owner))
                    .findFirst()
                    .orElseThrow();
            primary.stop();
            cluster.await(
                    "another owns the slot",
                    100_000,
                    () -> !owner.equals(cluster.host(1).core.state().owner(0)));
            cluster.await("all serve", cluster::allServe);
        }
    }

    @Test
    void shouldNotElectAReplicaWithOldData() {
        TestCluster cluster =
                TestCluster.of(5, 5, options -> TestCluster.fast(options).validityFactor(2));
        Host replica = cluster.host(5);
        replica.isCutFromPrimary = true;
        cluster.run(20_000);
        cluster.host(0).stop();
        cluster.await("none serves", cluster::noneServes);
        cluster.run(10_000);
        assertThat(replica.isPrimary()).isFalse();
        assertThat(cluster.noneServes()).isTrue();
    }

    @Test
    void shouldRespectAReplicaThatDoesNotFailOver() {
        TestCluster cluster = new TestCluster(ServerVersion.valkey(9, 1, 0), 6, TestCluster::fast);
        cluster.host(3).reconfigure(options -> options.noFailover(true));
        cluster.join();
        cluster.addSlots(3);
        for (int i = 3; i < 6; i++) {
            Host primary = cluster.host(i - 3);
            cluster.host(i).command(commands -> commands.replicate(primary.id(), cluster.now));
        }
        cluster.await("all serve", () -> cluster.allServe() && cluster.agrees());
        cluster.await(
                "all know",
                () -> cluster.hosts.stream().allMatch(host -> host.sees(cluster.host(3), NodeFlags.NOFAILOVER)));
        cluster.host(0).stop();
        cluster.await("none serves", cluster::noneServes);
        cluster.run(20_000);
        assertThat(cluster.host(3).isPrimary()).isFalse();
    }

    @Test
    void shouldFollowASuccessorOfWhichOnlyOthersKnow() {
        TestCluster cluster = TestCluster.of(5, 5, TestCluster::fast);
        Host old = cluster.host(0);
        Host successor = cluster.host(5);
        old.stop();
        cluster.await("the replica takes over", successor::isPrimary);
        cluster.await("all serve", cluster::allServe);
        successor.stop();
        cluster.await("none serves", cluster::noneServes);
        old.resume();
        cluster.await("the old primary learns of it", () -> old.replicates(successor));
        successor.resume();
        cluster.await("all serve", cluster::allServe);
    }
}

package io.clusterwire.examples.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which events give the loader's warning. The client sends no command during an event, so it may not notice it. */
class PrimariesIT {
    @AutoClose
    private static TestCluster cluster;

    @AutoClose
    private ClusterClient client;

    private TestNode primary;
    private Primaries before;

    @BeforeAll
    static void start() {
        // Only a test starts a failover.
        cluster = TestCluster.builder()
                .servers(Programs.server())
                .primaries(2)
                .nodeTimeout(Duration.ofSeconds(60))
                .start();
    }

    @BeforeEach
    void reset() {
        cluster.reset();
        primary = cluster.primaryOf("a");
    }

    private void connect(String credentials) {
        client = ClusterClient.connect("redis://" + credentials + cluster.primaryOf("b"));
        client.ready().join();
        before = Primaries.of(client);
    }

    private Optional<String> failure() {
        return Primaries.of(client).failureSince(before);
    }

    @Test
    void ignoresAReshardAndClosedConnections() {
        connect("");
        cluster.moveSlots(SlotSet.of(SlotHash.slot("a")), cluster.primaryOf("b"));
        assertThat(failure()).isEmpty();

        primary.closeClients();
        assertThat(failure()).isEmpty();
        assertThat(client.counters().join().closedConnections()).containsKey("lost");
    }

    @Test
    void noticesAFrozenPrimaryBeforeAndAfterItIsReplaced() {
        connect("");
        TestNode replica = primary.replicas().get(0);
        primary.freeze();
        assertThat(failure()).contains("the primary " + primary + " does not answer");

        replica.failOver();
        primary.resume();
        assertThat(failure()).contains("the replica " + replica + " has replaced its primary during the load");
    }

    @Test
    void noticesACutOffPrimaryThatWasReplaced() {
        connect("");
        TestNode replica = primary.replicas().get(0);
        primary.isolate();
        replica.failOver();

        assertThat(failure()).contains("the replica " + replica + " has replaced its primary during the load");
    }

    @Test
    void noticesEachFailoverThatWasUndone() {
        connect("");
        TestNode replica = primary.replicas().get(0);
        for (int round = 0; round < 2; round++) {
            replica.failOver();
            primary.failOver();
            assertThat(failure()).contains("the primary " + primary + " was replaced for a part of the load");

            before = Primaries.of(client);
            assertThat(failure()).isEmpty();
        }
    }

    @Test
    void ignoresAPrimaryThatForgetsAnEarlierPromotion() {
        TestNode promoted = primary.replicas().get(0);
        promoted.failOver();
        primary.kill();
        connect("");
        promoted.text("CONFIG", "SET", "repl-backlog-ttl", "1");
        cluster.await(
                "the end of the backlog",
                () -> promoted.text("INFO", "replication").contains("master_replid2:" + "0".repeat(40)));

        assertThat(failure()).isEmpty();
    }

    @Test
    void needsOnlyTheServerSectionOfInfo() {
        for (TestNode node : cluster.nodes()) {
            node.text("ACL", "SETUSER", "narrow", "on", ">secret", "+@all", "-info", "+info|server");
        }
        connect("narrow:secret@");
        primary.closeClients();
        assertThat(failure()).isEmpty();

        primary.kill();
        assertThat(failure()).contains("the primary " + primary + " does not answer");
    }

    @Test
    void worksWithTheFewestPermissions() {
        for (TestNode node : cluster.nodes()) {
            node.text("ACL", "SETUSER", "loader", "on", ">secret", "+cluster|slots");
        }
        primary.text("SET", "a", "1"); // CLUSTER SLOTS omits a replica until it has data.
        TestNode replica = primary.replicas().get(0);
        cluster.await(
                "the listing of the replica",
                () -> cluster.primaries().stream()
                        .allMatch(node -> node.call("CLUSTER", "SLOTS")
                                .toString()
                                .contains(replica.id().toString())));
        connect("loader:secret@");
        assertThat(failure()).isEmpty();

        primary.closeClients();
        assertThat(failure()).contains("a connection was lost, and a primary may have restarted");

        replica.failOver();
        assertThat(failure().orElseThrow()).contains("has replaced its primary");
    }
}

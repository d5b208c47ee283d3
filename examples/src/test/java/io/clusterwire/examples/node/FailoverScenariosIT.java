package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Connection;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.RespScalar;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scenarios of the servers' own tests with five primaries and five replicas. */
@Tag("long")
@ExtendWith(MixedNodes.class)
class FailoverScenariosIT {
    private static Scene scene;

    @BeforeAll
    static void start() throws IOException {
        scene = Scene.start(5, 1);
    }

    @AfterAll
    static void end() {
        scene.close();
    }

    @AfterEach
    void heal() {
        scene.heal();
    }

    private static ServerNode replica(ServerNode primary) throws IOException {
        return scene.replicas(primary).get(0);
    }

    @Test
    void twoReplicasStop() throws IOException {
        List<ServerNode> primaries = scene.primaries();
        ServerNode one = replica(primaries.get(0));
        ServerNode other = replica(primaries.get(1));
        scene.stop(one, other);
        scene.awaitFlag(one, ClusterNode.FAIL);
        scene.awaitFlag(other, ClusterNode.FAIL);
        assertThat(scene.areAll("ok")).isTrue();
    }

    @Test
    void aPrimaryStops() throws IOException {
        ServerNode primary = scene.primaryWith(1);
        ServerNode replica = replica(primary);
        String key = Scene.key(primary);
        primary.text("SET", key, "value");
        awaitCopy(primary);
        long epoch = Scene.self(primary).configEpoch();
        scene.stop(primary);
        scene.awaitPrimary(replica);
        scene.awaitState("ok");
        assertThat(Scene.self(replica).configEpoch()).isGreaterThan(epoch);
        assertThat(replica.text("GET", key)).isEqualTo("value");
        scene.resume(primary);
        scene.awaitReplica(primary, replica);
    }

    private static void awaitCopy(ServerNode primary) throws IOException {
        try (Connection connection = primary.connect()) {
            Scene.await("a copy", () -> !connection.call("WAIT", "1", "1000").equals(RespScalar.of(0)));
        }
    }

    @Test
    void twoPrimariesStop() throws IOException {
        List<ServerNode> primaries = scene.primaries().subList(0, 2);
        ServerNode one = replica(primaries.get(0));
        ServerNode other = replica(primaries.get(1));
        scene.stop(primaries.toArray(ServerNode[]::new));
        scene.awaitPrimary(one);
        scene.awaitPrimary(other);
        scene.awaitState("ok");
    }

    @Test
    void randomNodesRestart() throws IOException {
        Random random = new Random(5);
        for (int i = 0; i < 5; i++) {
            ServerNode primary = scene.primaryWith(1);
            String key = Scene.key(primary);
            String value = "value" + i;
            primary.text("SET", key, value);
            awaitCopy(primary);
            ServerNode restarted = random.nextBoolean() ? primary : replica(primary);
            ServerNode owner = restarted == primary ? replica(primary) : primary;
            restarted.kill();
            scene.awaitPrimary(owner);
            Scene.await("the value", () -> owner.text("GET", key).equals(value));
            restarted.start();
            scene.heal();
            long current = Long.parseLong(restarted.clusterInfo("cluster_current_epoch"));
            assertThat(current).isGreaterThanOrEqualTo(Scene.self(restarted).configEpoch());
        }
    }

    @Test
    void aPrimaryAndItsSuccessorStop() throws IOException {
        ServerNode primary = scene.primaryWith(1);
        ServerNode successor = replica(primary);
        scene.stop(primary);
        scene.awaitPrimary(successor);
        scene.awaitState("ok");
        scene.stop(successor);
        scene.awaitState("fail");
        scene.resume(primary);
        scene.awaitReplica(primary, successor); // Others send it an UPDATE.
        scene.resume(successor);
        scene.awaitState("ok");
    }

    @Test
    void manualFailoverUnderLoad() throws Exception {
        ServerNode primary = scene.primaryWith(1);
        ServerNode replica = replica(primary);
        String key = Scene.key(primary) + ":counter";
        primary.text("SET", key, "0");
        int[] confirmed = {0};
        Thread writer = new Thread(() -> {
            try (Connection connection = primary.connect()) {
                while (!connection.call("INCR", key).isError()) {
                    confirmed[0]++;
                }
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        writer.start();
        failOver(replica, "");
        writer.join();
        assertThat(confirmed[0]).isPositive();
        Scene.await("all writes", () -> replica.text("GET", key).equals("" + confirmed[0]));
        failOver(primary, "");
        failOver(replica, "");
    }

    /** Requests a failover until it succeeds: some voters refuse it for two node timeouts after the last one. */
    private static void failOver(ServerNode replica, String mode) {
        long[] requested = {0};
        Scene.await("the failover to " + replica, () -> {
            boolean isReplica = !replica.info("role").equals("master");
            if (isReplica && System.nanoTime() - requested[0] > TimeUnit.SECONDS.toNanos(6)) {
                requested[0] = System.nanoTime();
                replica.text(
                        mode.isEmpty()
                                ? new String[] {"CLUSTER", "FAILOVER"}
                                : new String[] {"CLUSTER", "FAILOVER", mode});
            }
            return !isReplica;
        });
    }

    @Test
    void failoverWhileThePrimaryIsBlocked() throws Exception {
        ServerNode primary = scene.primaryWith(1);
        ServerNode replica = replica(primary);
        scene.stop(primary);
        replica.text("CLUSTER", "FAILOVER");
        TimeUnit.SECONDS.sleep(1);
        assertThat(replica.info("role")).isEqualTo("slave");
        replica.text("CLUSTER", "FAILOVER", "FORCE");
        scene.awaitPrimary(replica);
        scene.resume(primary);
        scene.awaitReplica(primary, replica);
    }

    @Test
    void takeoverWithoutAMajority() throws IOException {
        List<ServerNode> primaries = scene.primaries().subList(0, 3);
        List<ServerNode> replicas =
                List.of(replica(primaries.get(0)), replica(primaries.get(1)), replica(primaries.get(2)));
        scene.stop(primaries.toArray(ServerNode[]::new));
        scene.awaitState("fail");
        for (ServerNode replica : replicas) {
            assertThat(replica.info("role")).isEqualTo("slave");
        }
        for (ServerNode replica : replicas) {
            try (Connection connection = replica.connect()) {
                connection.call(
                        "CLUSTER",
                        "FAILOVER",
                        "TAKEOVER"); // An error if it has been elected: the first takeover restores the majority.
            }
            scene.awaitPrimary(replica);
        }
        scene.awaitState("ok");
        scene.resume(primaries.toArray(ServerNode[]::new));
        for (int i = 0; i < 3; i++) {
            scene.awaitReplica(primaries.get(i), replicas.get(i));
        }
    }

    /** Another primary claims a slot with a newer epoch: its former owner deletes the keys. */
    @Test
    void aSlotIsClaimed() throws IOException {
        ServerNode from = scene.primaryWith(1);
        ServerNode replica = replica(from);
        ServerNode to = scene.primaries().stream()
                .filter(node -> node != from)
                .findFirst()
                .orElseThrow();
        String key = Scene.key(from);
        String slot = "" + Scene.self(from).slots().nextSet(0);
        from.text("SET", key, "value");
        to.text("CLUSTER", "BUMPEPOCH");
        to.text("CLUSTER", "SETSLOT", slot, "NODE", to.id().toString());
        awaitNoKey(from, slot);
        if (from.version().isAtLeast(8, 0, 0)) { // The replica of a Redis 7.0 server keeps the keys.
            awaitNoKey(replica, slot);
        }
    }

    private static void awaitNoKey(ServerNode node, String slot) throws IOException {
        try (Connection connection = node.connect()) {
            Scene.await(
                    "no key at " + node,
                    () -> connection.call("CLUSTER", "COUNTKEYSINSLOT", slot).equals(RespScalar.of(0)));
        }
    }
}

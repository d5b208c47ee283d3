package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Await;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Breaks clusters and repairs them as the handbook says. Scripts are killed after each change and run again; then every key must be there. */
@Tag("long")
@Tag("release-only")
class RepairIT {
    private static final String OUTAGE = "--allow=outage";
    private static final String DATA_LOSS = "--allow=data-loss";

    @TempDir
    private Path folder;

    private static void loseNodesConf(Operator operator, TestNode node) throws IOException {
        NodeId former = node.id();
        Path nodesConf = LiveServers.folder(node).resolve("nodes.conf");
        node.kill();
        Files.delete(nodesConf);
        node.start();
        operator.awaitFlag(former, "noaddr");
    }

    @Test
    void aPrimaryAndThenAReplicaLoseTheirNodesConfBehindTlsAndAPassword() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(3), true)) {
            operator.node(1).text("SAVE");
            loseNodesConf(operator, operator.node(1));
            assertThat(operator.awaitReport("stray-node", operator.node(1)))
                    .startsWith("down: 5461 of")
                    .doesNotContain("Give slots");
            operator.repair(DATA_LOSS);
            operator.assertWhole();

            operator.node(5).text("SAVE");
            operator.write(IntStream.range(0, 30).mapToObj(i -> "after the snapshot " + i));
            loseNodesConf(operator, operator.node(5));
            operator.awaitReport("^degraded.*stray-node", operator.node(5));
            operator.repair(DATA_LOSS);
            operator.assertWhole();
        }
    }

    @Test
    void aPrimaryWithoutReplicaLosesItsNodesConf() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(3, 0), false)) {
            operator.node(1).text("SAVE");
            loseNodesConf(operator, operator.node(1));
            operator.awaitReport("stray-node", operator.node(1));
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");

            // It returns at another address, as a pod does.
            TestNode moved = operator.addSpare();
            Path from = LiveServers.folder(operator.node(2));
            Path to = LiveServers.folder(moved);
            moved.kill();
            Files.delete(to.resolve("nodes.conf"));
            operator.node(2).text("SAVE");
            operator.node(2).kill();
            Files.copy(from.resolve("dump.rdb"), to.resolve("dump.rdb"));
            moved.start();
            operator.awaitFlag(operator.node(2).id(), "fail");
            operator.awaitReport("stray-node", moved);
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");
        }
    }

    @Test
    void aLostQuorumIsRestoredAndBothPrimariesAreReplacedInOneRun() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(3), false)) {
            operator.node(1).kill();
            operator.node(2).kill();
            operator.awaitFlag(operator.node(1).id(), "fail");
            operator.awaitFlag(operator.node(2).id(), "fail");
            operator.awaitReport("quorum-lost.*TAKEOVER");
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica", "failed-member");

            assertThat(operator.refusal(operator.nodes("check --repair"), DATA_LOSS))
                    .contains("--gone");
            operator.repair(OUTAGE, "--gone");
            operator.assertWhole("no-replica");
        }
    }

    @Test
    void slotsOfAForgottenPrimaryAreTakenOverByItsReplica() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(3), false)) {
            NodeId gone = operator.node(1).id();
            operator.node(1).kill();
            operator.awaitFlag(gone, "fail");
            for (int i : new int[] {0, 2, 3, 5}) { // all but its replica
                operator.node(i).text("CLUSTER", "FORGET", gone.toString());
            }
            assertThat(operator.awaitReport("uncovered-slots")).doesNotContain("Give slots");
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica", "failed-member", "member-missing");
        }
    }

    @Test
    void slotsWithoutAnOwnerGoToTheKeysAndANewNodeBecomesAReplica() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(3, 0), false)) {
            operator.node(1).text("CLUSTER", "DELSLOTSRANGE", "6000", "8000");
            operator.awaitReport("uncovered-slots");
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");

            setSlot(operator.node(0), 3, "NODE", operator.node(1));
            operator.awaitReport("slot-owner-differs");
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");

            TestNode spare = operator.addSpare();
            operator.awaitReport("member-missing", spare);
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");
            operator.repair(OUTAGE);
            assertThat(spare.info("master_link_status")).isEqualTo("up");
            operator.assertWhole("no-replica");
        }
    }

    private static void setSlot(TestNode at, int slot, String state, TestNode other) {
        at.text("CLUSTER", "SETSLOT", "" + slot, state, other.id().toString());
    }

    @Test
    void interruptedMovesAreFinishedWhereverTheKeysAre() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(2), false)) {
            TestNode source = operator.node(0);
            TestNode target = operator.node(1);
            for (int slot = 0; slot < 3; slot++) { // none, half and all of the keys have moved
                String tag = "{" + HashTag.forSlot(slot) + "}";
                operator.write(IntStream.range(0, 24).mapToObj(i -> tag + i));
                setSlot(target, slot, "IMPORTING", source);
                setSlot(source, slot, "MIGRATING", target);
                for (int i = 0; i < 12 * slot; i++) {
                    source.text("MIGRATE", target.host(), "" + target.port(), tag + i, "0", "5000");
                }
            }
            setSlot(source, 3, "MIGRATING", target);
            setSlot(target, 4, "IMPORTING", source);
            operator.awaitReport("open-slot");
            operator.repair(OUTAGE);
            operator.assertWhole();
            assertThat(target.slots().toString(",")).isEqualTo("0-4,8192-16383");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
    void spreadShardsAndVotesSurviveTheLossOfAHost() throws Exception {
        ClusterBuilder servers = Operator.servers(3, 1)
                .setting("bind", "127.0.0.1 127.0.0.2 127.0.0.3")
                .nodeTimeout(Duration.ofSeconds(5));
        try (Operator operator = new Operator(folder, servers, false)) {
            int[] hosts = {1, 2, 2, 1, 3, 3};
            for (int i = 0; i < hosts.length; i++) {
                operator.node(i).text("CONFIG", "SET", "cluster-announce-ip", "127.0.0." + hosts[i]);
            }
            Await.until(
                    "the new addresses",
                    Operator.LIMIT,
                    () -> operator.node(0).view().nodes().stream()
                                    .filter(node -> "127.0.0.1".equals(node.host()))
                                    .count()
                            == 2);
            assertThat(operator.awaitReport("a replica of.*the primary instead of"))
                    .contains("shard-on-one-host", "quorum-on-one-host", "no second copy");
            operator.repair(OUTAGE);
            operator.assertWhole();

            operator.node(1).kill();
            operator.node(2).kill();
            operator.awaitFlag(operator.node(1).id(), "fail");
            operator.awaitFlag(operator.node(2).id(), "fail");
            operator.assertWhole("no-replica", "failed-member", "quorum-on-one-host");
        }
    }

    @Test
    void aReplicaWithoutLinkAndAFrozenNodeAreReported() throws Exception {
        try (Operator operator =
                new Operator(folder, Operator.servers(1, 1).nodeTimeout(Duration.ofMinutes(1)), false)) {
            operator.node(1).text("CONFIG", "SET", "masterauth", "wrong");
            operator.node(0).text("CLIENT", "KILL", "TYPE", "replica");
            assertThat(operator.awaitReport("replica-not-synced")).startsWith("degraded");

            operator.node(1).freeze();
            assertThat(operator.check())
                    .startsWith("degraded")
                    .contains(operator.node(1).port() + ": no reply within 5 s");
        }
    }
}

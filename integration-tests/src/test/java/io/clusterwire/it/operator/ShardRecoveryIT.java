package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.operator.Handbook.Result;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which copy of a shard survives a repair, shards without any copy, and primaries that run without serving. The trouble is in shard 0. */
@Tag("long")
@Tag("release-only")
class ShardRecoveryIT {
    private static final String DATA_LOSS = "--allow=data-loss";

    @TempDir
    private Path folder;

    private Incidents incidents;
    private Handbook handbook;
    private TestNode primary;
    private TestNode replica;

    private void start(boolean replicated) throws IOException {
        Programs.cli();
        incidents = new Incidents(replicated, true);
        handbook = new Handbook(incidents, folder);
        primary = incidents.primary(0);
        replica = incidents.replica(0);
    }

    @AfterEach
    void stop() throws IOException {
        if (incidents != null) {
            incidents.close();
        }
    }

    private void assertRepaired(List<String> keys, String... arguments) throws Exception {
        Result result = handbook.repair(arguments);
        assertThat(result.status()).as(result.all()).isZero();
        // What remains is the wrong masterauth with which a test has outdated a replica. No script can correct that.
        incidents.repairReplication();
        incidents.assertWhole(keys);
    }

    /** Returns 4 keys that the replica has too, and then 200 that only the primary has, which has lost its nodes.conf. */
    private List<String> outdateTheReplica() throws IOException {
        start(true);
        replica.text("CONFIG", "SET", "cluster-allow-replica-migration", "no");
        List<String> keys = new ArrayList<>(incidents.write(0, 0, 4, 0));
        incidents.breakReplication(0);
        keys.addAll(incidents.write(incidents.databases - 1, 1, 200, 0));
        incidents.census.write(primary, keys.get(0), 3);
        incidents.save(primary);
        incidents.loseNodesConf(primary);
        incidents.settle();
        return keys;
    }

    @Test
    void anIntactPrimaryGetsItsSlotsBackFromAStaleReplica() throws Exception {
        List<String> keys = outdateTheReplica();
        assertThat(handbook.check().out()).doesNotContain("Promote");

        assertThat(handbook.repair().out())
                .contains("discards: the 4 keys of " + replica + " are replaced by the 204 keys of " + primary);
        assertRepaired(keys, DATA_LOSS);
        assertThat(replica.view().myself().orElseThrow().primaryId()).isEqualTo(primary.id());
    }

    @Test
    void aPrimaryFromAnAppendOnlyFileKeepsItsNewerValuesIfTheOperatorSaysSo() throws Exception {
        Programs.cli();
        incidents = new Incidents(true, false, Access.HANDBOOK, "appendonly", "yes", "appendfsync", "always");
        handbook = new Handbook(incidents, folder);
        primary = incidents.primary(0);
        replica = incidents.replica(0);
        List<String> keys = incidents.write(0, 0, 4, 0);
        incidents.breakReplication(0);
        keys.forEach(key -> incidents.census.write(primary, key, 3));
        incidents.loseNodesConf(primary);
        incidents.settle();
        handbook.check();

        Result stopped = handbook.repair(DATA_LOSS);

        assertThat(stopped.status()).as(stopped.all()).isEqualTo(1);
        assertThat(stopped.err())
                .contains("possibly newer copy, with 4 keys", "cannot tell which copy is newer", "--keep " + primary);
        assertThat(replica.isPrimary()).isFalse();
        assertRepaired(keys, DATA_LOSS, "--keep", primary.toString());
        assertThat(keys).allMatch(key -> primary.text("GET", key).endsWith("..."));
    }

    /**
     * A node that no other has contacted does not know its own address, so the dump has only the name by which it was
     * reached.
     */
    @Test
    void aNodeThatIsKnownOnlyByItsHostNameIsMet() throws Exception {
        Programs.cli();
        incidents = new Incidents(false, false);
        handbook = new Handbook(incidents, folder);
        primary = incidents.primary(0);
        TestNode member = incidents.primary(1);
        List<String> keys = incidents.write(0, 0, 4, 0);
        incidents.save(primary);
        NodeId formerId = primary.id();
        incidents.kill(primary);
        incidents.settle();
        member.text("CLUSTER", "FORGET", formerId.toString());
        incidents.primary(2).text("CLUSTER", "FORGET", formerId.toString());
        Files.delete(incidents.folder(primary).resolve("nodes.conf"));
        incidents.start(primary);
        handbook.collect(member.toString(), "localhost:" + primary.port());
        if (handbook.run("command -v getent").status() != 0) { // macOS has none.
            incidents.permit("+client|info");
        }

        assertThat(handbook.repair().out()).contains("meet localhost:", "CLUSTER MEET 127.0.0.1 " + primary.port());
        assertRepaired(keys, DATA_LOSS);

        incidents.cluster.await(
                "the meeting", () -> member.view().owner(0).map(ClusterNode::id).equals(Optional.of(primary.id())));
        assertThat(Census.heldBy(primary)).containsAll(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--merge", "--keep"})
    @Tag("valkey-only")
    void theKeysOfAFormerPrimaryAreCopiedToAStaleReplicaThatHasTakenOver(String choice) throws Exception {
        List<String> keys = outdateTheReplica();
        incidents.takeOver(0);
        keys.addAll(incidents.write(0, 2, 1, 0));
        handbook.check();

        Result stopped = handbook.repair(DATA_LOSS);

        assertThat(stopped.status()).isEqualTo(1);
        assertThat(stopped.err())
                .contains("larger and newer copy, with 204 keys", "has 5 keys", choice + " " + primary);
        assertRepaired(keys, DATA_LOSS, choice, primary.toString());
        assertThat(replica.text("GET", keys.get(0)).endsWith("...")).isEqualTo(choice.equals("--keep"));
        assertThat(primary.call("CONFIG", "GET", "cluster-allow-reads-when-down")
                        .toString())
                .doesNotContain("yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keep", "--discard"})
    @Tag("redis-only")
    void theOperatorChoosesBetweenALargerAndANewerCopy(String choice) throws Exception {
        start(true);
        List<String> keys = incidents.write(0, 0, 20, 0);
        incidents.save(primary);
        keys.subList(5, 20).forEach(key -> primary.text("DEL", key));
        incidents.breakReplication(0);
        incidents.loseNodesConf(primary);
        incidents.settle();
        handbook.check();

        assertThat(handbook.repair(DATA_LOSS).err()).contains("larger copy, with 20 keys", "has 5 keys, but the later");
        assertRepaired(keys.subList(0, 5), DATA_LOSS, choice, primary.toString());
        assertThat(incidents.unreadable(keys)).hasSize(choice.equals("--keep") ? 0 : 15);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("redis-only")
    void aMoveIsFinishedAfterAFailoverOfItsSource(boolean crashed) throws Exception {
        start(true);
        List<String> keys = incidents.write(0, 0, 20, 0);
        incidents.interruptMove(0, 1, 0, keys.subList(0, 8), false);
        incidents.awaitReplicas();
        if (crashed) {
            incidents.kill(primary);
            incidents.settle();
            incidents.takeOver(0);
        } else {
            incidents.failOver(0);
        }

        handbook.restoreHealth();

        incidents.assertWhole(keys);
    }

    @Test
    @Tag("redis-only")
    void theKeysAtTheSuccessorOfACrashedTargetReturnWithoutForgettingThatTarget() throws Exception {
        start(true);
        List<String> keys = incidents.write(0, 0, 20, 0);
        incidents.interruptMove(0, 1, 0, keys.subList(0, 8), false);
        incidents.awaitReplicas();
        incidents.kill(incidents.primary(1));
        incidents.settle();
        incidents.takeOver(1);
        incidents.cluster.await("service", () -> incidents.running().stream().allMatch(TestNode::isServing));
        handbook.check();

        assertRepaired(keys, DATA_LOSS);
    }

    @Test
    void aLostShardGoesToItsReplacementAndAHalfMovedSlotToItsKeys() throws Exception {
        start(false);
        List<String> keys = new ArrayList<>(incidents.write(0, 0, 5, 0));
        incidents.interruptMove(0, 1, 0, keys, false);
        keys.addAll(incidents.fill(1, 2));
        incidents.kill(primary);
        incidents.cluster.await(
                "the failure", () -> incidents.running().stream().noneMatch(TestNode::isServing));
        TestNode replacement = incidents.addNode(incidents.primary(1));

        assertThat(handbook.check().out())
                .contains("all keys are refused", "cluster-require-full-coverage")
                .doesNotContain("promote", "a replica of", "uncovered-slots", "slot-owner-differs");
        assertThat(handbook.repair(DATA_LOSS).out()).contains("add --gone").doesNotContain("  done");
        assertThat(handbook.repair("--gone").out()).contains("discards: all keys");
        assertRepaired(keys, DATA_LOSS, "--gone");
        assertThat(replacement.slots().toString()).isEqualTo("1-5460");
        assertThat(replacement.view().nodes()).hasSize(3);
    }

    @Test
    @Tag("valkey-only")
    void aLostShardIsDividedAndThenALostMajorityIsReplaced() throws Exception {
        start(false);
        List<String> keys = incidents.fill(2, 2);
        incidents.kill(primary);
        incidents.cluster.await(
                "the failure", () -> incidents.running().stream().noneMatch(TestNode::isServing));

        handbook.check();
        assertRepaired(keys, DATA_LOSS, "--gone");

        incidents.cluster.await("service", () -> incidents.running().stream().allMatch(TestNode::isServing));
        incidents.kill(incidents.primary(1));
        incidents.settle();
        assertThat(handbook.check().out()).contains("quorum-lost");
        assertRepaired(keys, DATA_LOSS, "--gone");
        assertThat(incidents.primary(2).slots().size()).isEqualTo(16384);
    }

    @Test
    void aPrimaryThatRefusesClientsIsNotServing() throws Exception {
        start(false);
        try (PlainClient open = new PlainClient(primary.address())) {
            open.call("CONFIG SET maxclients 1");
            assertNotServing("max number of clients");
            open.call("CONFIG SET maxclients 100");

            open.call("CONFIG SET busy-reply-threshold 10");
            open.write(PlainClient.request("EVAL repeat;until(false) 0").replace("repeat;", "repeat "));
            incidents.cluster.await("BUSY", () -> primary.call("PING").isError());
            assertNotServing("SCRIPT KILL");
            primary.text("SCRIPT", "KILL");
        }
    }

    private void assertNotServing(String reason) throws Exception {
        Result report = handbook.check();

        assertThat(report.status()).isEqualTo(1);
        assertThat(report.out()).startsWith("down: 5461 of").contains("error not-serving", reason);
    }
}

package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes say about themselves decides who replicates with a store. The target stands in for a server. */
class CopyChecksTest extends ShardFixture {
    @TempDir
    Path folder;

    CopyChecksTest() {
        to.declaresPsync = true;
        to.hasCopy = false;
    }

    @Override
    Path folder() {
        return folder;
    }

    private boolean isOnRecord(String id) throws Exception {
        Path file = folder.resolve("empty-replicas");
        return Files.exists(file) && Files.readString(file).contains(id);
    }

    @Test
    void aServerIsFoundWithoutItsHandshake() throws Exception {
        source.password("secret");
        target.password("secret");
        assertThat(target.<String>call(core -> core.commands().replicate(source.id(), System.currentTimeMillis())))
                .isNull();
        awaitLog("node " + TARGET + " at " + address(target) + " is now a replica of this node");
        assertThat(isOnRecord(REPLICA)).isFalse();
    }

    @Test
    void aWrongRecordOfAReplicaGoesAway() throws Exception {
        source.kill();
        Files.writeString(folder.resolve("empty-replicas"), REPLICA + "\n");
        source = closing(builder(from).folder(folder).start());
        PlainClient.await(() -> !isOnRecord(REPLICA));
        PlainClient.await(
                () -> ask(source, "ROLE").contains("" + replica.address().getPort()));
    }

    @Test
    void theRecordOfAServerGoesAwayWhenTheStoreHasLearnedPsync() throws Exception {
        source.kill();
        Files.writeString(folder.resolve("empty-replicas"), TARGET + "\n");
        from.declaresPsync = true;
        source = closing(builder(from).folder(folder).start());
        PlainClient.await(() -> !isOnRecord(TARGET));
    }

    @Test
    void theHandshakeOfAStrangerCountsAgainstNoMember() throws Exception {
        operator.call("CLUSTER FORGET " + TARGET);
        try (PlainClient server = connect(source)) {
            server.call("REPLCONF listening-port 1");
        }
        PlainClient.await(() -> operator.call("INFO clients").contains("connected_clients:1"));
        assertThat(folder.resolve("empty-replicas")).doesNotExist();
    }

    @Test
    @Tag("long")
    void aReplicaKeepsItsKeysIfAServerIsElectedForItsDeadPrimary() throws Exception {
        copy.put("b", "1");
        ask(target, "CLUSTER REPLICATE " + SOURCE);
        PlainClient.await(() -> replica.view().replicasOf(source.id()).size() == 2);
        Thread.sleep(1000); // The replica asks its primary within a quarter of a second.
        source.kill();
        PlainClient.await(() -> to.infoCalls.get() > 4);
        ask(target, "CLUSTER FAILOVER TAKEOVER");
        PlainClient.await(() -> copy.primary == null);
        assertThat(replica.<String>call(core -> core.state().keptSlots().toString()))
                .isEqualTo("3300");
        assertThat(copy.values).containsKey("b");
    }

    @Test
    @Tag("long")
    void aStoreLeavesAServerThatItDoesNotCopy() throws Exception {
        copy.hasCopy = false;
        copy.put("a", "of the former shard");
        assertThat(ask(replica, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
        awaitLog("becomes a primary without slots: it does not replicate " + TARGET);
        PlainClient.await(() -> target.view().replicasOf(NodeId.parse(TARGET)).isEmpty());
        assertThat(ask(replica, "CLUSTER REPLICATE " + TARGET)).contains("does not replicate with that node");
        assertThat(ask(replica, "CLUSTER REPLICATE " + SOURCE)).isEqualTo("+OK");
    }

    /** A store can be a client of PSYNC without serving it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aStoreStaysWithAServerThatItCopiesOrHasBegunToCopy(boolean isComplete) throws Exception {
        copy.hasCopy = isComplete;
        to.replicationInfo = isComplete
                ? Map.of()
                : Map.of("connected_slaves", 1, "slave0", "ip=127.0.0.1,port=0,state=wait_bgsave,offset=0,lag=0");
        ask(replica, "CLUSTER REPLICATE " + TARGET);
        Thread.sleep(5000); // Longer than the trial.
        assertThat(replica.view().myself().map(ClusterNode::primaryId)).contains(NodeId.parse(TARGET));
    }

    @Test
    void infoReportsTheLinkAndTheReplicas() throws Exception {
        assertThat(operator.call("INFO replication"))
                .contains("connected_slaves:1", "master_repl_offset:1")
                .contains("slave0:ip=127.0.0.1,port=" + replica.address().getPort() + ",state=online,offset=1,lag=")
                .doesNotContain("master_link_status");
        assertThat(ask(replica, "INFO replication"))
                .contains(
                        "master_host:127.0.0.1",
                        "master_port:" + source.address().getPort())
                .contains("master_link_status:up", "slave_repl_offset:1", "connected_slaves:0")
                .doesNotContain("down_since");
        copy.hasCopy = false;
        assertThat(ask(replica, "INFO replication"))
                .contains("master_link_status:down", "master_link_down_since_seconds:-1");
        copy.replicationInfo = Map.of("master_link_status", "up");
        assertThat(ask(replica, "INFO replication"))
                .contains("master_link_status:up")
                .doesNotContain("down");
    }
}

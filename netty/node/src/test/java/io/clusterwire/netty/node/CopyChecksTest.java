package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.PlainClient;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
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
    void aNodeThatRefusesTheCheckIsReportedAndFoundOnceTheAdviceIsFollowed() throws Exception {
        target.password("secret");
        assertThat(target.<String>call(core -> core.commands().replicate(source.id(), System.currentTimeMillis())))
                .isNull();
        awaitLog("cannot check whether node " + TARGET);
        assertThat(log).anyMatch(line -> line.contains("masterauth") && line.contains("replies NOAUTH"));
        assertThat(operator.call("CONFIG SET masterauth secret")).isEqualTo("+OK");
        PlainClient.await(() -> isOnRecord(TARGET));
    }

    @Test
    void aNodeThatClosesTheConnectionIsReported() throws Exception {
        NettyNode full = joining(builder(new ScriptedStore()).maxClients(1), source);
        assertThat(connect(full).call("CLUSTER REPLICATE " + SOURCE)).isEqualTo("+OK");
        awaitLog("cannot check whether node " + full.id());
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
        source.kill();
        PlainClient.await(() -> to.infoCalls.get() > 4);
        ask(target, "CLUSTER FAILOVER TAKEOVER");
        PlainClient.await(() -> copy.primary == null);
        assertThat(replica.<String>call(core -> core.state().keptSlots().toString()))
                .isEqualTo("3300");
        assertThat(copy.values).containsKey("b");
    }

    /** The target takes all slots, so the two stores follow it. */
    private void drainToTheServer() throws Exception {
        target.call(core -> {
            long now = System.currentTimeMillis();
            core.commands().bumpEpoch(now);
            core.slotCommands().delete(SlotSet.ALL, now);
            return core.slotCommands().add(SlotSet.ALL, now);
        });
        PlainClient.await(() -> follows(from) && follows(copy));
    }

    private static boolean follows(ScriptedStore store) {
        ClusterNode primary = store.primary;
        return primary != null && primary.id().toString().equals(TARGET);
    }

    @Test
    @Tag("long")
    void drainedStoresLeaveAServerThatTheyDoNotCopyAndCanBeAttachedAgain() throws Exception {
        from.hasCopy = false;
        copy.hasCopy = false;
        drainToTheServer();
        awaitLog("becomes a primary without slots: it does not replicate " + TARGET);
        PlainClient.await(() -> from.primary == null && copy.primary == null);
        assertThat(isOnRecord(TARGET)).isFalse();
        assertThat(ask(source, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
    }

    /** A store can be a client of PSYNC without serving it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aDrainedStoreStaysWithAServerThatItCopiesOrHasBegunToCopy(boolean isComplete) throws Exception {
        from.hasCopy = isComplete;
        to.replicationInfo = isComplete
                ? Map.of()
                : Map.of("connected_slaves", 1, "slave0", "ip=127.0.0.1,port=0,state=wait_bgsave,offset=0,lag=0");
        drainToTheServer();
        Thread.sleep(5000); // Longer than the trial.
        assertThat(follows(from)).isTrue();
    }

    @Test
    @Tag("long")
    void anAttachedStoreMayCopySlowlyUntilAnotherReplicaCouldMigrateAway() throws Exception {
        copy.hasCopy = false;
        assertThat(ask(replica, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
        Thread.sleep(5000); // Longer than the trial.
        assertThat(follows(copy)).isTrue();

        NettyNode other = joining(builder(new ScriptedStore()), target); // The source is an orphan already.
        assertThat(ask(other, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
        PlainClient.await(() -> copy.primary == null);
    }

    @Test
    @Tag("long")
    void thePasswordIsNotSentToTheAddressOfADeadNode() throws Exception {
        InetSocketAddress address = target.address();
        source.kill();
        target.kill();
        Files.writeString(folder.resolve("empty-replicas"), TARGET + "\n");
        try (ServerSocket stranger = new ServerSocket(address.getPort(), 1, address.getAddress())) {
            source = closing(builder(from).folder(folder).password("secret").start());
            stranger.setSoTimeout(2000);
            assertThatThrownBy(stranger::accept).isInstanceOf(SocketTimeoutException.class);
        }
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

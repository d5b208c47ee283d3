package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.PlainClient;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        assertThat(target.<String>call(core -> core.commands().replicate(source.id(), System.currentTimeMillis())))
                .isNull();
        awaitLog("node " + TARGET + " at " + address(target) + " is now a replica of this node");
        assertThat(isOnRecord(REPLICA)).isFalse();
    }

    /** The address in the handshake is translated. The server is known by its id, or by an offset that no copy has. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatAnswersNoQuestionIsFoundByItsHandshakeAndTheReplicaHearsOfIt(boolean sendsId) throws Exception {
        NettyNode sibling = joining(builder(new ScriptedStore()).folder(folder.resolve("sibling")), source);
        to.hasCopy = !sendsId;
        to.offset = 1000;
        target.password("secret");
        target.call(core -> core.commands().replicate(source.id(), System.currentTimeMillis()));
        PlainClient.await(() -> source.view().replicasOf(source.id()).size() == 2);
        try (PlainClient server = connect(source)) {
            server.call("REPLCONF listening-port 1");
            server.call(sendsId ? "REPLCONF set-cluster-node-id " + TARGET : "REPLCONF capa eof");
        }
        PlainClient.await(() -> isOnRecord(TARGET));

        assertThat(ask(sibling, "CLUSTER REPLICATE " + SOURCE)).isEqualTo("+OK");

        Path file = folder.resolve("sibling/empty-replicas");
        PlainClient.await(
                () -> Files.exists(file) && Files.readString(file).strip().equals(TARGET));
    }

    @Test
    void aReplicaTrustsTheListOfAPrimaryThatReportsNoRecord() throws Exception {
        AtomicInteger port = new AtomicInteger();
        NettyNode primary = serving(builder(new ScriptedStore() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse("info -1 loading");
            }

            @Override
            public void execute(Request request) {
                request.reply().bulkString("slave0:ip=127.0.0.1,port=" + port + ",state=online");
            }
        }));
        ScriptedStore empty = new ScriptedStore();
        empty.declaresPsync = true;
        empty.hasCopy = false;
        NettyNode server = joining(builder(empty).password("secret"), primary);
        NettyNode sibling = joining(builder(new ScriptedStore()).folder(folder.resolve("sibling")), primary);
        port.set(sibling.address().getPort());

        for (NettyNode node : List.of(server, sibling)) {
            node.call(core -> core.commands().replicate(primary.id(), System.currentTimeMillis()));
        }

        Path file = folder.resolve("sibling/empty-replicas");
        PlainClient.await(() -> Files.exists(file)
                && Files.readString(file).contains(server.id().toString()));
    }

    @Test
    void aNodeThatJoinsTheShardGetsNoPassword() throws Exception {
        AtomicInteger logins = new AtomicInteger();
        ScriptedStore newcomer = new ScriptedStore() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse("auth -2 no_auth");
            }

            @Override
            public void execute(Request request) {
                request.reply().integer(logins.incrementAndGet());
            }
        };
        source.password("secret");
        replica.password("secret");

        assertThat(ask(joining(builder(newcomer), source), "CLUSTER REPLICATE " + SOURCE))
                .isEqualTo("+OK");

        PlainClient.await(() -> newcomer.infoCalls.get() >= 2);
        assertThat(logins).hasValue(0);
    }

    @Test
    void anOldRecordOfANodeOutsideTheShardGoesAway() throws Exception {
        source.kill();
        Files.writeString(folder.resolve("empty-replicas"), TARGET + "\n");
        source = closing(builder(from).folder(folder).start());
        PlainClient.await(() -> !isOnRecord(TARGET));
        assertThat(to.infoCalls).hasValue(0);
    }

    @Test
    void aNodeThatClosesTheConnectionIsReported() throws Exception {
        NettyNode full = joining(builder(new ScriptedStore()).maxClients(1), source);
        long start = System.nanoTime();
        assertThat(connect(full).call("CLUSTER REPLICATE " + SOURCE)).isEqualTo("+OK");
        awaitLog("cannot check whether node " + full.id());
        assertThat(System.nanoTime() - start)
                .as("a backoff of one and two seconds")
                .isGreaterThan(2_990_000_000L);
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
        PlainClient.await(() -> to.infoCalls.get() > 2);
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
        PlainClient.await(() -> follows(from) && (follows(copy) || !replica.isRunning()));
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
        to.replicationInfo = Map.of("connected_slaves", 1, "slave0", "ip=announced,port=1,state=online,offset=1,lag=0");
        drainToTheServer();
        awaitLog("becomes a primary without slots: it does not replicate " + TARGET);
        PlainClient.await(() -> from.primary == null && copy.primary == null);
        PlainClient.await(() -> !isOnRecord(TARGET));
        assertThat(ask(source, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOrACommandEndsTheTrialOfADrainedStore(boolean isCommand) throws Exception {
        from.hasCopy = false;
        to.isLoading = true; // No trial fails while the server loads.
        drainToTheServer();
        PlainClient.await(() -> isOnRecord(TARGET));

        if (isCommand) {
            assertThat(operator.call("CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
        } else {
            from.hasCopy = true;
        }

        PlainClient.await(() -> !isOnRecord(TARGET));
        assertThat(follows(from)).isTrue();
    }

    @Test
    @Tag("long")
    void theTrialOfADrainedStoreOutlastsARestart() throws Exception {
        from.hasCopy = false;
        to.isLoading = true;
        drainToTheServer();
        PlainClient.await(() -> isOnRecord(TARGET));
        source.kill();
        to.isLoading = false;

        source = closing(builder(from).folder(folder).start());

        PlainClient.await(() -> from.primary == null);
    }

    /** The third check comes after the trial, and the fourth after its verdict. */
    private void assertOutlastsTheTrial(ScriptedStore store) throws Exception {
        PlainClient.await(() -> to.infoCalls.get() >= 4 || !follows(store));
        assertThat(follows(store)).isTrue();
    }

    /** A store can be a client of PSYNC without serving it. */
    @Test
    @Tag("long")
    void aDrainedStoreStaysWithAServerThatItHasBegunToCopy() throws Exception {
        replica.kill();
        from.hasCopy = false;
        to.replicationInfo =
                Map.of("connected_slaves", 1, "slave0", "ip=127.0.0.1,port=0,state=wait_bgsave,offset=0,lag=0");
        drainToTheServer();
        assertOutlastsTheTrial(from);
    }

    @Test
    @Tag("long")
    void anAttachedStoreMayCopySlowlyBesideAnotherReplicaAndAnOrphan() throws Exception {
        ScriptedStore server = new ScriptedStore();
        server.declaresPsync = true;
        NettyNode other = joining(builder(server), target);
        assertThat(ask(other, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");
        PlainClient.await(() -> replica.view().replicasOf(target.id()).size() == 1);
        replica.call(core -> {
            core.reconfigure(core.options().migration(false, 1), System.currentTimeMillis());
            return true;
        });
        copy.hasCopy = false;

        assertThat(ask(replica, "CLUSTER REPLICATE " + TARGET)).isEqualTo("+OK");

        assertOutlastsTheTrial(copy);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    @Tag("long")
    void thePasswordIsNotSentToTheAddressOfADeadNode(boolean isInShard, boolean connectHangs) throws Exception {
        InetSocketAddress address = target.address();
        if (isInShard) {
            assertThat(ask(target, "CLUSTER REPLICATE " + SOURCE)).isEqualTo("+OK");
            PlainClient.await(() -> isOnRecord(TARGET));
            assertThat(operator.call("CLUSTER SAVECONFIG")).isEqualTo("+OK");
        }
        NodeId dead = target.id();
        int busPort = target.view().myself().orElseThrow().busPort();
        source.kill();
        target.kill();
        PlainClient.await(
                () -> !replica.view().node(dead).orElseThrow().linkState().equals(ClusterNode.CONNECTED));
        settle(replica);
        Files.writeString(folder.resolve("empty-replicas"), TARGET + "\n");
        if (connectHangs) {
            fillBacklog(closing(new ServerSocket(busPort, 1, address.getAddress())));
        }
        try (ServerSocket stranger = new ServerSocket(address.getPort(), 50, address.getAddress())) {
            int before = copy.infoCalls.get();
            source = closing(builder(from).folder(folder).password("secret").start());

            // By the third question to the living node, both nodes have tried to reconnect to the dead one.
            PlainClient.await(() -> copy.infoCalls.get() >= before + 3);

            try (Socket last = new Socket(address.getAddress(), address.getPort());
                    Socket first = stranger.accept()) {
                assertThat(first.getRemoteSocketAddress()).isEqualTo(last.getLocalSocketAddress());
            }
        }
    }

    /** Further attempts to connect get no answer, as from a host that is down. */
    private void fillBacklog(ServerSocket server) throws Exception {
        for (int i = 0; i < 3; i++) {
            SocketChannel channel = closing(SocketChannel.open());
            channel.configureBlocking(false);
            channel.connect(server.getLocalSocketAddress());
        }
    }

    @Test
    void infoShowsNoLagForACurrentReplicaWhoseLastPongIsOld() throws Exception {
        from.offset = 7;
        copy.offset = 7;
        PlainClient.await(() -> {
            String info = operator.call("INFO replication");
            long pong = source.view().replicasOf(source.id()).get(0).pongReceived();
            return System.currentTimeMillis() - pong > 1200 && info.contains("offset=7,lag=0");
        });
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

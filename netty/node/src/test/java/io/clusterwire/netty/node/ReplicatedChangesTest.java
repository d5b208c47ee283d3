package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replicas learn of a SETSLOT before it takes effect, and a replica without a usable copy does not stand in for its
 * primary.
 */
class ReplicatedChangesTest extends NodeFixture {
    private static final int LIMIT_MILLIS = 60_000;
    private static final String SELF = "a".repeat(40);
    private static final String OTHER = "b".repeat(40);
    private static final String MIGRATING = "CLUSTER SETSLOT 3300 MIGRATING " + OTHER;

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> followed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
    private volatile boolean isUsable = true;
    private volatile boolean namesOldSource;
    private NettyNode node;
    private ServerSocket otherBus;

    private final ScriptedStore data = new ScriptedStore() {
        @Override
        public CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis) {
            sent.add(new String(command[3], UTF_8));
            return confirmed;
        }

        @Override
        public void follow(ClusterNode next) {
            followed.add(next == null ? "nobody" : next.id().toString());
            super.follow(next);
        }

        @Override
        public Progress progress() {
            Progress progress = namesOldSource ? new Progress(NodeId.parse(OTHER), offset, 0) : super.progress();
            return isUsable ? progress : null;
        }
    };

    /** The other node never replies, and is not suspected within the time of a test. */
    private PlainClient start(String own, String other) throws Exception {
        otherBus = closing(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        otherBus.setSoTimeout(LIMIT_MILLIS);
        int port = otherBus.getLocalPort();
        NodeOptions options = NodeOptions.of(ServerVersion.valkey(9, 1, 0)).nodeTimeout(600_000);
        node = closing(builder(data).options(options).bind());
        node.start(NodesTextReader.NODES_CONF.parse("""
            %s 127.0.0.1:1@2 myself,%s
            %s 127.0.0.1:%d@%d master - 0 0 1 connected%s
            """.formatted(SELF, own, OTHER, port, port, other)));
        PlainClient.await(node::isServing);
        return connect(node);
    }

    private PlainClient startPrimary() throws Exception {
        return start("master - 0 0 2 connected 0-16383", "");
    }

    private boolean isMigrating() {
        return node.call(core -> core.state().migratingTo(3300) != null);
    }

    @ParameterizedTest
    @CsvSource({"confirm, +OK", "refuse, -NOREPLICAS", "fail, -ERR broken"})
    void setSlotTakesEffectOnlyAfterTheReplicasHaveIt(String outcome, String reply) throws Exception {
        PlainClient operator = startPrimary();
        data.delaysCommits = true;
        operator.write(MIGRATING + "\r\n");
        CompletableFuture<Boolean> commit = data.nextCommit();
        ShardFixture.settle(node);
        commit.complete(true);
        PlainClient.await(() -> sent.contains("MIGRATING"));
        assertThat(isMigrating()).isFalse();

        if (outcome.equals("fail")) {
            confirmed.completeExceptionally(new CommandException("ERR broken"));
        } else {
            confirmed.complete(outcome.equals("confirm"));
        }

        assertThat(operator.read()).startsWith(reply);
        assertThat(isMigrating()).isEqualTo(outcome.equals("confirm"));
        assertThat(operator.call("SET b 1")).as("a write to the slot").matches("\\+OK|-ASK .*");
    }

    @Test
    void aTransactionCannotWaitForReplicasOrACommit() throws Exception {
        PlainClient operator = startPrimary();
        data.delaysCommits = true;
        operator.call("MULTI");
        assertThat(operator.call(MIGRATING)).contains("not allowed inside a transaction");
        operator.call("DISCARD");

        operator.call("MULTI");
        operator.call("CLUSTER SETSLOT 3300 STABLE");
        assertThat(operator.call("EXEC")).isEqualTo("[+OK]");

        ShardFixture.settle(node);
        assertThat(sent).containsExactly("STABLE");
    }

    @Test
    void aNodeThatHasBecomeAReplicaInATransactionSendsNothing() throws Exception {
        PlainClient operator = start("master - 0 0 2 connected", " 0-16383");
        operator.call("MULTI");
        operator.call("CLUSTER SETSLOT 3300 STABLE");
        operator.call("CLUSTER REPLICATE " + OTHER);
        assertThat(operator.call("EXEC")).isEqualTo("[+OK, +OK]");

        ShardFixture.settle(node);
        assertThat(sent).isEmpty();
    }

    @Test
    void aReplicaWithAnUnusableCopyServesNoReadsAndReportsNoOffset() throws Exception {
        PlainClient reader = start("slave " + OTHER + " 0 0 1 connected", " 0-16383");
        assertThat(reader.call("READONLY") + reader.call("GET b")).isEqualTo("+OKnil");
        assertThat(offset()).isEqualTo(1);
        reader.write("SLOWGET b\r\n");
        CompletableFuture<RespValue> read = data.nextReply();

        isUsable = false;

        assertThat(offset()).isZero();
        read.complete(RespText.bulk("wrong"));
        assertThat(reader.read()).startsWith("-MOVED");
        assertThat(reader.call("GET b")).startsWith("-MOVED");
    }

    @Test
    void aPromotedReplicaGivesAwayNoSlotWithReplicatedKeys() throws Exception {
        PlainClient operator = start("slave " + OTHER + " 0 0 1 connected", " 0-16383");
        data.put("b", "replicated");
        confirmed.complete(true);
        assertThat(operator.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");

        assertThat(operator.call("CLUSTER SETSLOT 3300 NODE " + OTHER)).contains("still hold keys");
    }

    @Test
    void theOffsetOfAPromotedStoreCountsAlthoughItStillNamesItsSource() throws Exception {
        PlainClient operator = start("slave " + OTHER + " 0 0 1 connected", " 0-16383");
        assertThat(operator.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");

        namesOldSource = true;
        data.offset = 7;

        assertThat(offset()).isEqualTo(7);
    }

    @Test
    void theOffsetOfAnotherSourceDoesNotCountAtAReplica() throws Exception {
        start("slave " + OTHER + " 0 0 1 connected", " 0-16383");

        data.follow(null);
        data.offset = 7;

        assertThat(offset()).isEqualTo(1);
    }

    @Test
    void theStoreHearsOfEachRoleOnce() throws Exception {
        PlainClient operator = start("master - 0 0 2 connected", " 0-16383");
        operator.call("CLUSTER REPLICATE " + OTHER);
        operator.call("CLUSTER DELSLOTS 1");

        assertThat(followed).containsExactly("nobody", OTHER);
        assertThat(log).filteredOn(line -> line.contains("is a replica of")).hasSize(1);
    }

    @Test
    void theStoreOfANewNodeHearsThatItIsAPrimary() throws Exception {
        closing(builder(data).start());
        assertThat(followed).containsExactly("nobody");
    }

    @Test
    void aNewReplicaServesNoReadsBeforeItsStoreHasACopy() throws Exception {
        PlainClient reader = start("master - 0 0 2 connected", " 0-16383");
        data.onProgress = () -> isUsable = data.primary == null;

        reader.write("READONLY\r\nCLUSTER REPLICATE " + OTHER + "\r\nGET b\r\n");

        assertThat(reader.read() + reader.read() + reader.read()).startsWith("+OK+OK-MOVED");
    }

    @Test
    void theConnectionToAForgottenNodeIsClosed() throws Exception {
        PlainClient operator = startPrimary();
        Socket link = closing(otherBus.accept());
        link.setSoTimeout(LIMIT_MILLIS);
        assertThat(link.getInputStream().read()).as("the start of a ping").isNotNegative();

        operator.call("CLUSTER FORGET " + OTHER);

        try {
            link.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }

    private long offset() {
        return node.view().myself().orElseThrow().replicationOffset();
    }
}

package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests wait during a pause, and for how long. */
class ClientPauseTest extends NodeFixture {
    private NettyNode node;
    private PlainClient operator;

    @BeforeEach
    void start() throws Exception {
        node = serving(builder());
        operator = connect(node);
    }

    /** Sends a command, and returns whether the node has gone on to the next one. */
    private boolean passes(String command) throws Exception {
        PlainClient client = connect(node);
        client.write("CLIENT SETNAME sender\r\n" + command + "\r\nCLIENT SETNAME passed\r\n");
        assertThat(client.read()).isEqualTo("+OK");
        return operator.call("CLIENT LIST").contains("name=passed");
    }

    @ParameterizedTest
    @CsvSource({
        "GET k, true",
        "SET k v, false",
        "PUBLISH news x, false",
        "FLUSHALL, false",
        "CLUSTER SETSLOT 1 STABLE, false",
        "CLUSTER MYID, true"
    })
    void aPauseOfWritesStopsAllThatReplicasWouldGet(String command, boolean passes) throws Exception {
        operator.call("CLIENT PAUSE 600000 WRITE");
        assertThat(passes(command)).isEqualTo(passes);
    }

    @Test
    void aCommandThatServersDoNotKnowCountsAsAWrite() throws Exception {
        node.pauseWrites(new CompletableFuture<>());
        assertThat(passes("MINE k")).isFalse();
    }

    @Test
    void aWeakerPauseDoesNotReplaceAStrongerOne() throws Exception {
        PlainClient reader = connect(node);
        operator.write("MULTI\r\nCLIENT PAUSE 200 ALL\r\nCLIENT PAUSE 0 WRITE\r\nEXEC\r\n");
        assertThat(operator.read() + operator.read() + operator.read() + operator.read())
                .endsWith("[+OK, +OK]");

        assertThat(reader.call("PING")).isEqualTo("+PONG");

        assertThat(node.isPaused()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "CLIENT UNPAUSE"})
    void theEndOfAnEarlierPauseDoesNotEndALongerOne(String between) throws Exception {
        operator.write("MULTI\r\nCLIENT PAUSE 1 WRITE\r\n" + between + "\r\nCLIENT PAUSE 600000 WRITE\r\nEXEC\r\n");
        for (int i = 0; i < 5; i++) {
            operator.read();
        }

        node.eventLoop().schedule(() -> {}, 20, TimeUnit.MILLISECONDS).get();

        assertThat(node.isPaused()).isTrue();
    }

    @Test
    void aShortPauseEndsAfterALongOneWasEnded() throws Exception {
        operator.call("CLIENT PAUSE 600000 WRITE");
        operator.call("CLIENT UNPAUSE");
        operator.call("CLIENT PAUSE 1 WRITE");
        assertThat(operator.call("SET k v")).isEqualTo("+OK");
    }

    @Test
    void writesWaitUntilEachReasonHasEnded() throws Exception {
        CompletableFuture<Boolean> hold = new CompletableFuture<>();
        node.pauseWrites(hold);
        operator.call("CLIENT PAUSE 600000 WRITE");
        assertThat(passes("SET k v")).isFalse();

        operator.call("CLIENT UNPAUSE");
        ShardFixture.settle(node);
        assertThat(store.values).isEmpty();

        hold.complete(true);
        PlainClient.await(() -> store.values.containsKey("k"));
    }

    @ParameterizedTest
    @CsvSource({"GET k, true", "SET k v, false", "FLUSHALL, false", "MINE k, false", "CLUSTER SETSLOT 1 STABLE, false"})
    void execWaitsIfOneOfItsCommandsWould(String command, boolean passes) throws Exception {
        PlainClient client = connect(node);
        assertThat(client.call("MULTI") + client.call(command)).isEqualTo("+OK+QUEUED");
        operator.call("CLIENT PAUSE 600000 WRITE");

        client.write("PING\r\nEXEC\r\nCLIENT SETNAME passed\r\n");

        assertThat(client.read()).isEqualTo("+QUEUED");
        assertThat(operator.call("CLIENT LIST").contains("name=passed")).isEqualTo(passes);
    }

    @Test
    void aDiscardedWriteDoesNotMakeTheNextTransactionWait() throws Exception {
        assertThat(operator.call("MULTI") + operator.call("FLUSHALL") + operator.call("DISCARD"))
                .isEqualTo("+OK+QUEUED+OK");
        operator.call("CLIENT PAUSE 600000 WRITE");

        assertThat(operator.call("MULTI") + operator.call("PING") + operator.call("EXEC"))
                .isEqualTo("+OK+QUEUED[+PONG]");
    }

    @Test
    void aReplicaIsNotPaused() throws Exception {
        node = serving(builder(new TestStore() {
            @Override
            public void execute(Request request) {
                request.markReplica();
                request.reply().simpleString("OK");
            }
        }));
        PlainClient replica = connect(node);
        assertThat(replica.call("PSYNC ? -1")).isEqualTo("+OK");

        connect(node).call("CLIENT PAUSE 600000 ALL");

        assertThat(replica.call("REPLCONF ACK 1")).isEqualTo("+OK");
    }
}

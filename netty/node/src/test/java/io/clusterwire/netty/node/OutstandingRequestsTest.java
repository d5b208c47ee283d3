package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every outstanding request belongs to its slot. */
class OutstandingRequestsTest extends ShardFixture {
    @Test
    void migrateWaitsForAnOutstandingRead() throws Exception {
        from.put("b", "1");
        openSlot();
        PlainClient reader = send(source, "SLOWGET b");
        assertThat(operator.call(migrate("b").replace("60000", "20"))).contains("to finish a write or read");
        PlainClient mover = send(source, migrate("b"));

        from.nextReply().complete(RespText.bulk("1"));

        assertThat(reader.read() + mover.read()).isEqualTo("1+OK");
    }

    @Test
    void aWriteStaysOutstandingWhenAnotherOfItsSlotEnds() throws Exception {
        PlainClient first = send(source, "SLOWSET {b}first 1");
        send(source, "SLOWSET {b}second 2");

        from.nextReply().completeExceptionally(new CommandException("ERR disk full"));

        assertThat(first.read()).isEqualTo("-ERR disk full");
        settle(source); // The write ends in a later task than the one that sends its reply.
        assertThat(operator.call("CLUSTER GETKEYSINSLOT 3300 10")).isEqualTo("[{b}second]");
        assertThat(operator.call("CLUSTER SETSLOT 3300 NODE " + TARGET)).contains("still hold keys");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadWhoseKeyHasMovedIsRedirected(boolean fails) throws Exception {
        from.put("b", "1");
        openSlot();
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();
        PlainClient reader = send(source, "SLOWGET b");
        copied.complete(true);
        assertThat(mover.read()).isEqualTo("+OK");

        if (fails) {
            from.nextReply().completeExceptionally(new CommandException("ERR no such key"));
        } else {
            from.nextReply().complete(RespText.bulk("gone"));
        }

        assertThat(reader.read()).isEqualTo("-ASK 3300 " + address(target));
    }

    @Test
    void aReadKeepsItsErrorAndIsServedAfterAsking() throws Exception {
        openSlot();
        PlainClient reader = send(target, "ASKING", "SLOWGET b");
        to.nextReply().completeExceptionally(new CommandException("ERR no such key"));
        assertThat(reader.read() + reader.read()).isEqualTo("+OK-ERR no such key");
    }

    @Test
    void aReadIsNoKeyAndIsRedirectedWhenItsSlotHasLeft() throws Exception {
        PlainClient reader = send(source, "SLOWGET b");
        assertThat(operator.call("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo(":0");
        takeSlot();

        from.nextReply().complete(RespText.bulk("gone"));

        assertThat(reader.read()).isEqualTo("-MOVED 3300 " + address(target));
    }

    @Test
    void aReadIsRepeatedIfItsSlotHasLeftAndReturned() throws Exception {
        PlainClient reader = send(source, "SLOWGET b");
        takeSlot();
        operator.call("CLUSTER SETSLOT 3300 IMPORTING " + TARGET);
        operator.call("CLUSTER SETSLOT 3300 NODE " + SOURCE);

        from.nextReply().complete(RespText.bulk("gone"));

        assertThat(reader.read()).startsWith("-TRYAGAIN");
    }

    @Test
    void aBlockedClientGetsOneMovedWhenItsSlotLeaves() throws Exception {
        PlainClient leaving = send(source, "BLPOP b 0", "PING");
        CompletableFuture<RespValue> ended = from.nextReply();
        PlainClient staying = send(source, "BLPOP a 0");
        openSlot();
        assertThat(ended).isNotDone();

        takeSlot();

        assertThat(leaving.read() + leaving.read()).isEqualTo("-MOVED 3300 " + address(target) + "+PONG");
        assertThat(ended).isCancelled();
        from.nextReply().complete(RespText.bulk("element"));
        assertThat(staying.read()).isEqualTo("element");
    }

    @Test
    void aBlockedClientGetsMovedWhenTheNodeIsDemotedUnlessItReadsFromReplicas() throws Exception {
        PlainClient reader = send(source, "READONLY", "SLOWWAIT b");
        PlainClient popper = send(source, "READONLY", "BLPOP b 0");
        PlainClient ofPrimary = send(source, "SLOWWAIT b");

        beginFailover();
        finishFailover();

        assertThat(popper.read() + popper.read()).isEqualTo("+OK-MOVED 3300 " + address(replica));
        assertThat(ofPrimary.read()).isEqualTo("-MOVED 3300 " + address(replica));
        from.nextReply().complete(RespText.bulk("news"));
        assertThat(reader.read() + reader.read()).isEqualTo("+OKnews");
    }

    @Test
    void aBlockedClientGetsClusterDownOnlyIfTheSlotStaysWithoutOwner() throws Exception {
        PlainClient blocked = send(source, "BLPOP b 0");
        CompletableFuture<RespValue> reply = from.nextReply();
        send(source, "MULTI", "CLUSTER DELSLOTS 3300", "CLUSTER ADDSLOTS 3300", "EXEC");
        settle(source);
        assertThat(reply).isNotDone();

        operator.call("CLUSTER DELSLOTS 3300");

        assertThat(blocked.read()).startsWith("-CLUSTERDOWN");
    }

    @Test
    void anElementThatTheStoreHasHandedOverReachesItsClient() throws Exception {
        PlainClient blocked = send(source, "BLPOP b 0");
        CompletableFuture<RespValue> reply = from.nextReply();

        source.call(core -> {
            reply.complete(RespText.bulk("element"));
            return core.slotCommands().setOwner(3300, NodeId.parse(TARGET), System.currentTimeMillis());
        });

        assertThat(blocked.read() + blocked.call("PING")).isEqualTo("element+PONG");
    }

    @Test
    void aStageIsCancelledWhenItsLastClientDisconnects() throws Exception {
        from.sharedReply = new CompletableFuture<>();
        PlainClient first = send(source, "SLOWWAIT b");
        PlainClient second = send(source, "SLOWWAIT b");

        first.close();
        PlainClient.await(() -> operator.call("INFO clients").contains("connected_clients:2"));
        assertThat(from.sharedReply).isNotDone();
        second.close();

        PlainClient.await(from.sharedReply::isCancelled);
    }

    @Test
    void migrateWaitsForAPopOnlyWhileItsKeyHasElements() throws Exception {
        StoredValue list = StoredValue.ofList(List.of(new byte[1]));
        from.values.putAll(Map.of("b", list, "{b}destination", list));
        from.put("{b}string", "1");
        send(source, "BLPOP b 0");
        send(source, "BLPOP b {b}string 0");
        send(source, "BLMOVE {b}none {b}destination LEFT LEFT 0");
        openSlot();
        PlainClient mover = send(source, migrate("b {b}destination {b}string"));
        assertThat(ask(target, "CLIENT ID")).as("MIGRATE has not connected").isEqualTo(":2");
        assertThat(operator.call("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo(":3");

        from.values.remove("b");
        from.nextReply().complete(RespText.bulk("element"));

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(to.values).containsOnlyKeys("{b}destination", "{b}string");
    }

    @Test
    void aWriteIsConfirmedAfterAManualFailover() throws Exception {
        PlainClient writer = send(source, "SLOWSET b 1");
        beginFailover();
        finishFailover();

        from.nextReply().complete(RespText.simple("OK"));

        assertThat(writer.read()).isEqualTo("+OK");
    }

    @Test
    void aWriteIsNotConfirmedAfterATakeover() throws Exception {
        PlainClient writer = send(source, "SLOWSET b 1");
        ask(replica, "CLUSTER FAILOVER TAKEOVER");
        awaitDemotion();

        from.nextReply().complete(RespText.simple("OK"));

        assertThat(writer.read()).startsWith("-UNBLOCKED");
    }

    @Test
    void aFailoverThatWasGivenUpDoesNotMakeALaterTakeoverSafe() throws Exception {
        PlainClient writer = send(source, "SLOWSET b 1");
        source.call(core -> {
            core.reconfigure(core.options().manualFailoverTimeout(1), System.currentTimeMillis());
            return true;
        });
        from.offset = 2;
        ask(replica, "CLUSTER FAILOVER");
        awaitLog("manual failover timed out: the replica has not taken over");
        ask(replica, "CLUSTER FAILOVER TAKEOVER");
        awaitDemotion();

        from.nextReply().complete(RespText.simple("OK"));

        assertThat(writer.read()).startsWith("-UNBLOCKED");
    }

    @Test
    void anEarlierManualFailoverDoesNotMakeATakeoverSafe() throws Exception {
        beginFailover();
        finishFailover();
        assertThat(operator.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
        PlainClient.await(() -> replica.call(core -> core.state().primary() != null));
        PlainClient writer = send(source, "SLOWSET b 1");
        ask(replica, "CLUSTER FAILOVER TAKEOVER");
        awaitDemotion();

        from.nextReply().complete(RespText.simple("OK"));

        assertThat(writer.read()).startsWith("-UNBLOCKED");
    }

    @Test
    void aBlockedClientGetsTheErrorOfTheStore() throws Exception {
        PlainClient blocked = send(source, "BLPOP b 0");
        from.nextReply().completeExceptionally(new CommandException("ERR disk full"));
        assertThat(blocked.read()).isEqualTo("-ERR disk full");
    }

    @Test
    void aSharedStageGoesOnForTheClientsOfOtherSlots() throws Exception {
        from.sharedReply = new CompletableFuture<>();
        PlainClient leaving = send(source, "SLOWWAIT b");
        PlainClient staying = send(source, "SLOWWAIT a");

        takeSlot();

        assertThat(leaving.read()).isEqualTo("-MOVED 3300 " + address(target));
        from.sharedReply.complete(RespText.bulk("news"));
        assertThat(staying.read()).isEqualTo("news");
    }

    @Test
    void aSharedReplyThatTheStoreHasGivenReachesAllItsClients() throws Exception {
        from.sharedReply = new CompletableFuture<>();
        PlainClient first = send(source, "SLOWWAIT b");
        PlainClient second = send(source, "SLOWWAIT b");

        source.call(core -> {
            from.sharedReply.complete(RespText.bulk("news"));
            return core.slotCommands().setOwner(3300, NodeId.parse(TARGET), System.currentTimeMillis());
        });

        assertThat(List.of(first.read(), second.read())).containsOnly("news");
    }

    @Test
    void migrateDoesNotWaitForABlockedReader() throws Exception {
        from.values.put("b", StoredValue.ofList(List.of(new byte[1])));
        send(source, "SLOWWAIT b");
        openSlot();
        assertThat(operator.call(migrate("b"))).isEqualTo("+OK");
    }

    @Test
    void aReadKeepsTheErrorOfAnEarlierStage() throws Exception {
        from.sharedReply = CompletableFuture.<RespValue>failedFuture(new CommandException("ERR disk full"))
                .thenApply(value -> value);
        assertThat(operator.call("SLOWGET b")).isEqualTo("-ERR disk full");
    }

    @Test
    void aLateReplyThatATransactionRefusesBlocksNoMigrate() throws Exception {
        from.values.put("b", StoredValue.ofList(List.of(new byte[1])));
        assertThat(operator.call("MULTI") + operator.call("BLPOP b 0") + operator.call("EXEC"))
                .startsWith("+OK+QUEUED[-ERR");
        openSlot();
        assertThat(operator.call(migrate("b"))).isEqualTo("+OK");
    }

    @Test
    void aLatePushIsNoReply() throws Exception {
        operator.call("HELLO 3");
        from.sharedReply = CompletableFuture.completedFuture(
                RespAggregate.of(RespType.PUSH, false, List.of(RespText.bulk("news"))));
        assertThat(operator.call("SLOWGET b")).startsWith("-ERR");
    }
}

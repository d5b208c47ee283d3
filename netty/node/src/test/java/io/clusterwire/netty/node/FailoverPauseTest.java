package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** During a manual failover the data of the primary does not change: its successor waits for exactly one offset. */
class FailoverPauseTest extends ShardFixture {
    @Test
    void migrateDeletesNoKeysDuringAFailover() throws Exception {
        from.put("b", "1");
        openSlot();
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();
        beginFailover();

        copied.complete(true);

        assertThat(mover.read()).startsWith("-IOERR keys were copied but not deleted");
        assertThat(from.values).containsKey("b");
    }

    @Test
    void migrateDeletesNoKeysAtAReplica() throws Exception {
        from.put("b", "1");
        openSlot();
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();
        ask(replica, "CLUSTER FAILOVER TAKEOVER");
        awaitDemotion();

        copied.complete(true);

        assertThat(mover.read()).startsWith("-IOERR keys were copied but not deleted");
        assertThat(from.values).containsKey("b");
    }

    @Test
    void execWaitsForThePauseOfWrites() throws Exception {
        PlainClient writer = connect(source);
        assertThat(writer.call("MULTI") + writer.call("SET b 1")).isEqualTo("+OK+QUEUED");
        beginFailover();

        writer.write("EXEC\r\n");
        assertThat(operator.call("MULTI") + operator.call("GET b") + operator.call("EXEC"))
                .isEqualTo("+OK+QUEUED[nil]");
        finishFailover();

        assertThat(writer.read()).isEqualTo("-MOVED 3300 " + address(replica));
        assertThat(from.values).isEmpty();
    }

    @Test
    void execWaitsWhileMigrateCopiesItsSlot() throws Exception {
        from.put("b", "1");
        openSlot();
        PlainClient writer = connect(source);
        assertThat(writer.call("MULTI") + writer.call("SET b 2")).isEqualTo("+OK+QUEUED");
        to.delaysCommits = true;
        send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();

        writer.write("EXEC\r\n");
        settle(source);
        copied.complete(true);

        assertThat(writer.read()).isEqualTo("-ASK 3300 " + address(target));
    }

    @Test
    void writesAndSetSlotWaitForTheFailover() throws Exception {
        beginFailover();
        PlainClient writer = send(source, "SET b 1");
        PlainClient mover = send(source, "CLUSTER SETSLOT 3300 NODE " + TARGET);

        finishFailover();

        assertThat(writer.read()).isEqualTo("-MOVED 3300 " + address(replica));
        assertThat(mover.read()).contains("only with masters");
        assertThat(from.values).isEmpty();
    }

    @Test
    void aTransactionThatChangesMoreThanItsKeysWaitsForAnyMigrate() throws Exception {
        from.put("b", "1");
        openSlot();
        PlainClient client = connect(source);
        for (String command : List.of("MULTI", "SET a 1", "CLUSTER SETSLOT 3300 STABLE")) {
            client.call(command);
        }
        to.delaysCommits = true;
        send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();

        client.write("PING\r\nEXEC\r\n");
        assertThat(client.read()).isEqualTo("+QUEUED");
        assertThat(from.values).containsOnlyKeys("b");
        copied.complete(true);

        assertThat(client.read()).isEqualTo("[+OK, +OK, +PONG]");
    }

    /** The source reads EXEC and the request of its replica in one round of its event loop. */
    @Test
    void theReplicasGetNoSetSlotOfATransactionDuringAFailover() throws Exception {
        AtomicBoolean isSentInPause = new AtomicBoolean();
        from.onSendToReplicas = () -> isSentInPause.set(source.isFailingOver());
        from.offset = 2;
        assertThat(operator.call("MULTI") + operator.call("CLUSTER SETSLOT 3300 STABLE"))
                .isEqualTo("+OK+QUEUED");

        source.eventLoop()
                .submit(() -> operator.write("EXEC\r\n") + ask(replica, "CLUSTER FAILOVER"))
                .get();

        PlainClient.await(source::isFailingOver);
        settle(source);
        assertThat(isSentInPause).isFalse();
    }

    @Test
    void aTransactionDoesNotWaitForTheMigrateOfAnotherSlot() throws Exception {
        from.put("b", "1");
        openSlot();
        to.delaysCommits = true;
        send(source, migrate("b"));
        assertThat(to.nextCommit()).isNotDone();

        assertThat(operator.call("MULTI") + operator.call("SET a 1") + operator.call("EXEC"))
                .isEqualTo("+OK+QUEUED[+OK]");
    }

    /** A thread of the store makes its last change just before the pause begins. */
    @Test
    void theSuccessorWaitsForTheOffsetThatTheStoreHasInThePause() throws Exception {
        from.onProgress = () -> from.offset = source.call(core -> core.pausedUntil()) == 0 ? 1 : 2;

        ask(replica, "CLUSTER FAILOVER");

        PlainClient.await(() -> replica.view().owner(0).orElseThrow().replicationOffset() == 2);
        assertThat(replica.view().currentEpoch()).as("no election has started").hasValue(2);
    }
}

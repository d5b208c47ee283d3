package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.rdb.Payload;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A key is deleted at its source only when its copy is durable, and its deletion is durable before the slot is used
 * elsewhere.
 *
 * <p>So no ASK is sent before the deletion is durable.
 */
class DurabilityTest extends ShardFixture {
    @Test
    void aKeyStaysAtItsSourceUntilOneCommitHasCoveredTheBatch() throws Exception {
        List.of("b", "{b}1", "{b}2").forEach(key -> from.put(key, "1"));
        openSlot();
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b {b}1 {b}2"));
        CompletableFuture<Boolean> commit = to.nextCommit();
        settle(target);
        settle(source);
        assertThat(to.values).hasSize(3);
        assertThat(from.values).hasSize(3);

        commit.complete(true);

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(from.values).isEmpty();
        assertThat(to.commits).isEmpty();
    }

    @Test
    void aFailedCommitLeavesTheKeysAtTheSource() throws Exception {
        List.of("b", "{b}1").forEach(key -> from.put(key, "1"));
        openSlot();
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b {b}1"));

        to.nextCommit().completeExceptionally(new CommandException("ERR disk full"));

        assertThat(mover.read()).isEqualTo("-ERR Target instance replied with error: ERR disk full");
        assertThat(from.values).hasSize(2);
    }

    @Test
    void aCopyThatArrivesDuringACommitWaitsForTheNextOne() throws Exception {
        from.delaysCommits = true;
        PlainClient client = connect(source);
        client.write("ECHO first\r\n" + restore("b"));
        CompletableFuture<Boolean> first = from.nextCommit();
        client.write("ECHO second\r\n" + restore("a"));
        settle(source);
        first.complete(true);

        from.nextCommit().completeExceptionally(new IOException("disk full"));

        assertThat(List.of(client.read(), client.read(), client.read(), client.read(), client.read()))
                .containsExactly(
                        "first", "+OK", "second", "-ERR 'restore' failed: see the log of the node", PlainClient.CLOSED);
        awaitLog("disk full");
    }

    @Test
    void aTransactionWithRestoreIsConfirmedAfterTheCommit() throws Exception {
        from.delaysCommits = true;
        PlainClient client = connect(source);
        client.write("MULTI\r\n" + restore("b") + "EXEC\r\nQUIT\r\n");

        from.nextCommit().completeExceptionally(new CommandException("ERR disk full"));

        assertThat(client.read() + client.read() + client.read()).isEqualTo("+OK+QUEUED-ERR disk full");
    }

    @Test
    void manyRepliesAfterRestoreArriveInOrder() throws Exception {
        from.put("a", "x".repeat(50_000));
        PlainClient client = connect(source);
        client.write(restore("b") + "GET a\r\n".repeat(20) + "QUIT\r\n");

        assertThat(client.read()).isEqualTo("+OK");
        for (int i = 0; i < 20; i++) {
            assertThat(client.read()).hasSize(50_000);
        }
        assertThat(client.read() + client.read()).isEqualTo("+OK" + PlainClient.CLOSED);
    }

    @Test
    void noClientIsSentToTheTargetUntilTheDeletionIsDurable() throws Exception {
        from.put("b", "1");
        openSlot();
        PlainClient slow = connect(source);
        from.delaysCommits = true;
        to.delaysCommits = true;
        PlainClient mover = send(source, migrate("b"));
        CompletableFuture<Boolean> copied = to.nextCommit();
        slow.write("SLOWGET b\r\nSET a after-slow\r\n");
        CompletableFuture<RespValue> read = from.nextReply();
        copied.complete(true);
        CompletableFuture<Boolean> deleted = from.nextCommit();

        read.complete(RespText.bulk("gone"));
        PlainClient writer = send(source, "SET b 2", "SET a after-writer");
        settle(source);
        assertThat(from.values).isEmpty();
        deleted.complete(true);

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(List.of(writer.read(), slow.read())).containsOnly("-ASK 3300 " + address(target));
    }

    @Test
    void migrateFailsIfItsDeletionsAreNotDurable() throws Exception {
        from.put("b", "1");
        openSlot();
        from.delaysCommits = true;
        PlainClient mover = send(source, migrate("b"));

        from.nextCommit().completeExceptionally(new CommandException("ERR disk full"));

        assertThat(mover.read()).isEqualTo("-ERR disk full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETSLOT 3300 NODE ", "DELSLOTS 3300", "DELSLOTSRANGE 3300 3301", "FLUSHSLOTS", "RESET"})
    void aSlotIsGivenUpOnlyAfterACommit(String command) throws Exception {
        String request = "CLUSTER " + command + (command.endsWith(" ") ? TARGET : "");
        from.delaysCommits = true;
        PlainClient first = send(source, request);
        from.nextCommit().completeExceptionally(new CommandException("ERR disk full"));
        assertThat(first.read()).isEqualTo("-ERR disk full");
        assertThat(operator.call("GET b")).isEqualTo("nil");

        PlainClient second = send(source, request);
        CompletableFuture<Boolean> commit = from.nextCommit();
        PlainClient writer = send(source, "SET b 1");
        commit.complete(true);

        assertThat(second.read()).isEqualTo("+OK");
        assertThat(writer.read()).matches("-(MOVED|CLUSTERDOWN) .*");
    }

    @Test
    void aStoreThatThrowsKeepsItsSlot() throws Exception {
        NettyNode node = serving(builder(new ScriptedStore() {
            @Override
            public CompletionStage<?> whenDurable() {
                throw new CommandException("ERR disk full");
            }
        }));
        assertThat(ask(node, "CLUSTER DELSLOTS 3300")).isEqualTo("-ERR disk full");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSlotChangesIfAFailoverOrLoadBeginsDuringTheCommit(boolean loads) throws Exception {
        from.delaysCommits = true;
        PlainClient mover = send(source, "CLUSTER DELSLOTS 3300");
        CompletableFuture<Boolean> commit = from.nextCommit();
        if (loads) {
            from.isLoading = true;
        } else {
            beginFailover();
        }

        commit.complete(true);

        assertThat(mover.read()).startsWith("-TRYAGAIN");
    }

    static String restore(String key) {
        String payload = new String(Payload.write(StoredValue.ofString(new byte[] {'1'})), StandardCharsets.ISO_8859_1);
        return "*4\r\n$7\r\nRESTORE\r\n$%d\r\n%s\r\n$1\r\n0\r\n$%d\r\n%s\r\n"
                .formatted(key.length(), key, payload.length(), payload);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noClientIsSentToTheTargetAfterACommitThatFailsOrHangs(boolean hangs) throws Exception {
        from.put("b", "1");
        from.put("{b}stays", "1");
        openSlot();
        from.delaysCommits = true;
        PlainClient mover = send(source, migrate("b").replace("60000", hangs ? "1500" : "60000"));
        CompletableFuture<Boolean> commit = from.nextCommit();
        PlainClient writer = send(source, "SET b 2");
        if (!hangs) {
            commit.completeExceptionally(new CommandException("ERR disk full"));
        }
        assertThat(mover.read()).startsWith(hangs ? "-IOERR timeout waiting for the store to commit" : "-ERR disk");
        awaitLog(hangs ? "has not ended after" : "a commit of the store has failed");
        assertThat(operator.call("INFO persistence"))
                .contains("uncommitted_slots:1", hangs ? "pending_commits:1" : "last_commit_status:err");
        assertThat(List.of(writer.read(), operator.call("GET b"), operator.call("SET {b}new 1")))
                .allMatch(reply -> reply.startsWith("-TRYAGAIN"));
        assertThat(operator.call("SET {b}stays 2") + operator.call("SET a 1")).isEqualTo("+OK+OK");

        if (!hangs) {
            from.nextCommit().completeExceptionally(new CommandException("ERR still full"));
            commit = from.nextCommit();
        }
        assertThat(operator.call("GET b")).startsWith("-TRYAGAIN");
        commit.complete(true);
        settle(source);
        assertThat(operator.call("GET b")).startsWith("-ASK");
        assertThat(operator.call("INFO persistence"))
                .contains("uncommitted_slots:0", "pending_commits:0", "last_commit_status:ok");
    }

    @Test
    void aCommitFromBeforeADeletionDoesNotEndItsGuard() throws Exception {
        from.put("b", "1");
        openSlot();
        from.delaysCommits = true;
        connect(source).write(restore("a"));
        CompletableFuture<Boolean> earlier = from.nextCommit();
        assertThat(operator.call(migrate("b").replace("60000", "1500"))).contains("to commit");
        earlier.complete(true);
        settle(source);
        assertThat(operator.call("GET b")).startsWith("-TRYAGAIN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SETSLOT",
                "SETSLOT x STABLE",
                "SETSLOT 3300 NONSENSE",
                "SETSLOT 3300 NODE unknown",
                "ADDSLOTS 1",
                "DELSLOTS 99999",
                "DELSLOTSRANGE 5 4",
                "FLUSHSLOTS",
                "RESET",
                "RESET WRONG",
                "REPLICATE unknown"
            })
    void anInvalidCommandWaitsForNoCommitAndPausesNothing(String command) throws Exception {
        from.put("b", "1");
        from.delaysCommits = true;
        PlainClient sender = send(source, "CLUSTER " + command);
        assertThat(from.commits).isEmpty();
        assertThat(sender.read()).startsWith("-ERR");
        assertThat(operator.call("SET b 2")).isEqualTo("+OK");
    }
}

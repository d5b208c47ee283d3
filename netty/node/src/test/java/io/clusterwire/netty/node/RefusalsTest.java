package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespText;
import io.clusterwire.testing.PlainClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that the node refuses never reaches the store. */
class RefusalsTest extends NodeFixture {
    /** The commands are separated by semicolons. The reply is that of the last one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        valkey-9.1.0 | MULTI; SET b; EXEC                | -EXECABORT Transaction discarded because of previous errors
        valkey-9.1.0 | MULTI; SET b 1; EXEC now          | -EXECABORT Transaction discarded because of: wrong number
        valkey-9.1.0 | MULTI; SET b 1; EXEC now; EXEC    | -ERR EXEC without MULTI
        valkey-9.1.0 | MULTI; SET b 1; SET a 1; EXEC     | -CROSSSLOT
        valkey-9.1.0 | MULTI; MULTI                      | -ERR Command 'multi' not allowed inside a transaction
        valkey-8.0.0 | MULTI; WATCH b                    | -ERR Command not allowed inside a transaction
        redis-8.0.0  | MULTI; MULTI                      | -ERR MULTI calls can not be nested
        valkey-9.1.0 | MULTI; MIGRATE h 1 b 0 0          | -ERR Command 'migrate' not allowed inside a transaction
        valkey-9.1.0 | MULTI; CLUSTER SETSLOT 1          | -ERR Command 'cluster' not allowed inside a transaction
        valkey-9.1.0 | SUBSCRIBE news; SET b 1           | -ERR Can't execute 'set'
        valkey-9.1.0 | SUBSCRIBE news; PING              | [pong
        valkey-9.1.0 | HELLO 3; SUBSCRIBE news; GET b    | nil
        valkey-9.1.0 | CLIENT NONSENSE                   | -ERR unknown subcommand
        valkey-9.1.0 | MULTI; NOSUCH                     | -ERR unknown command
        """)
    void theNodeChecksARequestAsServersDo(String version, String commands, String reply) throws Exception {
        ScriptedStore data = new ScriptedStore();
        PlainClient client = connect(serving(builder(data).options(NodeOptions.of(ServerVersion.parse(version)))));
        String last = null;
        for (String command : commands.split("; ", -1)) {
            last = client.call(command);
        }
        assertThat(last).startsWith(reply);
        assertThat(data.values).isEmpty();
    }

    @Test
    void redisReportsAnInvalidCommandBeforeTheMissingPassword() throws Exception {
        NodeOptions options = NodeOptions.of(ServerVersion.parse("redis-8.0.0"));
        ScriptedStore data = new ScriptedStore();
        data.isLoading = true;
        PlainClient client = connect(serving(builder(data).options(options).password("secret")));
        assertThat(client.call("SET b")).startsWith("-ERR wrong number");
        assertThat(client.call("SET b 1")).startsWith("-NOAUTH");
        client.call("AUTH secret");
        assertThat(client.call("SET b 1")).startsWith("-LOADING Redis");
    }

    @Test
    void valkeyReportsTheMissingPasswordFirst() throws Exception {
        PlainClient client = connect(serving(builder(new ScriptedStore()).password("secret")));
        assertThat(client.call("SET b")).startsWith("-NOAUTH");
    }

    @Test
    void aCommandWhoseKeysCannotBeFoundIsNotPassedOn() throws Exception {
        assertThat(connect(serving(builder())).call("GET")).startsWith("-ERR wrong number");
    }

    @Test
    void aStoreWithoutTransactionsGetsNoQueuedCommand() throws Exception {
        PlainClient client = connect(serving(builder(new Store() {
            @Override
            public void execute(Request request) {
                store.execute(request);
            }

            @Override
            public boolean exists(byte[] key) {
                return store.exists(key);
            }

            @Override
            public long count(int slot) {
                return store.count(slot);
            }

            @Override
            public List<byte[]> keys(int slot, int limit) {
                return store.keys(slot, limit);
            }

            @Override
            public void drop(int slot) {
                store.drop(slot);
            }

            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse("set 3 write 1 1 1");
            }
        })));
        assertThat(client.call("MULTI") + client.call("PING")).isEqualTo("+OK+QUEUED");
        assertThat(client.call("SET b 1")).contains("not a TransactionalStore");
    }

    @Test
    void aClientThatHasLeftIsNoSubscriber() throws Exception {
        NettyNode node = serving(builder());
        PlainClient subscriber = connect(node);
        subscriber.call("SUBSCRIBE news");
        subscriber.close();
        PlainClient publisher = connect(node);
        PlainClient.await(() -> publisher.call("PUBLISH news x").equals(":0"));
    }

    @Test
    void aKeyThatOnlyTheStoreDeclaresIsRouted() throws Exception {
        PlainClient client = connect(serving(builder(new ScriptedStore())));
        client.call("CLUSTER DELSLOTS 3300");
        assertThat(client.call("SLOWSET b 1")).startsWith("-CLUSTERDOWN");
    }

    @Test
    void aBrowserCannotSendCommands() throws Exception {
        PlainClient client = connect(serving(builder()));
        client.write("POST / HTTP/1.1\r\nSET b 1\r\n");
        assertThat(client.read()).isEqualTo(PlainClient.CLOSED);
        assertThat(store.values).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"GET b, cmd=get", "NOSUCH, cmd=NULL"})
    void onlyAKnownCommandIsListedAsTheLastOfAClient(String command, String listed) throws Exception {
        NettyNode node = serving(builder());
        connect(node).call(command);
        assertThat(connect(node).call("CLIENT LIST")).contains(listed);
    }

    @Test
    void aSecondLateReplyIsRefusedAndCountsAsNoKey() throws Exception {
        PlainClient client = connect(serving(builder(new TestStore() {
            @Override
            public void execute(Request request) {
                request.replyLater(CompletableFuture.completedFuture(RespText.simple("OK")));
                request.replyLater(late);
            }
        })));
        assertThat(client.call("SET b 1")).isEqualTo("+OK");
        PlainClient.await(() -> client.call("CLUSTER COUNTKEYSINSLOT 3300").equals(":0"));
    }

    @ParameterizedTest
    @CsvSource({"CLIENT NONSENSE, -ERR unknown subcommand", "GET, -ERR wrong number"})
    void aStoreThatAcceptsEverythingGetsNoInvalidCommand(String command, String error) throws Exception {
        PlainClient client = connect(serving(builder(new TestStore() {
            @Override
            public void execute(Request request) {
                request.reply().simpleString("OK");
            }
        })));
        assertThat(client.call(command)).startsWith(error);
    }
}

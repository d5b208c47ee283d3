package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.PlainClient;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a store declares or writes, its keys are routed and each request gets one reply. */
class ForeignCodeTest extends NodeFixture {
    private RespWriter keptWriter;

    private Store store(String declaration, Consumer<Request> code) {
        return new TestStore() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse(declaration);
            }

            @Override
            public void execute(Request request) {
                code.accept(request);
            }
        };
    }

    /** No slot has an owner. */
    @ParameterizedTest
    @CsvSource({
        "merge -2 write 1 2 1, MERGE key",
        "save 3 write 1 1 1, SAVE key value",
        "copy 2 write 1 1 1, COPY key",
        "migrate 2 write 1 1 1, MIGRATE key",
        "eval 3 fast 1 1 1, EVAL key 0",
        "memory|usage 3 readonly 2 2 1, MEMORY USAGE key",
        "get 2, GET key"
    })
    void shouldRouteDeclaredKeys(String declaration, String request) throws Exception {
        NettyNode node =
                closing(builder(store(declaration, Request::replyUnknown)).start());
        assertThat(connect(node).call(request)).startsWith("-CLUSTERDOWN");
    }

    @Test
    void shouldRouteTheKeysOfServersAndOfTheDeclarationTogether() throws Exception {
        PlainClient client = connect(serving(builder(store(
                "get -2 readonly 1 -1 1\nmset -3 write 1 1 1",
                request -> request.reply().integer(request.slot())))));
        assertThat(client.call("GET a b")).startsWith("-CROSSSLOT");
        assertThat(client.call("MSET a 1 b 2")).startsWith("-CROSSSLOT");
        assertThat(client.call("GET b {b}2")).isEqualTo(":3300");
        assertThatThrownBy(builder(store("save -2 write,movablekeys", Request::replyUnknown))::start)
                .hasMessageContaining("cannot be routed");
    }

    private void misbehave(Request request) {
        switch (request.text(1)) {
            case "twice" -> request.reply().nullValue().integer(1);
            case "short" -> request.reply().array(2).integer(1);
            case "long" -> request.reply().map(1).integer(1).integer(2).integer(3);
            case "command" -> request.reply().command(2).argument("a");
            case "bytes" -> request.reply().encoded(Unpooled.copiedBuffer("?\r\n", UTF_8), 0, 3);
            case "push" -> request.reply().push(1).bulkString("news");
            case "both" -> {
                request.reply().integer(1);
                request.replyLater(CompletableFuture.completedFuture(RespScalar.of(2L)));
            }
            case "keep" -> keptWriter = request.reply().integer(1);
            case "kept" -> keptWriter.integer(1);
            default -> request.reply().push(1).bulkString("news").integer(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"twice", "short", "long", "command", "bytes", "push", "kept"})
    void shouldReplaceWrongOutputByOneError(String mistake) throws Exception {
        PlainClient client = connect(serving(builder(store("do 2", this::misbehave))));
        client.call("HELLO 3");
        client.write("DO keep\r\nDO " + mistake + "\r\nMULTI\r\nDO " + mistake + "\r\nPING\r\nEXEC\r\nPING\r\n");
        String error = "-ERR 'do' failed: see the log of the node";
        for (String reply : List.of(":1", error, "+OK", "+QUEUED", "+QUEUED", "[" + error + ", +PONG]", "+PONG")) {
            assertThat(client.read()).isEqualTo(reply);
        }
    }

    @Test
    void shouldAllowPushesAndSendOnlyTheLateOneOfTwoReplies() throws Exception {
        PlainClient client = connect(serving(builder(store("do 2", this::misbehave))));
        client.call("HELLO 3");
        client.write("DO both\r\nDO right\r\nPING\r\n");
        assertThat(client.read() + client.read() + client.read() + client.read())
                .isEqualTo(":2[news]:1+PONG");
    }

    @ParameterizedTest
    @CsvSource({"0, -ERR 'exec' failed: see the log of the node", "2, [+OK]"})
    void shouldRunATransactionAtMostOnce(int runs, String reply) throws Exception {
        PlainClient client = connect(serving(builder(new TestStore() {
            @Override
            public void transaction(Runnable commands) {
                IntStream.range(0, runs).forEach(run -> commands.run());
            }
        })));
        client.write("MULTI\r\nSET k v\r\nEXEC\r\nPING\r\n");
        assertThat(client.read() + client.read() + client.read() + client.read())
                .isEqualTo("+OK+QUEUED" + reply + "+PONG");
    }

    @Test
    void shouldLetAStoreKeepItsRequests() throws Exception {
        List<Request> kept = new CopyOnWriteArrayList<>();
        PlainClient client =
                connect(serving(builder(store("do 2", request -> request.reply().integer(kept.add(request) ? 1 : 0)))));
        client.call("DO first");
        client.call("DO second");
        assertThat(kept).extracting(request -> request.text(1)).containsExactly("first", "second");
    }

    /** As {@code valkey-cli --cluster fix} sends them. */
    @Test
    void shouldRunClusterCommandsInATransactionForAnyStore() throws Exception {
        Store transactional = store("get 2 readonly 1 1 1", Request::replyUnknown);
        Store plain = (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, method, arguments) -> method.invoke(transactional, arguments));
        PlainClient client = connect(serving(builder(plain)));
        for (String command :
                List.of("MULTI", "CLUSTER DELSLOTS 1", "CLUSTER ADDSLOTS 1", "CLUSTER SETSLOT 1 STABLE")) {
            assertThat(client.call(command)).startsWith("+");
        }
        assertThat(client.call("EXEC")).isEqualTo("[+OK, +OK, +OK]");
        client.call("MULTI");
        assertThat(client.call("GET k")).contains("not a TransactionalStore");
        assertThat(client.call("EXEC")).startsWith("-EXECABORT");
    }
}

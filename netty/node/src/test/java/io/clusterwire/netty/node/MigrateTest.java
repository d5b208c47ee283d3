package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespText;
import io.clusterwire.testing.PlainClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes that each own all slots. The keys b and {b}… are in slot 3300. */
class MigrateTest extends NodeFixture {
    /** Cannot read keys that end with "stream", and refuses those that end with "refused". */
    private static class Movable extends TestStore implements MigratingStore {
        final Map<String, Long> expiries = new ConcurrentHashMap<>();

        @Override
        public StoredValue read(byte[] key) {
            String name = new String(key, UTF_8);
            if (name.endsWith("stream")) {
                throw new CommandException("ERR streams cannot move");
            }
            return values.containsKey(name)
                    ? StoredValue.ofString(values.get(name)).withExpiry(expiries.getOrDefault(name, -1L))
                    : null;
        }

        @Override
        public void write(byte[] key, StoredValue value) {
            String name = new String(key, UTF_8);
            if (name.endsWith("refused")) {
                throw new CommandException("ERR not here");
            }
            values.put(name, value.asString());
            expiries.put(name, value.expiresAt());
        }

        @Override
        public CompletionStage<?> whenDurable() {
            return CompletableFuture.completedStage(true);
        }

        @Override
        public void delete(byte[] key) {
            values.remove(new String(key, UTF_8));
        }
    }

    private final Movable from = new Movable();
    private final Movable to = new Movable();
    private NettyNode source;
    private NettyNode target;
    private PlainClient client;
    private String migrate;

    @BeforeEach
    void start() throws Exception {
        source = serving(builder(from));
        target = serving(builder(to));
        client = connect(source);
        migrate = "MIGRATE localhost " + target.address().getPort();
        client.call("SET b 1");
    }

    /** With a default, a store that saves later would compile, and lose keys in a crash. */
    @Test
    void shouldMakeEachStoreSayWhenItsKeysAreDurable() throws Exception {
        assertThat(MigratingStore.class.getMethod("whenDurable").isDefault()).isFalse();
        assertThat(Store.class.getMethod("whenDurable").isDefault()).isTrue();
    }

    @Test
    void shouldCopyReplaceAndMoveOverOneConnection() throws Exception {
        long expiry = System.currentTimeMillis() + 1_000_000;
        from.expiries.put("b", expiry);
        assertThat(client.call(migrate + " b 0 60000 COPY")).isEqualTo("+OK");
        assertThat(to.expiries.get("b")).isBetween(expiry, expiry + 60_000);
        client.call("SET b 2");
        assertThat(client.call(migrate + "  0 60000 REPLACE KEYS b b {b}none")).isEqualTo("+OK");
        assertThat(from.values).isEmpty();
        assertThat(connect(target).call("CLIENT ID")).isEqualTo(":2");
        assertThat(client.call(migrate + " b 0 60000")).isEqualTo("+NOKEY");
        client.call("SET b 3");
        assertThat(client.call(migrate + " b 0 60000")).contains("BUSYKEY");
        assertThat(client.call("GET b") + connect(target).call("GET b")).isEqualTo("32");
    }

    @Test
    void shouldLeaveWhatCannotMoveAndMoveTheRest() throws Exception {
        for (String key : List.of("{b}stream", "{b}refused", "{b}expired")) {
            client.call("SET " + key + " 1");
        }
        from.expiries.put("{b}expired", 1L);
        assertThat(client.call(migrate + "  0 60000 KEYS {b}refused {b}expired b"))
                .endsWith("replied with error: ERR not here");
        assertThat(client.call(migrate + " {b}stream 0 60000")).isEqualTo("-ERR streams cannot move");
        assertThat(from.values).containsOnlyKeys("{b}stream", "{b}refused");
        assertThat(to.values).containsOnlyKeys("b");
    }

    @Test
    void shouldAuthenticate() throws Exception {
        target.password("secret");
        assertThat(client.call(migrate + " b 0 60000")).contains("NOAUTH");
        assertThat(client.call(migrate + " b 0 60000 COPY AUTH secret")).isEqualTo("+OK");
        assertThat(client.call(migrate + " b 0 60000 REPLACE AUTH wrong")).contains("WRONGPASS");
        assertThat(client.call(migrate + " b 0 60000 REPLACE AUTH2 default secret"))
                .isEqualTo("+OK");
    }

    @Test
    void shouldHoldOnlyTheWritesOfTheSlot() throws Exception {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        target.pauseWrites(stalled);
        client.write(PlainClient.request(migrate + " b 0 60000"));
        PlainClient other = connect(source);
        PlainClient.await(() -> other.call("CLIENT LIST").contains("cmd=migrate"));
        PlainClient writer = connect(source);
        writer.write("PING\r\nSET b 2\r\n");
        assertThat(writer.read() + other.call("SET a 1") + other.call("GET b")).isEqualTo("+PONG+OK1");
        stalled.complete(null);
        assertThat(client.read() + writer.read() + other.call("GET b")).isEqualTo("+OK+OK2");
    }

    @Test
    void shouldStartAPauseOnlyWhenNoKeyIsLeaving() throws Exception {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        target.pauseWrites(stalled);
        client.write(PlainClient.request(migrate + " b 0 60000"));
        PlainClient other = connect(source);
        PlainClient.await(() -> other.call("CLIENT LIST").contains("cmd=migrate"));
        PlainClient operator = connect(source);
        operator.write("PING\r\nCLIENT PAUSE 600000 WRITE\r\nDBSIZE\r\n");
        assertThat(operator.read()).isEqualTo("+PONG");
        assertThat(source.isPaused()).isFalse();
        PlainClient writer = connect(source);
        writer.write("PING\r\nSET a 1\r\n");
        assertThat(writer.read()).isEqualTo("+PONG");
        stalled.complete(null);
        assertThat(client.read() + operator.read() + operator.read()).isEqualTo("+OK+OK:0");
        assertThat(source.isPaused()).isTrue();
        assertThat(other.call("GET a")).isEmpty();
        operator.call("CLIENT UNPAUSE");
        assertThat(writer.read()).isEqualTo("+OK");
    }

    @Test
    void shouldStartAPauseAfterAMigrateThatFails() throws Exception {
        target.pauseWrites(new CompletableFuture<>());
        client.write(PlainClient.request(migrate + " b 0 60000"));
        PlainClient operator = connect(source);
        PlainClient.await(() -> operator.call("CLIENT LIST").contains("cmd=migrate"));
        operator.write("PING\r\nCLIENT PAUSE 600000 WRITE\r\n");
        assertThat(operator.read()).isEqualTo("+PONG");
        target.kill();
        assertThat(client.read()).startsWith("-IOERR");
        assertThat(operator.read() + operator.call("GET b")).isEqualTo("+OK1");
        assertThat(source.isPaused()).isTrue();
    }

    @Test
    void shouldKeepTheKeyIfTheTargetIsSilentOrGone() throws Exception {
        target.pauseWrites(new CompletableFuture<>());
        assertThat(client.call(migrate + " b 0 50")).startsWith("-IOERR");
        target.kill();
        assertThat(client.call(migrate + " b 0 60000")).startsWith("-IOERR");
        assertThat(client.call("GET b") + client.call("SET b 2")).isEqualTo("1+OK");
    }

    @Test
    void shouldWaitForAnOutstandingWrite() throws Exception {
        connect(source).write("APPEND b late\r\n");
        PlainClient other = connect(source);
        PlainClient.await(() -> other.call("CLIENT LIST").contains("cmd=append"));
        assertThat(other.call(migrate + " b 0 20")).contains("to finish a write");
        other.call("PING");
        client.write(PlainClient.request(migrate + " b 0 60000"));
        PlainClient.await(() -> other.call("CLIENT LIST").contains("cmd=migrate"));
        from.late.complete(RespText.simple("OK"));
        assertThat(client.read() + connect(target).call("GET b")).isEqualTo("+OKlate");
    }

    @Test
    void shouldNameTheInterfaceOrLeaveTheCommandsToTheStore() throws Exception {
        NettyNode plain = serving(builder());
        assertThat(client.call("MIGRATE 127.0.0.1 " + plain.address().getPort() + " b 0 60000"))
                .contains("MigratingStore");
        NettyNode own = serving(builder(new Movable() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse("dump 2 readonly 1 1 1");
            }

            @Override
            public void execute(Request request) {
                request.reply().simpleString("own");
            }
        }));
        assertThat(connect(own).call("DUMP b")).isEqualTo("+own");
    }
}

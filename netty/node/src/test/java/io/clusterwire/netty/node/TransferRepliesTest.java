package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * MIGRATE deletes a key only after its target has confirmed that key. The test plays the target. The keys b and {b}…
 * are in slot 3300.
 */
class TransferRepliesTest extends NodeFixture {
    private static final int LIMIT_MILLIS = 60_000;

    private ScriptedStore from = new ScriptedStore();
    private NettyNode source;
    private PlainClient mover;
    private ServerSocket listener;
    private Socket target;
    private ReplyStream requests;

    @BeforeEach
    void listen() throws Exception {
        listener = closing(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        listener.setSoTimeout(LIMIT_MILLIS);
    }

    private void start() throws Exception {
        from.put("b", "1");
        from.put("{b}2", "2");
        source = serving(builder(from));
        mover = connect(source);
    }

    private void migrate(String rest) throws Exception {
        if (source == null) {
            start();
        }
        mover.write(PlainClient.request("MIGRATE 127.0.0.1 " + listener.getLocalPort() + "  " + rest));
    }

    private void accept() throws IOException {
        target = closing(listener.accept());
        target.setSoTimeout(LIMIT_MILLIS);
        requests = new ReplyStream(target.getInputStream());
    }

    private List<String> request() throws IOException {
        return ReplyDecoder.listOf(ReplyDecoder.BYTES).decode(requests.read()).stream()
                .map(word -> new String(word, ISO_8859_1))
                .toList();
    }

    private void reply(String... lines) throws IOException {
        target.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(ISO_8859_1));
    }

    private void assertClosed() {
        assertThatThrownBy(requests::read)
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @ParameterizedTest
    @CsvSource({"-ERR full, ERR full", ":1, INTEGER", "+QUEUED, SIMPLE_STRING"})
    void onlyOkConfirmsAKey(String reply, String shown) throws Exception {
        migrate("0 60000 KEYS b {b}2");
        accept();
        assertThat(request()).startsWith("RESTORE-ASKING", "b", "0").hasSize(4);
        assertThat(request()).startsWith("RESTORE-ASKING", "{b}2");

        reply(reply, "+OK");

        assertThat(mover.read()).isEqualTo("-ERR Target instance replied with error: " + shown);
        assertThat(from.values).containsOnlyKeys("b");
        assertClosed();
    }

    @ParameterizedTest
    @CsvSource({"+OK, -IOERR, 1", "-ERR full, -ERR Target instance, 2"})
    void aKeyWithoutAReplyStays(String first, String error, int keysLeft) throws Exception {
        migrate("0 60000 KEYS b {b}2");
        accept();
        request();
        request();

        reply(first);
        target.close();

        assertThat(mover.read()).startsWith(error);
        assertThat(from.values).containsKey("{b}2").hasSize(keysLeft);
    }

    @Test
    void aConnectionOnWhichAReplyIsMissingIsNotUsedAgain() throws Exception {
        migrate("0 60000 COPY KEYS b");
        accept();
        request();
        reply("+OK");
        assertThat(mover.read()).isEqualTo("+OK");

        migrate("0 50 KEYS b");

        assertThat(mover.read()).startsWith("-IOERR error or timeout reading");
        request();
        assertClosed();
        assertThat(from.values).hasSize(2);
    }

    @Test
    void noKeyIsSentBeforeAuthAndSelectHaveSucceeded() throws Exception {
        migrate("3 60000 AUTH secret KEYS b");
        accept();
        assertThat(request()).containsExactly("AUTH", "secret");
        assertThat(request()).containsExactly("SELECT", "3");

        reply("+OK");
        assertThat(connect(source).call("PING")).isEqualTo("+PONG");
        ShardFixture.settle(source);
        reply("-ERR no such database");

        assertThat(mover.read()).endsWith("ERR no such database");
        assertClosed();
        assertThat(from.values).hasSize(2);
    }

    @Test
    void largeValuesArriveWhole() throws Exception {
        start();
        String large = "x".repeat(200_000);
        from.put("b", large);
        from.put("{b}2", large);
        from.put("{b}3", "small");
        migrate("0 60000 KEYS b {b}2 {b}3");
        accept();

        assertThat(request().get(3)).contains(large);
        reply("+OK");
        assertThat(request().get(3)).contains(large);
        assertThat(request()).startsWith("RESTORE-ASKING", "{b}3");
        reply("+OK", "+OK");

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(from.values).isEmpty();
    }

    /**
     * The first value is larger than the buffers of the sockets, so the second key is not sent while the test does not
     * read.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeyThatIsNotSentYetIsNeitherForgottenNorConfirmed(boolean repliesTwice) throws Exception {
        start();
        from.put("b", "x".repeat(16 << 20));
        migrate("0 60000 KEYS b {b}2");
        accept();
        PlainClient.await(() -> target.getInputStream().available() > 0);

        reply("+OK");
        PlainClient.await(() -> !from.values.containsKey("b"));
        if (!repliesTwice) {
            request();
            assertThat(request()).startsWith("RESTORE-ASKING", "{b}2");
        }
        reply("+OK");

        assertThat(mover.read()).endsWith(repliesTwice ? "a reply without a request" : "+OK");
        assertThat(from.values).hasSize(repliesTwice ? 1 : 0);
    }

    @Test
    void aTimeToLiveIsSentAsADuration() throws Exception {
        start();
        from.values.put("b", from.values.get("b").withExpiry(System.currentTimeMillis() + 1_000_000));
        migrate("0 60000 KEYS b");
        accept();

        List<String> restore = request();

        assertThat(restore).hasSize(4);
        assertThat(Long.parseLong(restore.get(2))).isBetween(1L, 1_000_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "COPY "})
    void anExpiredKeyIsNotSentAndOnlyAMoveDeletesIt(String copy) throws Exception {
        start();
        from.values.put("b", from.values.get("b").withExpiry(1));
        migrate("0 60000 " + copy + "KEYS b {b}2");
        accept();

        assertThat(request()).startsWith("RESTORE-ASKING", "{b}2");
        reply("+OK");

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(from.values).hasSize(copy.isEmpty() ? 0 : 2);
    }

    @Test
    void aKeyThatTheStoreListsAlthoughItIsGoneIsDeleted() throws Exception {
        from = new ScriptedStore() {
            @Override
            public boolean exists(byte[] key) {
                return false;
            }
        };
        migrate("0 60000 KEYS b");

        assertThat(mover.read()).isEqualTo("+NOKEY");
        assertThat(from.values).containsOnlyKeys("{b}2");
    }

    @Test
    void aKeyThatExistsButHasNoValueIsNotTakenForExpired() throws Exception {
        from = new ScriptedStore() {
            @Override
            public boolean exists(byte[] key) {
                return true;
            }

            @Override
            public StoredValue read(byte[] key) {
                return null;
            }
        };
        migrate("0 60000 KEYS b");

        assertThat(mover.read()).startsWith("-ERR");
        assertThat(from.values).hasSize(2);
        awaitLog("has returned null for a key that exists");
    }

    @Test
    void aCopyNeedsNoCommit() throws Exception {
        from.delaysCommits = true;
        migrate("0 60000 COPY KEYS b");
        accept();
        request();

        reply("+OK");

        assertThat(mover.read()).isEqualTo("+OK");
        assertThat(from.commits).isEmpty();
    }

    @Test
    void aTargetThatRefusesTheConnectionIsUnreachable() throws Exception {
        listener.close();
        migrate("0 60000 KEYS b");
        assertThat(mover.read()).isEqualTo("-IOERR error or timeout connecting to the client");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP {b}none b 0", "BLMOVE b {b}none LEFT LEFT 0"})
    void aSortedSetWaitsForThePopThatIsAboutToTakeFromIt(String pop) throws Exception {
        start();
        from.values.put("b", StoredValue.ofSortedSet(Map.of(ByteBuffer.allocate(1), 1.0)));
        connect(source).write(pop + "\r\n");
        assertThat(from.nextReply()).isNotDone();

        migrate("0 20 KEYS b");

        assertThat(mover.read()).contains("waiting for the store");
    }

    @Test
    void aListWaitsForThePopThatIsAboutToTakeFromIt() throws Exception {
        start();
        from.values.put("b", StoredValue.ofList(List.of(new byte[1])));
        connect(source).write("BLPOP b 0\r\n");
        assertThat(from.nextReply()).isNotDone();

        migrate("0 20 KEYS b");

        assertThat(mover.read()).contains("waiting for the store");
    }

    @Test
    void aKeyThatCannotBeReadWaitsForNoPop() throws Exception {
        from = new ScriptedStore() {
            @Override
            public boolean exists(byte[] key) {
                return true;
            }

            @Override
            public StoredValue read(byte[] key) {
                throw new CommandException("ERR streams cannot move");
            }
        };
        start();
        connect(source).write("BLPOP b 0\r\n");
        assertThat(from.nextReply()).isNotDone();

        migrate("0 60000 KEYS b");

        assertThat(mover.read()).isEqualTo("-ERR streams cannot move");
    }

    @Test
    void aConnectionWithAnIncompleteRequestIsNotUsedAgain() throws Exception {
        start();
        from.put("b", "x".repeat(16 << 20));
        migrate("0 60000 KEYS b");
        accept();
        PlainClient.await(() -> target.getInputStream().available() > 0);
        reply("+OK");
        assertThat(mover.read()).isEqualTo("+OK");

        migrate("0 60000 KEYS {b}2");
        accept();

        assertThat(request()).startsWith("RESTORE-ASKING", "{b}2");
    }

    @Test
    void aTransferThatHasTimedOutDoesNotStartLater() throws Exception {
        start();
        PlainClient writer = connect(source);
        writer.write("SLOWSET b 2\r\n");
        CompletableFuture<RespValue> written = from.nextReply();
        migrate("0 20 KEYS b");
        assertThat(mover.read()).contains("waiting for the store");

        written.complete(RespText.simple("OK"));
        assertThat(writer.read()).isEqualTo("+OK");
        migrate("0 60000 KEYS {b}2");
        accept();

        assertThat(request()).startsWith("RESTORE-ASKING", "{b}2");
    }
}

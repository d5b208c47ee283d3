package io.clusterwire.netty.node;

import static io.clusterwire.testing.PlainClient.CLOSED;
import static io.clusterwire.testing.PlainClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With 8 MiB for all clients, only the connection that exceeds a limit suffers. */
class LimitsTest extends NodeFixture {
    private static final String LARGE = "x".repeat(1 << 19);
    private NettyNode node;
    private PlainClient client;
    private PlainClient other;

    @BeforeEach
    void start() throws Exception {
        node = serving(builder().clientMemory(8 << 20).maxClients(8));
        client = connect(node);
        other = connect(node);
        other.call("SET k " + LARGE);
    }

    @AfterEach
    void othersAreServed() throws IOException {
        assertThat(other.call("GET k")).hasSameSizeAs(LARGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*2\r\n$4\r\nAUTH\r\n$16385\r\n", "*11\r\n"})
    void shouldRefuseLargeRequestsBeforeAuth(String start) throws IOException {
        node.password("secret");
        PlainClient anonymous = connect(node);
        anonymous.write(start);
        assertThat(anonymous.read()).startsWith("-ERR Protocol error: unauthenticated");
        assertThat(anonymous.read()).isEqualTo(CLOSED);
    }

    @Test
    void shouldRefuseALargeArgumentAtItsHeader() throws IOException {
        client.write("PING\r\n*2\r\n$4\r\nECHO\r\n$4194305\r\n");
        assertThat(client.read() + client.read() + client.read())
                .isEqualTo("+PONG-ERR Protocol error: invalid bulk length" + CLOSED);
    }

    @Test
    void shouldCloseARequestOfManyLargeArguments() throws Exception {
        assertThat(client.call("SET k" + (" " + LARGE).repeat(12))).isEqualTo(CLOSED);
        awaitLog("more than 4194304 bytes");
    }

    @Test
    void shouldExecuteAPipelineOnlyAsFastAsItsRepliesAreRead() throws IOException {
        client.write("GET k\r\n".repeat(100) + "SET last 1\r\nQUIT\r\n");
        client.read();
        assertThat(other.call("GET last")).isEmpty();
        for (int i = 1; i < 100; i++) {
            assertThat(client.read()).hasSameSizeAs(LARGE);
        }
        assertThat(client.read() + client.read() + client.read()).isEqualTo("+OK+OK" + CLOSED);
    }

    @Test
    void shouldCloseASubscriberThatDoesNotRead() throws IOException {
        client.call("SUBSCRIBE news");
        int sent = 0;
        while (sent < 100 && other.call("PUBLISH news " + LARGE).equals(":1")) {
            sent++;
        }
        assertThat(sent).isBetween(8, 99);
    }

    @Test
    void shouldFinishATransactionWhoseReplyIsTooLarge() throws Exception {
        client.write("MULTI\r\n" + "GET k\r\n".repeat(40) + "SET {k}last 1\r\nEXEC\r\n");
        awaitLog("its reply has more than");
        assertThat(other.call("GET {k}last")).isEqualTo("1");
    }

    /** The limit is 18 MiB and 128 KiB. A buffer of 16 MiB that grew by a quarter would exceed it. */
    @Test
    void shouldSendAReplyJustBelowALimitAbove16MiB() throws Exception {
        PlainClient large = connect(serving(builder().clientMemory(36 << 20)));
        large.call("SET k " + LARGE);
        large.write("MULTI\r\n" + "GET k\r\n".repeat(36) + "EXEC\r\n");
        for (int i = 0; i <= 36; i++) {
            assertThat(large.read()).isIn("+OK", "+QUEUED");
        }
        assertThat(large.read().chars().filter(c -> c == 'x').count()).isEqualTo(36L * LARGE.length());
    }

    @ParameterizedTest
    @CsvSource({"MULTI, SET k", "PING, WATCH", "PING, SUBSCRIBE"})
    void shouldCountWhatAClientLeavesAtTheNode(String first, String repeated) throws IOException {
        client.call(first);
        int sent = 0;
        while (sent < 40 && !client.call(repeated + " " + sent + LARGE).equals(CLOSED)) {
            sent++;
        }
        assertThat(sent).isBetween(8, 16);
    }

    @Test
    void shouldCountIncompleteRequestsOfAllClients() throws Exception {
        for (int i = 0; i < 4; i++) {
            connect(node).write("*2\r\n$4\r\nECHO\r\n$4000000\r\n" + LARGE.repeat(6));
        }
        awaitLog("for all connections");
    }

    @Test
    void shouldTakeManySubscriptionsAndFreeTheirMemory() throws IOException {
        String channels = IntStream.range(0, 20_000).mapToObj(i -> " c" + i).collect(Collectors.joining());
        for (int round = 0; round < 2; round++) {
            client.write(request("SUBSCRIBE" + channels));
            for (int i = 1; i < 20_000; i++) {
                client.read();
            }
            assertThat(client.read()).isEqualTo("[subscribe, c19999, :20000]");
            assertThat(client.call("RESET")).isEqualTo("+RESET");
        }
    }

    @Test
    void shouldTellAClientThatThereAreTooMany() throws IOException {
        for (int i = 2; i < 8; i++) {
            assertThat(connect(node).call("PING")).isEqualTo("+PONG");
        }
        assertThat(connect(node).read()).isEqualTo("-ERR max number of clients reached");
    }

    @Test
    void shouldExecuteNothingOfAnHttpRequest() throws IOException {
        client.write("POST / HTTP/1.1\r\nHost: localhost\r\n\r\nSET k v\r\n");
        assertThat(client.read()).isEqualTo(CLOSED);
        assertThat(store.values.get("k")).hasSize(LARGE.length());
    }
}

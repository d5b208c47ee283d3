package io.clusterwire.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCoreTest {
    private static final String TOPOLOGY = "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n+node\r\n:7000\r\n";

    private final ClientCore<String> core = new Scenario(ClientOptions.DEFAULT).core;

    @ParameterizedTest
    @ValueSource(strings = {"", "*2\r\n$3\r\nGET\r\n", "*x\r\n", "*1\r\n$5\r\nMULTI\r\n*2\r\n$3\r\nGET\r\n$1\r\na\r\n"})
    void endsWhatIsNoWholeCommand(String bytes) {
        core.submit("x", Unpooled.copiedBuffer(bytes, US_ASCII), 0);
        assertFailure(Reason.UNSUPPORTED);
    }

    @Test
    void endsCommandsWithoutWordsAndWithMissingOnes() {
        core.submit("x", 0);
        assertFailure(Reason.UNSUPPORTED);
        core.submit("x", 0, "GET", null);
        assertFailure(Reason.UNSUPPORTED);
    }

    @Test
    void endsCommandsOfSessionsThatAreNotOpen() {
        core.submit("x", command("GET", "a"), CallOptions.DEFAULT, 7, 0);
        assertFailure(Reason.UNSUPPORTED);
    }

    @Test
    void limitsCommandsThatWaitForTheNodes() {
        ClientCore<String> client = new ClientCore<>(
                ClientOptions.DEFAULT
                        .withMaxUnfinishedCommands(1)
                        .withMaxUnfinishedPerNode(1)
                        .withMaxUnfinishedBytes(1_000),
                List.of(InetSocketAddress.createUnresolved("node", 7000)),
                1,
                0);
        client.submit("first", 0, "DBSIZE");
        client.submit("second", 0, "DBSIZE");
        assertEquals(Event.FAILURE, client.next());
        assertEquals("second", client.call());
        assertEquals(Reason.OVERLOAD, client.failure().reason());
    }

    @Test
    void acceptsTheLongestTimes() {
        Duration forever = ChronoUnit.FOREVER.getDuration();
        Scenario scenario = new Scenario(ClientOptions.DEFAULT.withTimeout(forever)).run();
        scenario.call("GET a1", CallOptions.DEFAULT.withTimeout(forever));
        scenario.call("BLPOP d2 1e30", CallOptions.DEFAULT);
        scenario.expect(List.of("A: GET a1", "A: BLPOP d2 1e30"));
    }

    @Test
    void acceptsMoreConnectionsThanSlots() {
        new Scenario(ClientOptions.DEFAULT.withConnectionsPerNode(Integer.MAX_VALUE))
                .run()
                .call("GET a1", CallOptions.DEFAULT)
                .expect(List.of("A: GET a1"));
    }

    private void assertFailure(Reason expected) {
        Event event = core.next();
        while (event == Event.OPEN) {
            event = core.next();
        }
        assertEquals(Event.FAILURE, event);
        assertEquals(expected, core.failure().reason());
    }

    private static ByteBuf command(String... words) {
        ByteBuf bytes = Unpooled.buffer();
        new RespWriter().wrap(bytes).command(words);
        return bytes;
    }

    @Test
    void givesUpAfterSixteenRedirections() {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT).run().call("GET a1", CallOptions.DEFAULT);
        for (int i = 0; i < 8; i++) {
            scenario.nodes.reply("A", "-MOVED a B");
            scenario.after(100).nodes.reply("B", "-MOVED a A");
            scenario.after(100);
        }
        scenario.nodes.reply("A", "-MOVED a B");
        scenario.expect(List.of("...", "GET a1 failed: TOO_MANY_REDIRECTIONS"));
    }

    @Test
    void knowsASeedAgainThatWasGivenAsAnUnresolvedIp() {
        InetSocketAddress seed = InetSocketAddress.createUnresolved("127.0.0.1", 7000);
        ClientCore<String> client = new ClientCore<>(ClientOptions.DEFAULT, List.of(seed), 1, 0);
        String topology = TOPOLOGY.replace("node", "127.0.0.1");
        for (String reply : List.of("%0\r\n", topology)) {
            assertEquals(reply.equals(topology) ? Event.OUTPUT : Event.OPEN, client.next());
            client.connected(client.link(), 0);
            client.next();
            client.writeTo(Unpooled.buffer());
            client.received(client.link(), Unpooled.copiedBuffer(reply, US_ASCII), 0);
        }
        assertEquals(Event.NONE, client.next());
    }

    @Test
    void joinsTheBytesOfRepliesThatArriveInPieces() {
        ClientCore<String> client = new ClientCore<>(
                ClientOptions.DEFAULT, List.of(InetSocketAddress.createUnresolved("node", 7000)), 1, 0);
        assertEquals(Event.OPEN, client.next());
        int link = client.link();
        client.connected(link, 0);
        takeReplies(client);
        List<String> replies = new ArrayList<>();
        for (String reply : List.of("%0\r\n", TOPOLOGY, "$5\r\nhello\r\n$5\r\nworld\r\n")) {
            if (reply.startsWith("$")) {
                client.submit("first", 0, "GET", "a");
                client.submit("second", 0, "GET", "a");
                takeReplies(client);
            }
            for (String piece : reply.split("(?s)(?<=\\G.{3})", -1)) {
                client.received(link, Unpooled.copiedBuffer(piece, US_ASCII), 0);
                replies.addAll(takeReplies(client));
            }
        }
        assertEquals(List.of("first hello", "second world"), replies);
    }

    private static List<String> takeReplies(ClientCore<String> client) {
        List<String> replies = new ArrayList<>();
        for (Event event = client.next(); event != Event.NONE; event = client.next()) {
            if (event == Event.OUTPUT) {
                client.writeTo(Unpooled.buffer());
            } else {
                replies.add(client.call() + " " + client.replyValue().text());
            }
        }
        return replies;
    }

    @Test
    void needsASeed() {
        assertThrows(
                IllegalArgumentException.class, () -> new ClientCore<String>(ClientOptions.DEFAULT, List.of(), 1, 0));
    }

    @Test
    void refusesMoreBytesThanItsLimit() {
        // The first command has 70 bytes, the second 30.
        String first = "SET a1 " + "x".repeat(40);
        Scenario scenario = new Scenario(ClientOptions.DEFAULT
                        .withMaxUnfinishedCommands(10)
                        .withMaxUnfinishedPerNode(10)
                        .withMaxUnfinishedBytes(100))
                .run();
        scenario.call(first, CallOptions.DEFAULT).call("SET a1 y", CallOptions.DEFAULT);
        scenario.expect(List.of("A: " + first, "A: SET a1 y"));
        scenario.call("PING", CallOptions.DEFAULT).expect(List.of("PING failed: OVERLOAD"));
    }

    @Test
    void reportsNothingThatTheLastEventIsNotAbout() {
        assertThrows(IllegalStateException.class, core::call);
        assertThrows(IllegalStateException.class, core::failure);
        assertThrows(IllegalStateException.class, core::link);
        assertThrows(IllegalArgumentException.class, () -> core.closeSession(1));
    }

    @Test
    void namesTheNodes() {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT);
        assertEquals(List.of("A"), names(scenario));
        assertEquals(List.of("A", "A2", "B", "C"), names(scenario.run()));
    }

    private static List<String> names(Scenario scenario) {
        return scenario.core.nodes().stream()
                .map(InetSocketAddress::getHostString)
                .sorted()
                .toList();
    }
}

package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.resp.RespText;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/** A client that does not support clusters uses one through the proxy. */
@Live
@Tag("long")
class ProxyIT {

    @AutoClose
    private static TestCluster cluster;

    /** Longer than the proxy tries a command. */
    private static final int TIMEOUT_MILLIS = 30_000;

    private ClusterProxy proxy;
    private Jedis client;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder().replicas(0).start();
    }

    @BeforeEach
    void connect() throws IOException {
        proxy = new ClusterProxy(0, List.of(LiveServers.address(cluster.node(0))));
        client = new Jedis("127.0.0.1", proxy.port(), TIMEOUT_MILLIS);
        client.flushAll();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
        proxy.close();
    }

    @Test
    void keysOfAllSlotsCanBeUsed() {
        for (int i = 0; i < 300; i++) {
            client.set("key:" + i, "value " + i);
        }
        assertThat(client.dbSize()).isEqualTo(300);
        assertThat(client.keys("key:*")).hasSize(300);
        assertThat(client.get("key:299")).isEqualTo("value 299");
    }

    @Test
    void commandsForSeveralSlotsAreSplitAndTheirRepliesMerged() {
        assertThat(client.mset("a", "1", "b", "2", "c", "3")).isEqualTo("OK");
        assertThat(client.mget("c", "none", "a", "b")).containsExactly("3", null, "1", "2");
        assertThat(client.del("a", "b", "none")).isEqualTo(2);
        assertThatThrownBy(() -> client.sunion("a", "b")).hasMessageContaining("CROSSSLOT");
    }

    @ParameterizedTest
    @CsvSource({"EXEC, -EXECABORT .*", "EXEC NX a, -EXECABORT .*", "DISCARD, [+]OK", "RESET, [+]RESET"})
    void noCommandOfATransactionIsExecuted(String end, String reply) throws IOException {
        List<String> refused = List.of(
                "INCR a", "MULTI", "WATCH a", "HELLO 3", "PING", "DISCARD now", "RESET now", "DEL a b", "FLUSHALL");
        assertThat(exchange("INCR a\r\nMULTI\r\n" + String.join("\r\n", refused) + "\r\n" + end + "\r\nINCR a\r\n"))
                .matches(":1\r\n[+]OK\r\n(-ERR .*\r\n){" + refused.size() + "}" + reply + "\r\n:2\r\n");
    }

    @Test
    void aTransactionEndsWithItsConnectionAndResetEndsResp3() throws IOException {
        assertThat(exchange("MULTI\r\nINCR a\r\nQUIT\r\nINCR a\r\n")).matches("[+]OK\r\n-ERR .*\r\n[+]OK\r\n");
        assertThat(exchange("HELLO 3\r\nRESET\r\nGET a\r\n")).endsWith("+RESET\r\n$-1\r\n");
    }

    @Test
    void repliesToAPipelineComeInOrder() {
        Pipeline pipeline = client.pipelined();
        List<Response<?>> replies = new ArrayList<>();
        List<Object> expected = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            replies.add(pipeline.set("key:" + i, "v" + i));
            expected.add("OK");
            replies.add(pipeline.mget("key:" + i, "key:" + (i - 1)));
            expected.add(i == 0 ? Arrays.asList("v0", null) : List.of("v" + i, "v" + (i - 1)));
            replies.add(pipeline.sunion("x", "y"));
            expected.add("CROSSSLOT");
        }
        pipeline.sync();
        for (int i = 0; i < replies.size(); i++) {
            if (expected.get(i).equals("CROSSSLOT")) {
                assertThatThrownBy(replies.get(i)::get).hasMessageContaining("CROSSSLOT");
            } else {
                assertThat(replies.get(i).get()).isEqualTo(expected.get(i));
            }
        }
    }

    @Test
    void aReadSurvivesALostConnection() {
        client.set("key", "value");
        cluster.nodes().forEach(TestNode::closeClients);
        assertThat(client.get("key")).isEqualTo("value");
    }

    @Test
    void aClientThatDoesNotReadIsNotServedUntilItDoes() throws IOException {
        client.set("large", "x".repeat(1 << 20));
        try (Connection slow = new Connection(new Address("127.0.0.1", proxy.port()), Duration.ofMinutes(1))) {
            for (int i = 0; i < 300; i++) {
                slow.send(out -> out.command("INCR", "served").command("GET", "large"));
            }
            slow.flush();
            for (int i = 0; i < 600; i++) {
                assertThat(client.incrBy("served", 0)).isLessThan(100);
            }
            for (int i = 1; i <= 300; i++) {
                assertThat(slow.receive().longValue()).isEqualTo(i);
                assertThat(((RespText) slow.receive()).length()).isEqualTo(1 << 20);
            }
        }
    }

    @Test
    void requestsBeforeTheEndOfInputOrAnErrorAreAnswered() throws IOException {
        assertThat(exchange("INCR a\r\nINCR a\r\n")).isEqualTo(":1\r\n:2\r\n");
        assertThat(exchange("INCR a\r\n*x\r\nINCR a\r\n"))
                .startsWith(":3\r\n-ERR ")
                .endsWith(" at byte 8\r\n");
    }

    @Test
    void connectedClientsAreServedAfterClose() throws IOException {
        proxy.close();
        assertThat(client.incr("a")).isEqualTo(1);
    }

    @Test
    void repliesToALongPipelineSurviveItsEnd() throws IOException {
        StringBuilder requests = new StringBuilder();
        StringBuilder replies = new StringBuilder();
        for (int i = 0; i < 2_000; i++) {
            requests.append("INCR key:" + i % 10 + "\r\n");
            replies.append(":" + (i / 10 + 1) + "\r\n");
        }
        for (String end : List.of("", "*2\r\n$3\r\nGET", "POST / HTTP/1.1\r\nINCR late\r\n")) {
            assertThat(exchange(requests + end)).isEqualTo(replies.toString());
            assertThat(client.flushAll()).isEqualTo("OK");
        }
        assertThat(exchange(requests + "*x\r\n")).startsWith(replies + "-ERR ").hasLineCount(2_001);
    }

    @Test
    void nothingIsExecutedAfterQuitOrHttp() throws IOException {
        assertThat(exchange("INCR a\r\nQUIT\r\nINCR late\r\n")).isEqualTo(":1\r\n+OK\r\n");
        assertThat(exchange("*1\r\n$4\r\nPOST\r\nINCR late\r\n")).isEmpty();
        assertThat(client.exists("late")).isFalse();
    }

    @Test
    void inlineRequestsHaveOneSyntaxOnAllServers() throws IOException {
        assertThat(exchange("\r\nSET \"a b\"c 'x y'\n*0\r\nGET \"a bc\"\r\n")).isEqualTo("+OK\r\n$3\r\nx y\r\n");
    }

    @Test
    void theProxyAnswersCommandsAboutTheConnection() throws IOException {
        assertThat(exchange("INCR a\r\nPING\r\nping hi\r\nSELECT 0\r\nCLIENT SETINFO lib-name x\r\nINCR a\r\n"))
                .isEqualTo(":1\r\n+PONG\r\n$2\r\nhi\r\n+OK\r\n+OK\r\n:2\r\n");
        for (String refused : List.of(
                "EXEC",
                "DISCARD",
                "WATCH a",
                "PING a b",
                "SELECT 1",
                "HELLO 4",
                "HELLO 3 AUTH a b",
                "HELLO 3 SETNAME a",
                "BLPOP a 0",
                "WAIT 1 0")) {
            assertThat(exchange("GET none\r\n" + refused + "\r\nGET none\r\n"))
                    .matches("\\$-1\r\n-(ERR|NOPROTO) .*\r\n\\$-1\r\n");
        }
    }

    @Test
    void eachReplyHasTheShapeOfTheClientsProtocol() throws IOException {
        String read = "ZRANGE z 0 -1 WITHSCORES\r\nMGET a b\r\n";
        String resp2 = "*2\r\n$1\r\nm\r\n$3\r\n1.5\r\n*2\r\n$-1\r\n$-1\r\n";
        String resp3 = "*1\r\n*2\r\n$1\r\nm\r\n,1.5\r\n*2\r\n_\r\n_\r\n";
        assertThat(exchange("ZADD z 1.5 m\r\n" + read + "HELLO 3\r\n" + read + "HELLO 2\r\n" + read))
                .startsWith(":1\r\n" + resp2 + "%7\r\n")
                .contains(resp3 + "*14\r\n")
                .endsWith(resp2);
    }

    @Test
    void reportsAreThoseOfOneServer() {
        assertThat(client.info()).startsWith("# Server");
        assertThat(client.memoryDoctor()).isNotEmpty();
        assertThat(client.latencyDoctor()).isNotEmpty();
        client.set("a", "in the last shard");
        assertThat(client.randomKey()).isEqualTo("a");
    }

    /** The keys a and b belong to different nodes. */
    @Test
    void commandsWithKeysRunAtOnceAndOthersAlone() throws IOException {
        TestNode paused = cluster.primaryOf("b");
        try (Connection pipeline = connect(proxy)) {
            for (int i = 0; i < 50; i++) {
                pipeline.call("GET", "a"); // widens the window
            }
            paused.text("CLIENT", "PAUSE", "60000", "WRITE");
            try {
                pipeline.send(out -> out.command("INCR", "b")
                        .command("INCR", "a")
                        .command("PUBLISH", "a", "done")
                        .command("INCR", "a"));
                pipeline.flush();
                cluster.await("the second command", () -> client.exists("a"));
                assertThat(client.get("a")).isEqualTo("1");
                assertThat(cluster.primaryOf("a").text("INFO", "commandstats")).doesNotContain("cmdstat_publish");
            } finally {
                paused.text("CLIENT", "UNPAUSE");
            }
            for (long expected : new long[] {1, 1, 0, 2}) {
                assertThat(pipeline.receive().longValue()).isEqualTo(expected);
            }
        }
    }

    @Test
    void aSeedMayBeANameAndOtherSeedsMayBeDown() throws IOException {
        TestNode node = cluster.node(0);
        Address down = new Address("127.0.0.1", NodeAddresses.reserve().getPort());
        try (ClusterProxy other = new ClusterProxy(0, List.of(down, new Address("localhost", node.port())));
                Connection connection = connect(other)) {
            assertThat(connection.text("SET", "a", "1")).isEqualTo("OK");
        }
    }

    static Connection connect(ClusterProxy proxy) throws IOException {
        return new Connection(new Address("127.0.0.1", proxy.port()), Duration.ofMinutes(1));
    }

    private String exchange(String requests) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(requests.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void slotsMayMoveMeanwhile() throws Exception {
        SlotSet slots = SlotSet.parse("0-19");
        AtomicBoolean moved = new AtomicBoolean();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Future<Integer> rounds = thread.submit(() -> count(slots, moved));
            try {
                cluster.moveSlots(slots, cluster.node(1));
            } finally {
                moved.set(true);
            }
            assertThat(rounds.get(60, TimeUnit.SECONDS)).isGreaterThan(1);
        } finally {
            thread.shutdownNow();
        }
    }

    /** Increments a key of each slot, and reads it together with another one, until the slots have moved. */
    private int count(SlotSet slots, AtomicBoolean moved) {
        int rounds = 0;
        for (boolean last = false; !last; ) {
            last = moved.get();
            rounds++;
            for (int slot = slots.nextSet(0); slot < 20; slot = slots.nextSet(slot + 1)) {
                String tag = "{" + HashTag.forSlot(slot) + "}";
                assertThat(client.incr(tag + "count")).isEqualTo(rounds);
                client.mset(tag + "copy", "" + rounds, "other", "x");
                assertThat(client.mget(tag + "count", "other", tag + "copy"))
                        .containsExactly("" + rounds, "x", "" + rounds);
            }
        }
        return rounds;
    }
}

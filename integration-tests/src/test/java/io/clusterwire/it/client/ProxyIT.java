package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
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
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/** A client that does not support clusters uses one through the proxy. */
@Live
@Tag("long")
@Tag("valkey-only")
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
        assertThatThrownBy(() -> client.multi().exec()).isInstanceOf(JedisDataException.class);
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

package io.clusterwire.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolGuideIT {
    private static TestCluster cluster;
    private static TestNode node;

    @BeforeAll
    static void start() {
        cluster = TestCluster.builder()
                .servers(Programs.server())
                .primaries(1)
                .replicas(0)
                .start();
        node = cluster.node(0);
        node.text("CONFIG", "SET", "cluster-announce-hostname", "inside.example.com");
        node.text("CONFIG", "SET", "cluster-announce-ip", "127.0.0.1");
        node.text("CONFIG", "SET", "cluster-preferred-endpoint-type", "hostname");
    }

    @AfterAll
    static void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void changesAllAddressesAndNothingElse(int protocol) throws IOException {
        assertRewrites(protocol, "SLOTS", (reply, out) -> ToolGuide.rewriteSlots(reply, node.version(), out));
        assertRewrites(protocol, "SHARDS", ToolGuide::rewriteShards);
        assertRewrites(protocol, "NODES", (reply, out) -> ToolGuide.rewriteNodes(reply, node.version(), out));
    }

    private static void assertRewrites(int protocol, String subcommand, BiConsumer<RespValue, RespWriter> rewrite)
            throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            ReplyStream replies = new ReplyStream(socket.getInputStream());
            RespWriter.writeCommand(socket.getOutputStream(), "HELLO", "" + protocol);
            replies.read();
            RespWriter.writeCommand(socket.getOutputStream(), "CLUSTER", subcommand);
            RespValue reply = replies.read();
            ByteBuf out = Unpooled.buffer();
            rewrite.accept(reply, new RespWriter().wrap(out).protocol(protocol));
            assertThat(ReplyDecoder.VALUE.decode(out.nioBuffer()).toString())
                    .contains("proxy.example.com", "203.0.113.7")
                    .isEqualTo(reply.toString().replace("inside", "proxy").replace("127.0.0.1", "203.0.113.7"));
        }
    }

    @Test
    void countsKeysWithEscapesAndLongValues() throws Exception {
        String odd = "{a}] \"é\r\n\0\\";
        Map<RespText, Long> keys = new HashMap<>();
        long[] slots = new long[SlotHash.SLOT_COUNT];
        try (Socket socket = new Socket(node.host(), node.port())) {
            FutureTask<Void> count = new FutureTask<>(() -> {
                RespGuide.countKeys(socket, 100, keys, slots);
                return null;
            });
            new Thread(count).start();
            cluster.await("MONITOR", () -> node.text("CLIENT", "LIST").contains("cmd=monitor"));
            node.call("SET", odd, "\1".repeat(100_000));
            node.call("MGET", "a", odd);
            node.call("EVAL", "return redis.call('GET', KEYS[1])", "1", "b");
            for (int i = 0; i < 100; i++) {
                node.call("PING");
            }
            count.get(1, TimeUnit.MINUTES);
        }
        assertThat(keys).isEqualTo(Map.of(RespText.bulk(odd), 2L, RespText.bulk("a"), 1L, RespText.bulk("b"), 2L));
        assertThat(slots[SlotHash.slot("a")]).isEqualTo(3);
    }
}

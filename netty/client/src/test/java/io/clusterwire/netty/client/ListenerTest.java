package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.CallOptions;
import io.clusterwire.resp.RespValue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ListenerTest implements ClientListener {
    @AutoClose
    private final FakeNode node = new FakeNode();

    private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
    private volatile Duration lastDuration;

    @Override
    public void commandFinished(String name, InetSocketAddress at, Duration duration, String outcome) {
        lastDuration = duration;
        commands.add(name + " " + outcome + (at == null ? "" : at.equals(node.address) ? " at the node" : " at " + at));
    }

    @Test
    void shouldReportEachReplyOnceBeforeItsFutureCompletes() throws Exception {
        node.replies.put("HGET", "-WRONGTYPE wrong kind of value\r\n");
        ClusterClient client = node.client().listener(this).connect();
        client.ready().get();
        assertThat(client.call("echo".getBytes(UTF_8), new byte[1])
                        .thenApply(reply -> commands.size())
                        .get())
                .isEqualTo(1);
        client.pipeline(new Batch().add("SET", "k", "v").add("HGET", "k", "f"))
                .get(1)
                .get();
        assertThatThrownBy(client.call(STRING, "HGET", "k", "f")::get).hasMessageContaining("WRONGTYPE");
        client.transaction(new Batch().add("INCR", "k")).get();
        client.close();
        assertThat(commands)
                .containsExactly(
                        "ECHO OK at the node",
                        "SET OK at the node",
                        "HGET ERROR at the node",
                        "HGET ERROR at the node",
                        "MULTI OK at the node");
    }

    @Test
    void shouldReportCallsThatAreNeverSent() {
        ClusterClient client = node.client().listener(this).connect();
        failure(client.call("RENAME", "a", "b"));
        failure(client.call("SET password secret", null));
        failure(client.call(new String[0]));
        client.close();
        failure(client.call("GET", "k"));
        assertThat(commands)
                .containsExactly("RENAME CROSS_SLOT", "SET UNSUPPORTED", "INVALID UNSUPPORTED", "GET CLOSED");
    }

    @Test
    void shouldReportTimeoutsAndCancellations() throws Exception {
        node.replies.put("GET", "");
        ClusterClient client = node.client().listener(this).connect();
        client.ready().get();
        CompletableFuture<RespValue> pop = client.call("BLPOP", "other", "0");
        node.next("BLPOP");
        pop.cancel(false);
        assertThat(commands.take()).startsWith("BLPOP CANCELLED");
        failure(client.call(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(50)), "GET", "k"));
        assertThat(commands.take()).startsWith("GET TIMEOUT");
        assertThat(lastDuration).isGreaterThan(Duration.ofMillis(48));
    }

    @Test
    void shouldContinueAfterAListenerThatThrows() throws Exception {
        ClusterClient client = node.client()
                .listener((name, at, duration, outcome) -> {
                    throw new AssertionError("thrown by a test");
                })
                .connect();
        for (String key : List.of("a", "b")) {
            assertThat(client.call(STRING, "GET", key).get()).isEqualTo(key);
        }
    }
}

package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.CallOptions;
import io.clusterwire.resp.ErrorReplyException;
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
    private final BlockingQueue<List<InetSocketAddress>> topologies = new LinkedBlockingQueue<>();
    private volatile Duration lastDuration;

    @Override
    public void topologyChanged(List<InetSocketAddress> primaries, List<InetSocketAddress> replicas) {
        topologies.add(primaries);
    }

    @Override
    public void commandFinished(FinishedCommand command) {
        lastDuration = command.duration();
        InetSocketAddress at = command.node();
        commands.add(command.name() + " " + command.outcome()
                + (at == null ? "" : at.equals(node.address) ? " at the node" : " at " + at));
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
        client.pipeline(VALUE, new Batch().add("SET", "k", "v").add("HGET", "k", "f"))
                .get(1)
                .get();
        assertThatThrownBy(client.call(STRING, "HGET", "k", "f")::get).hasMessageContaining("WRONGTYPE");
        client.transaction(new Batch().add("INCR", "k")).get();
        node.replies.put("EXEC", "*1\r\n-WRONGTYPE wrong kind of value\r\n");
        assertThatThrownBy(client.transaction(new Batch().add("INCR", "k"))::get)
                .hasMessageContaining("WRONGTYPE");
        client.close();
        assertThat(commands)
                .containsExactly(
                        "ECHO OK at the node",
                        "SET OK at the node",
                        "HGET ERROR at the node",
                        "HGET ERROR at the node",
                        "MULTI OK at the node",
                        "MULTI ERROR at the node");
    }

    @Test
    void shouldReportTheFailureOfEachCallThatIsNotOk() throws Exception {
        node.replies.put("SET", "-OOM full\r\n");
        BlockingQueue<FinishedCommand> finished = new LinkedBlockingQueue<>();
        ClusterClient client = node.client().listener(finished::add).connect();

        client.call("GET", "k").get();
        assertThat(finished.remove().failure()).isNull();

        client.call(VALUE, "SET", "k", "v").get();
        assertThat(finished.remove().failure())
                .isInstanceOfSatisfying(
                        ErrorReplyException.class, e -> assertThat(e.code()).isEqualTo("OOM"));

        Throwable unfit = client.call(LONG, "GET", "k").handle((_, e) -> e).get();
        assertThat(finished.remove())
                .returns("DECODER_FAILED", FinishedCommand::outcome)
                .returns(unfit, FinishedCommand::failure);

        Throwable refusal = failure(client.call("RENAME", "a", "b"));
        assertThat(finished.remove().failure()).isSameAs(refusal);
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
        assertThat(commands.take()).isEqualTo("BLPOP CANCELLED at the node");
        failure(client.call(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(50)), "GET", "k"));
        assertThat(commands.take()).isEqualTo("GET TIMEOUT at the node");
        assertThat(lastDuration).isGreaterThan(Duration.ofMillis(48));
    }

    @Test
    void shouldReportATopologyOnlyIfItDiffers() throws Exception {
        try (FakeNode other = new FakeNode()) {
            List.of(node, other).forEach(each -> each.report(node.address.getPort(), other.address.getPort()));
            ClusterClient client = node.client().listener(this).connect();
            refreshTwice(client);
            assertThat(topologies).containsExactly(List.of(node.address, other.address));

            // The same nodes, with each other's slots.
            List.of(node, other).forEach(each -> each.report(other.address.getPort(), node.address.getPort()));
            refreshTwice(client);
            assertThat(topologies).hasSize(2);
        }
    }

    /** A command for all data asks for the topology if that is older than a second. */
    private static void refreshTwice(ClusterClient client) throws Exception {
        long wanted = client.counters().get().refreshes() + 2;
        while (client.counters().get().refreshes() < wanted) {
            client.call("FLUSHALL").get();
            Thread.sleep(50);
        }
    }

    @Test
    void shouldContinueAfterAListenerThatThrows() throws Exception {
        ClusterClient client = node.client()
                .listener(_ -> {
                    throw new AssertionError("thrown by a test");
                })
                .connect();
        for (String key : List.of("a", "b")) {
            assertThat(client.call(STRING, "GET", key).get()).isEqualTo(key);
        }
    }
}

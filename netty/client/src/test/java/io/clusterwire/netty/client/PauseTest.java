package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.PlainClient;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler stops the loop after it has polled its sockets and before its timers, as a suspended process does. */
@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // Later calls show the effect.
class PauseTest {
    private static final long TIMEOUT = 1_000;
    private static final CallOptions SHORT = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(TIMEOUT));

    @AutoClose
    private final FakeNode node = new FakeNode();

    @Test
    void shouldDeliverAReplyThatArrivedDuringAPause() throws Exception {
        ClusterClient client = node.client().connect();
        client.ready().get();
        pause(() -> {}, 0).get(); // Loads the classes.
        CompletableFuture<RespValue> job = client.call(SHORT, "BLPOP", "jobs", "0");
        FakeNode.Request pop = node.next("BLPOP");
        pause(() -> send(pop, "+job\r\n"), TIMEOUT);
        assertThat(job.get().text()).isEqualTo("job");
    }

    @Test
    void shouldSendAndCompleteACallThatWasNotWrittenBeforeALongPause() throws Exception {
        ClusterClient client = node.client().connect();
        client.call("GET", "first").get();
        node.replies.put("ECHO", "");
        CompletableFuture<RespValue> call = new CompletableFuture<>();
        client.driver.loop.execute(() -> {
            client.call(SHORT, "ECHO", "k").whenComplete((reply, failure) -> call.complete(reply));
            client.driver.post(core -> sleep(TIMEOUT + 3_000));
            // The loop waits for the node, so that the reply is in time on a slow machine too.
            client.driver.loop.submit(() -> {
                send(node.next("ECHO"), "+k\r\n");
                return null;
            });
        });
        assertThat(call.get()).isNotNull();
        assertThat(client.counters().get().closedConnections()).isEmpty();
    }

    @Test
    void shouldKeepAnAddressWhoseGreetingArrivedDuringAPause() throws Exception {
        try (FakeNode first = new FakeNode()) {
            first.replies.put("HELLO", "");
            first.replies.put("CLIENT", "");
            first.replies.put("CLUSTER", "");
            ClientBuilder builder = node.client("redis://cluster.test");
            builder.resolver = name -> name.isUnresolved() ? List.of(first.address, node.address) : List.of(name);
            ClusterClient client = builder.connect();
            FakeNode.Request hello = first.next("HELLO");
            pause(() -> send(hello, "%0\r\n"), 2_000).get();

            // These timers run after those of the alarm for the silence: its deadline, a grace period and a poll.
            for (long millis : new long[] {1, 100, 0}) {
                node.clientLoop
                        .schedule(() -> {}, millis, TimeUnit.MILLISECONDS)
                        .sync();
            }
            client.counters().get();
            assertThat(node.clientChannels.get(0).isOpen()).isTrue();
        }
    }

    @Test
    void shouldTimeOutAfterOneMoreTurnIfTheLoopIsAlwaysLate() throws Exception {
        ClusterClient client = node.client().connect();
        client.call("GET", "first").get();
        node.replies.put("GET", "");
        AtomicInteger turns = new AtomicInteger();
        long start = Driver.now();
        Future<CompletableFuture<RespValue>> submitted = node.clientLoop.submit(() -> {
            CompletableFuture<RespValue> call = client.call(SHORT.withTimeout(Duration.ofMillis(1)), "GET", "k");
            node.clientLoop.execute(() -> keepLate(call, turns));
            return call;
        });

        assertThat(FakeNode.failure(submitted.get()).reason()).isEqualTo(Reason.TIMEOUT);
        assumeTrue(Driver.now() - start < 2_000, "a pause of this process adds a grace period");
        // The deadline passes in the first turn, the second notices that, and the third reads.
        assertThat(turns).hasValueLessThanOrEqualTo(3);
    }

    @Test
    void shouldNotTakeAChannelThatIsWritableAgainForASignOfLife() throws Exception {
        node.transport.option(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(8, 16));
        ClientOptions options = ClientOptions.DEFAULT.withFailFast(true).withTimeout(Duration.ofDays(1));
        ClusterClient client = node.client().options(options).connect();
        client.call("GET", "first").get();
        List.of("SET", "PING", "HELLO", "CLUSTER").forEach(name -> node.replies.put(name, ""));

        CompletableFuture<ClientException> first = new CompletableFuture<>();
        PlainClient.await(() -> {
            client.call("SET", "k", "above the high water mark")
                    .whenComplete((reply, failure) -> first.complete((ClientException) failure));
            return first.isDone();
        });

        assertThat(first.get().reason()).isEqualTo(Reason.NODE_FAILING);
    }

    private void keepLate(Future<?> call, AtomicInteger turns) {
        if (!call.isDone()) {
            turns.incrementAndGet();
            sleep(50);
            node.clientLoop.schedule(() -> keepLate(call, turns), 0, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Stops the loop in the next read of a channel that the client does not use. Meanwhile, the action runs and time
     * passes.
     */
    private CompletableFuture<?> pause(Runnable action, long millis) throws InterruptedException {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        new Bootstrap()
                .group(node.clientLoop)
                .channel(NioSocketChannel.class)
                .handler(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
                        action.run();
                        sleep(millis);
                        context.close();
                        over.complete(true);
                    }
                })
                .connect(node.address)
                .sync()
                .channel()
                .writeAndFlush(Unpooled.copiedBuffer("PING\r\n", UTF_8));
        return over;
    }

    private static void send(FakeNode.Request request, String reply) {
        request.channel().writeAndFlush(Unpooled.copiedBuffer(reply, UTF_8)).syncUninterruptibly();
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}

package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.RespScalar;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.TaskQueues;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultEventExecutorChooserFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.io.IOException;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event loop that is terminating can accept a task and never run it. */
class LostTaskTest extends NodeFixture {
    private final TaskQueues queues = new TaskQueues();

    @SuppressWarnings("deprecation") // The group that both Netty lines have.
    private final EventLoopGroup group = new NioEventLoopGroup(
            1,
            null,
            DefaultEventExecutorChooserFactory.INSTANCE,
            SelectorProvider.provider(),
            DefaultSelectStrategyFactory.INSTANCE,
            RejectedExecutionHandlers.reject(),
            capacity -> queues.create());

    @AfterEach
    void endLoop() {
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private NodeBuilder onLoop() {
        return builder().eventLoops(group, NioServerSocketChannel.class, NioSocketChannel.class);
    }

    @Test
    void shouldReturnFromKill() throws IOException {
        NettyNode node = onLoop().start();
        queues.beforeNextTask(this::endLoop);
        node.kill();
        assertThat(node.ended()).isDone();
        assertThat(store.stops).hasSize(1);
    }

    @Test
    void shouldReturnFromClose() throws IOException {
        NettyNode node = onLoop().start();
        queues.beforeNextTask(this::endLoop);
        node.close();
        assertThat(node.ended()).isDone();
        assertThat(store.stops).containsExactly(true);
    }

    @Test
    void shouldReturnFromASecondKill() throws IOException {
        NettyNode node = onLoop().start();
        node.kill();
        queues.beforeNextTask(this::endLoop);
        node.kill();
        assertThat(store.stops).containsExactly(false);
    }

    @Test
    void shouldNotReportAFullQueueAsTheEnd() throws IOException {
        NettyNode node = closing(onLoop().start());
        queues.rejectNextTask();
        assertThatThrownBy(node::view).isInstanceOf(IllegalStateException.class).hasMessageContaining("rejected");
    }

    @Test
    void shouldFailACall() throws IOException {
        NettyNode node = closing(onLoop().start());
        queues.beforeNextTask(this::endLoop);
        assertThatThrownBy(node::view).isInstanceOf(IllegalStateException.class).hasMessage("the node has ended");
    }

    @Test
    void shouldKeepTheInterruptOfACaller() throws IOException {
        NettyNode node = onLoop().start();
        queues.beforeNextTask(this::endLoop);
        Thread.currentThread().interrupt();
        node.kill();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void shouldFailTheStartAndFreeTheFolder(@TempDir Path folder) throws IOException {
        queues.beforeNextTask(this::endLoop);
        assertThatThrownBy(onLoop().folder(folder)::start)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("cannot listen", "the event loop has ended");
        assertThat(closing(builder().folder(folder).start()).isRunning()).isTrue();
    }

    @Test
    void shouldWaitForReplicasIfTheQueueIsFull() throws Exception {
        AtomicInteger waits = new AtomicInteger();
        ScriptedStore data = new ScriptedStore() {
            @Override
            public CompletableFuture<?> whenReplicasCaughtUp() {
                return CompletableFuture.completedFuture(waits.incrementAndGet());
            }
        };
        NettyNode node = serving(builder(data).eventLoops(group, NioServerSocketChannel.class, NioSocketChannel.class));
        queues.rejectNextTask();
        node.close();
        assertThat(waits).hasValue(1);
    }

    @Test
    void shouldEndAPauseIfTheQueueIsFull() throws Exception {
        NettyNode node = serving(onLoop());
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        node.pauseWrites(pause);
        queues.rejectNextTask();
        pause.complete(true);
        assertThat(connect(node).call("SET k v")).isEqualTo("+OK");
    }

    @Test
    void shouldSendALateReplyBeforeTheEndIfTheQueueWasFull() throws Exception {
        ScriptedStore data = new ScriptedStore();
        NettyNode node = serving(builder(data).eventLoops(group, NioServerSocketChannel.class, NioSocketChannel.class));
        PlainClient client = connect(node);
        client.write("SLOWGET k\r\n");
        var result = data.nextReply();
        ShardFixture.settle(node); // Another task of the node would also run the rejected one.
        queues.rejectTasksOf(() -> result.complete(RespScalar.of(1)));
        node.kill();
        assertThat(client.read()).isEqualTo(":1");
    }

    @Test
    void shouldNameAFailureOfTheStartThatHasNoMessage() {
        queues.rejectNextTask();
        assertThatThrownBy(onLoop().port(10_499)::start)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("cannot listen", "RejectedExecutionException");
    }

    @Test
    void shouldRetryTheEndIfTheQueueIsFull() throws IOException {
        NettyNode node = onLoop().start();
        queues.rejectNextTask();
        node.kill();
        assertThat(node.ended()).isCompleted();
        assertThat(store.stops).containsExactly(false);
    }
}

package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.TaskQueues;
import io.clusterwire.testkit.internal.node.JavaNode;
import io.clusterwire.testkit.internal.relay.ClientProxy;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultEventExecutorChooserFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node can end, and another thread can close the cluster, while a fault is submitted to an event loop. */
class LostTaskTest {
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

    private JavaNode bind() throws IOException {
        return JavaNode.bind(
                null, builder -> builder.eventLoops(group, NioServerSocketChannel.class, NioSocketChannel.class));
    }

    @Test
    void shouldSubmitNoTaskToKillASecondTime() throws IOException {
        JavaNode node = bind();
        node.kill();
        AtomicBoolean hasSubmitted = new AtomicBoolean();
        queues.beforeNextTask(() -> hasSubmitted.set(true));
        node.kill();
        assertThat(hasSubmitted).isFalse();
    }

    @Test
    void shouldNotFreezeANodeThatEnds() throws IOException {
        try (JavaNode node = bind()) {
            queues.beforeNextTask(() -> {
                node.kill();
                endLoop();
            });
            assertThatThrownBy(node::freeze)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("the node has ended");
            assertThat(node.isFrozen()).isFalse();
        }
    }

    @Test
    void shouldRejectAFaultOfAProxyThatCloses() {
        ClientProxy proxy = new ClientProxy(group);
        queues.beforeNextTask(this::endLoop);
        assertThatThrownBy(() -> proxy.delay(1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("is closed");
    }

    @Test
    void shouldNotListenAtAProxyThatCloses() {
        ClientProxy proxy = new ClientProxy(group);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        queues.beforeNextTask(this::endLoop);
        assertThatThrownBy(() -> proxy.listen(address, address, new CompletableFuture<>()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is closed");
    }
}

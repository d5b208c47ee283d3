package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.testing.PlainClient;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** User code that runs when a node has ended. */
class EndCallbacksTest extends NodeFixture {
    @SuppressWarnings("deprecation") // The group that both Netty lines have.
    private NettyNode startOnSharedLoop() throws IOException {
        EventLoopGroup group = new NioEventLoopGroup(1);
        closing(() -> group.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync());
        return builder()
                .eventLoops(group, NioServerSocketChannel.class, NioSocketChannel.class)
                .start();
    }

    @Test
    void shouldLetEachNodeCloseAllOthers() throws Exception {
        List<NettyNode> nodes = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            nodes.add(builder(new TestStore()).start());
        }
        List<CompletableFuture<Void>> callbacks = nodes.stream()
                .map(node -> node.ended().thenRun(() -> nodes.forEach(NettyNode::close)))
                .toList();
        nodes.get(0).close();
        for (CompletableFuture<Void> callback : callbacks) {
            callback.get();
        }
        assertThat(nodes).noneMatch(NettyNode::isRunning);
    }

    @Test
    void shouldReportAFailedStartOnTheGlobalExecutor() throws Exception {
        int taken = closing(builder().start()).address().getPort();
        NodeBuilder second = builder(new TestStore()).port(taken);
        assertThat(GlobalEventExecutor.INSTANCE
                        .submit(() -> catchThrowable(second::start))
                        .get())
                .hasMessageContaining("cannot listen");
    }

    @Test
    void shouldRunNoCallbackInsideClose() throws Exception {
        NettyNode node = builder().start();
        CompletableFuture<Thread> callback = node.ended().thenApply(unused -> Thread.currentThread());
        GlobalEventExecutor.INSTANCE
                .submit(() -> {
                    node.close();
                    assertThat(callback.join()).isNotEqualTo(Thread.currentThread());
                })
                .sync();
    }

    @Test
    void shouldHaveFreedThePortIfTheLoopIsShutDownToo() throws Exception {
        NettyNode node = startOnSharedLoop();
        CompletableFuture<Throwable> refusal =
                node.ended().thenApply(unused -> catchThrowable(() -> bind(node.address())));
        node.eventLoop().execute(() -> {
            node.kill();
            var unused = node.eventLoop().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        });
        assertThat(refusal.get()).isNull();
    }

    private static void bind(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        }
    }

    @Test
    void shouldWaitInASecondCloseForACallbackOnASharedLoop() throws Exception {
        NettyNode node = startOnSharedLoop();
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> mayReturn = new CompletableFuture<>();
        CompletableFuture<Boolean> callback =
                node.ended().thenApply(unused -> entered.complete(true) && mayReturn.join());
        node.eventLoop().execute(node::kill);
        entered.get();
        Thread closer = new Thread(node::close);
        try {
            closer.start();
            PlainClient.await(() -> closer.getState() != Thread.State.RUNNABLE);
            assertThat(closer.getState()).isNotEqualTo(Thread.State.TERMINATED);
        } finally {
            mayReturn.complete(true);
        }
        closer.join();
        assertThat(callback).isCompleted();
    }
}

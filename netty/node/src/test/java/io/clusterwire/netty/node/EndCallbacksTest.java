package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.testing.PlainClient;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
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

    /** Stops the event loop in the middle of its registration. */
    public static class SlowChannel extends NioServerSocketChannel {
        static final Semaphore REGISTERING = new Semaphore(0);
        static final Semaphore MAY_FINISH = new Semaphore(0);

        public SlowChannel() {
            pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void handlerAdded(ChannelHandlerContext context) {
                    REGISTERING.release();
                    MAY_FINISH.acquireUninterruptibly();
                }
            });
        }
    }

    /** During the registration, a bind belongs to the global executor, and Netty forbids that thread to wait for it. */
    @Test
    @SuppressWarnings("deprecation") // The group that both Netty lines have.
    void shouldStartOnTheGlobalExecutorWithoutSpinning() throws Exception {
        EventLoopGroup group = new NioEventLoopGroup(1);
        closing(() -> group.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync());
        NodeBuilder builder = builder().eventLoops(group, SlowChannel.class, NioSocketChannel.class);
        CompletableFuture<Thread> starter = new CompletableFuture<>();
        Future<NettyNode> started = GlobalEventExecutor.INSTANCE.submit(() -> {
            starter.complete(Thread.currentThread());
            return builder.start();
        });
        try {
            SlowChannel.REGISTERING.acquire();
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long id = starter.get().getId();
            long waits = threads.getThreadInfo(id).getWaitedCount();
            PlainClient.await(() -> threads.getThreadInfo(id).getWaitedCount() > waits + 2);
        } finally {
            SlowChannel.MAY_FINISH.release(1000);
        }
        assertThat(closing(started.get()).isRunning()).isTrue();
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

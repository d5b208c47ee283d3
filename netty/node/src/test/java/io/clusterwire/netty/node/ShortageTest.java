package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.ThreadLimit;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process lacks a thread or a socket once, or pauses. */
@Timeout(120)
@SuppressWarnings({"deprecation", "FutureReturnValueIgnored"}) // Runs on Netty 4.1 too; tests check the effects.
class ShortageTest extends NodeFixture {
    private static final String NO_FILES = "Too many open files";

    /** The operation that fails next: connect, listen or accept. */
    private static final AtomicReference<String> FAILING = new AtomicReference<>();

    public static final class ScarceChannel extends NioSocketChannel {
        public ScarceChannel() {
            super(ShortageTest.<SocketChannel>open("connect", SocketChannel::open));
        }
    }

    public static final class ScarceServerChannel extends NioServerSocketChannel {
        public ScarceServerChannel() {
            super(ShortageTest.<ServerSocketChannel>open("listen", ServerSocketChannel::open));
        }

        @Override
        protected int doReadMessages(List<Object> accepted) throws Exception {
            failIfNext("accept");
            return super.doReadMessages(accepted);
        }
    }

    private static final class Movable extends TestStore implements MigratingStore {
        @Override
        public StoredValue read(byte[] key) {
            return exists(key) ? StoredValue.ofString(values.get(new String(key, UTF_8))) : null;
        }

        @Override
        public void write(byte[] key, StoredValue value) {
            values.put(new String(key, UTF_8), value.asString());
        }

        @Override
        public CompletionStage<?> whenDurable() {
            return CompletableFuture.completedStage(true);
        }

        @Override
        public void delete(byte[] key) {
            values.remove(new String(key, UTF_8));
        }
    }

    @TempDir
    Path folder;

    private final EventLoopGroup group = new NioEventLoopGroup(1);

    private static void failIfNext(String operation) throws SocketException {
        if (FAILING.compareAndSet(operation, null)) {
            throw new SocketException(NO_FILES);
        }
    }

    /** Fails as Netty's channels do without a file descriptor. */
    private static <T> T open(String operation, Callable<T> socket) {
        try {
            failIfNext(operation);
            return socket.call();
        } catch (Exception e) {
            throw new ChannelException("Failed to open a socket.", e);
        }
    }

    private NodeBuilder scarce(Store data) {
        return builder(data).eventLoops(group, ScarceServerChannel.class, ScarceChannel.class);
    }

    private static void awaitNoThreadOfANode() throws Exception {
        PlainClient.await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("clusterwire-node")));
    }

    @Override
    @AfterEach
    void closeAll() throws Exception {
        super.closeAll();
        FAILING.set(null);
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        awaitNoThreadOfANode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Network", "Watchdog"})
    void shouldLeaveNothingIfAThreadCannotStartWithTheNode(String creator) throws Exception {
        awaitNoThreadOfANode();
        NodeBuilder builder = builder().folder(folder);
        try (ThreadLimit limit = new ThreadLimit()) {
            limit.failOnceIn(creator);
            assertThatThrownBy(builder::start).hasMessage(ThreadLimit.MESSAGE);
        }
        assertStarts(builder);
    }

    @Test
    void shouldLeaveNothingIfTheLoopOfTheCallerCannotStart() throws Exception {
        NodeBuilder builder = scarce(store).folder(folder);
        try (ThreadLimit limit = new ThreadLimit()) {
            limit.failAlwaysIn("SingleThreadEventExecutor");
            assertThatThrownBy(builder::start)
                    .isInstanceOf(IOException.class)
                    .hasMessageEndingWith(ThreadLimit.MESSAGE);
        }
        assertStarts(builder);
    }

    private void assertStarts(NodeBuilder builder) throws Exception {
        awaitNoThreadOfANode();
        assertThat(connect(serving(builder)).call("SET b 1")).isEqualTo("+OK");
    }

    @Test
    void shouldEndWithoutAThreadThatReportsTheEnd() throws Exception {
        NettyNode node = builder().folder(folder).start();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        GlobalEventExecutor.INSTANCE.execute(release::join);
        try (ThreadLimit limit = new ThreadLimit()) {
            limit.failOnceIn("Lifetime");
            node.close();
            // The watchdog may report the end first.
            for (; !limit.hasFailed(); node.close()) {
                node = builder().folder(folder).start();
            }
            node.ended().get();
        } finally {
            release.complete(true);
        }
    }

    @Test
    void shouldNameTheCauseIfItCannotListen() throws Exception {
        NettyNode earlier = scarce(store).start();
        NodeBuilder builder =
                scarce(store).folder(folder).port(earlier.address().getPort());
        earlier.close();
        FAILING.set("listen");
        assertThatThrownBy(builder::start).isInstanceOf(IOException.class).hasMessageEndingWith(NO_FILES);
        assertThat(connect(serving(builder)).call("SET b 1")).isEqualTo("+OK");
    }

    @Test
    void shouldAcceptAgain() throws Exception {
        NettyNode node = serving(scarce(store));
        FAILING.set("accept");
        assertThat(connect(node).call("SET b 1")).isEqualTo("+OK");
        assertThat(FAILING).hasNullValue();
    }

    @Test
    void shouldOpenABusConnectionAgain() throws Exception {
        NettyNode member = serving(builder());
        FAILING.set("connect");
        joining(scarce(new TestStore()), member);
        awaitLog(NO_FILES);
    }

    @Test
    void shouldFailTheConnectionOfAStoreOnTheLoopAndWithAClosedChannel() throws Exception {
        NettyNode node = serving(scarce(store));
        FAILING.set("connect");
        ChannelFuture attempt = node.connect(node.address(), new ChannelInboundHandlerAdapter());
        CompletableFuture<Boolean> isOnLoop = new CompletableFuture<>();
        attempt.addListener(done -> isOnLoop.complete(node.eventLoop().inEventLoop()));

        assertThat(attempt.cause()).hasMessage(NO_FILES);
        assertThat(isOnLoop.get()).isTrue();
        assertThat(attempt.channel().isOpen()).isFalse();
        attempt.channel().close().sync();
        node.connect(node.address(), new ChannelInboundHandlerAdapter()).sync();
    }

    @Test
    void shouldMigrateAfterItHadNoSocket() throws Exception {
        PlainClient client = connect(serving(scarce(new Movable())));
        String migrate =
                "MIGRATE 127.0.0.1 " + serving(builder(new Movable())).address().getPort() + " b 0 600000";
        client.call("SET b 1");
        FAILING.set("connect");

        assertThat(client.call(migrate)).startsWith("-IOERR");
        awaitLog(NO_FILES);
        assertThat(client.call(migrate)).isEqualTo("+OK");
    }

    @Test
    void shouldMigrateAfterItHadNoThreadForALookup() throws Exception {
        try (ThreadLimit limit = new ThreadLimit()) {
            PlainClient client = connect(serving(builder(new Movable())));
            String migrate = "MIGRATE localhost "
                    + serving(builder(new Movable())).address().getPort() + " b 0 600000";
            client.call("SET b 1");
            limit.failOnceIn("TargetLinks");

            assertThat(client.call(migrate)).startsWith("-IOERR").endsWith(ThreadLimit.MESSAGE);
            assertThat(client.call(migrate)).isEqualTo("+OK");
        }
    }

    @Test
    void shouldTakeTheReplyToMigrateThatArrivedDuringAPause() throws Exception {
        CompletableFuture<Socket> link = new CompletableFuture<>();
        NettyNode node = serving(builder(new Movable()));
        PlainClient client = connect(node);
        client.call("SET b 1");
        ServerSocket target = closing(new ServerSocket(0, 2, InetAddress.getLoopbackAddress()));
        // This handler stops the loop after it has polled its sockets, and before its timers.
        node.connect((InetSocketAddress) target.getLocalSocketAddress(), new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
                ReferenceCountUtil.release(bytes);
                link.join().getOutputStream().write("+OK\r\n".getBytes(UTF_8));
                Thread.sleep(1_100);
            }
        });
        Socket pausing = closing(target.accept());
        client.write(PlainClient.request("MIGRATE 127.0.0.1 " + target.getLocalPort() + " b 0 1000"));
        link.complete(closing(target.accept()));
        assertThat(link.join().getInputStream().read()).isNotNegative();
        pausing.getOutputStream().write(1);

        assertThat(client.read()).isEqualTo("+OK");
    }

    @Test
    void shouldUseAFolderAfterItsLockCouldNotBeOpened() throws Exception {
        Path obstacle = Files.createDirectory(folder.resolve("nodes.lock"));
        assertThatThrownBy(builder().folder(folder)::start).hasMessageContaining("cannot use the folder");
        awaitNoThreadOfANode();
        Files.delete(obstacle);
        serving(builder().folder(folder));
    }

    @Test
    void shouldEndAndLeaveNoTemporaryFileIfNodesConfCannotBeReplaced() throws Exception {
        NettyNode node = serving(builder().folder(folder));
        node.call(core -> folder.resolve("nodes.conf").toFile().delete()
                && folder.resolve("nodes.conf/obstacle").toFile().mkdirs());
        connect(node).call("CLUSTER SAVECONFIG");

        assertThatThrownBy(node.ended()::join).hasMessageContaining("cannot write");
        assertThat(folder.toFile().list()).containsOnly("nodes.conf", "nodes.lock");
    }
}

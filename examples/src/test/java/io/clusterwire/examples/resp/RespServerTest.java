package io.clusterwire.examples.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.resp.RespEncoder;
import io.clusterwire.netty.resp.RespReplyDecoder;
import io.clusterwire.netty.resp.RespRequest;
import io.clusterwire.netty.resp.RespRequestDecoder;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.PlainClient;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@SuppressWarnings({"deprecation", "FutureReturnValueIgnored"}) // Runs on Netty 4.1 too; the replies show the result.
class RespServerTest {
    /** More than the buffers of both sockets. */
    private static final int LONG_REPLY = 16 << 20;

    private final EventLoopGroup group = new NioEventLoopGroup(1);
    private final BlockingQueue<Channel> clients = new LinkedBlockingQueue<>();
    private final BlockingQueue<RespValue> replies = new LinkedBlockingQueue<>();
    private Channel channel;

    @BeforeEach
    void connect() throws InterruptedException {
        ChannelHandler handler = new SimpleChannelInboundHandler<RespValue>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, RespValue reply) {
                replies.add(reply);
            }
        };
        channel = new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new RespReplyDecoder(), new RespEncoder(), handler);
                    }
                })
                .connect(RespServer.listen(group, 0, "secret").localAddress())
                .sync()
                .channel();
    }

    @AfterEach
    void close() throws InterruptedException {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    @ParameterizedTest
    @ValueSource(strings = {"256m", "1g"})
    void shouldFreeNoMemoryForEachValue(String heap) throws Exception {
        assertThat(ChildJvm.countFreedBlocks(heap, Echoes.class)).isLessThan(Echoes.COUNT / 4);
    }

    static final class Echoes {
        static final int COUNT = 200;

        public static void main(String[] arguments) throws Exception {
            EventLoopGroup loop = new NioEventLoopGroup(1);
            String value = "x".repeat(100_000);
            try (PlainClient client = new PlainClient(
                    (InetSocketAddress) RespServer.listen(loop, 0, "secret").localAddress())) {
                client.call("AUTH secret");
                for (int i = 0; i < COUNT; i++) {
                    assertThat(client.call("ECHO " + value)).isEqualTo(value);
                }
            } finally {
                loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void shouldSwitchProtocolAndLimitsWithinAPipeline() throws InterruptedException {
        String large = "x".repeat(500_000);
        channel.write(RespRequest.of("PING"));
        channel.write(RespRequest.of("HELLO", "3", "AUTH", "default", "wrong"));
        channel.writeAndFlush(RespRequest.of("HELLO", "3", "AUTH", "default", "secret"));
        for (int i = 0; i < 30; i++) {
            channel.write(RespRequest.of("echo", large + i));
        }
        channel.writeAndFlush(RespRequest.of("HELLO", "2"));

        assertThat(replies.take().text()).startsWith("NOAUTH");
        assertThat(replies.take().text()).startsWith("WRONGPASS");
        assertThat(replies.take().type()).isEqualTo(RespType.MAP);
        for (int i = 0; i < 30; i++) {
            assertThat(replies.take().text()).isEqualTo(large + i);
        }
        assertThat(replies.take().type()).isEqualTo(RespType.ARRAY);
    }

    /** The replies fill the socket, so the decoder is paused when the input ends. */
    @Test
    void shouldAnswerTheRequestsBeforeAHalfClose() throws Exception {
        try (Socket client = connectTo(listenWith(reply -> RespText.bulk(new byte[LONG_REPLY])))) {
            client.getOutputStream().write("PING\r\n".repeat(3).getBytes(UTF_8));
            client.shutdownOutput();
            assertLongReplies(client, 3);
        }
    }

    @Test
    void shouldSendEarlierRepliesAfterAnException() throws Exception {
        Channel server = listenWith(reply -> RespText.bulk(new byte[LONG_REPLY]));
        try (Socket client = connectTo(server)) {
            Channel accepted = clients.take();
            accepted.eventLoop()
                    .submit(() -> accepted.pipeline()
                            .fireChannelRead(RespRequest.of("PING"))
                            .fireExceptionCaught(new IllegalStateException("a failure on purpose")))
                    .sync();
            assertLongReplies(client, 1);
        }
    }

    /** A worker's pause ends only with its own reply, whatever the channel's writability does meanwhile. */
    @Test
    void shouldKeepAPauseForAWorker() throws Exception {
        try (Socket client = connectTo(listenWith(reply -> reply))) {
            Channel accepted = clients.take();
            RespRequestDecoder decoder = accepted.pipeline().get(RespRequestDecoder.class);
            accepted.eventLoop().submit(decoder::pause).sync();
            accepted.writeAndFlush(RespText.bulk(new byte[LONG_REPLY]));
            client.getOutputStream().write("AUTH secret\r\n".getBytes(UTF_8));
            ReplyStream stream = new ReplyStream(client.getInputStream());
            assertThat(stream.read(ReplyDecoder.BYTES)).hasSize(LONG_REPLY);

            accepted.writeAndFlush(RespText.simple("worker")).addListener(_ -> decoder.resume());
            assertThat(stream.read().text()).isEqualTo("worker");
            assertThat(stream.read().text()).isEqualTo("OK");
        }
    }

    /** Starts a server whose replies are replaced, and puts its connections into {@link #clients}. */
    private Channel listenWith(UnaryOperator<RespValue> replace) throws InterruptedException {
        Channel server = RespServer.listen(group, 0, "secret");
        ChannelHandler acceptor = new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                Channel accepted = (Channel) message;
                context.fireChannelRead(accepted); // registers it, because there is one event loop
                String handler = accepted.pipeline().context(RespServer.class).name();
                accepted.pipeline().addBefore(handler, null, new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext context, Object reply, ChannelPromise promise) {
                        context.write(reply instanceof RespValue value ? replace.apply(value) : reply, promise);
                    }
                });
                clients.add(accepted);
            }
        };
        // On the event loop: a handler that another thread adds can miss the first connection.
        server.eventLoop().submit(() -> server.pipeline().addFirst(acceptor)).sync();
        return server;
    }

    private static Socket connectTo(Channel server) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.connect(server.localAddress());
        return socket;
    }

    private static void assertLongReplies(Socket client, int count) throws IOException {
        ReplyStream stream = new ReplyStream(client.getInputStream());
        for (int i = 0; i < count; i++) {
            assertThat(stream.read(ReplyDecoder.BYTES)).hasSize(LONG_REPLY);
        }
        assertThatThrownBy(stream::read).isInstanceOf(EOFException.class);
    }

    @Test
    void shouldAnswerNothingAfterQuit() throws InterruptedException {
        channel.write(RespRequest.of("QUIT"));
        channel.writeAndFlush(RespRequest.of("PING"));
        channel.closeFuture().sync();
        assertThat(replies).singleElement().hasToString("+\"OK\"");
    }

    @Test
    void shouldCloseAfterALargeRequestBeforeAuthentication() throws InterruptedException {
        channel.writeAndFlush(Unpooled.copiedBuffer("*1\r\n$20000\r\n", UTF_8));
        channel.closeFuture().sync();
        assertThat(replies).containsExactly(RespText.error("ERR Protocol error: unauthenticated bulk length"));
    }
}

package io.clusterwire.netty.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An embedded channel reads whatever it is given. Only a socket shows whether reading stops. */
class BackpressureTest {
    private static final int REQUESTS = 200_000;

    @Test
    @Timeout(60)
    @SuppressWarnings("deprecation") // The replacement of NioEventLoopGroup is not in Netty 4.1.
    void shouldStopReadingASocketAndContinue() throws Exception {
        RespRequestDecoder decoder = new RespRequestDecoder();
        CountDownLatch full = new CountDownLatch(1);
        CountDownLatch received = new CountDownLatch(REQUESTS);
        decoder.pause();
        EventLoopGroup group = new NioEventLoopGroup(1);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = new Bootstrap()
                    .group(group)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel created) {
                            created.pipeline().addLast(decoder, new ChannelInboundHandlerAdapter() {
                                @Override
                                public void channelRead(ChannelHandlerContext context, Object message) {
                                    received.countDown();
                                }

                                @Override
                                public void channelReadComplete(ChannelHandlerContext context) {
                                    if (decoder.bufferedBytes() >= 64 << 10) {
                                        full.countDown();
                                    }
                                }
                            });
                        }
                    })
                    .connect(server.getLocalSocketAddress())
                    .sync()
                    .channel();
            try (Socket peer = server.accept()) {
                CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> send(peer));
                full.await();
                // Each task lets the event loop look for readable sockets again.
                for (int turn = 0; turn < 200; turn++) {
                    assertThat(group.submit(decoder::bufferedBytes).get()).isLessThanOrEqualTo(128 << 10);
                }
                assertThat(channel.config().isAutoRead()).isTrue();
                group.execute(decoder::resume);
                received.await();
                sent.join();
            }
        } finally {
            group.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
        }
    }

    /** A worker that ends before the handler returns must not change the state of the running decoder. */
    @Test
    @Timeout(60)
    @SuppressWarnings("deprecation") // The replacement of NioEventLoopGroup is not in Netty 4.1.
    void shouldQueueTheResumeOfAnotherThread() throws Exception {
        RespRequestDecoder decoder = new RespRequestDecoder();
        List<String> events = new CopyOnWriteArrayList<>();
        CountDownLatch received = new CountDownLatch(2);
        EventLoopGroup group = new NioEventLoopGroup(1);
        try {
            Channel channel = new NioSocketChannel();
            channel.pipeline().addLast(decoder, new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object message) {
                    events.add(((RespRequest) message).name());
                    decoder.pause();
                    CompletableFuture.runAsync(() -> {
                                context.executor().execute(() -> {
                                    events.add("reply");
                                    received.countDown();
                                });
                                decoder.resume();
                            })
                            .join();
                }
            });
            group.register(channel).sync();
            channel.pipeline().fireChannelRead(Unpooled.copiedBuffer("FIRST\r\nSECOND\r\n", US_ASCII));
            received.await();
            assertThat(events).containsExactly("FIRST", "reply", "SECOND", "reply");
        } finally {
            group.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
        }
    }

    private static void send(Socket peer) {
        try {
            peer.getOutputStream().write("PING\r\n".repeat(REQUESTS).getBytes(US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

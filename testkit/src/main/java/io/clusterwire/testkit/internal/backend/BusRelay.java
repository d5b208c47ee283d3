package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries the bus connections of servers, except those from and to isolated ones. Servers have no command for that, and a firewall needs root. Each server
 * announces a port of the relay in place of its own. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, and its server opens another.
final class BusRelay implements AutoCloseable {
    /** The sender's id in the first frame of a connection. A light frame has none: that connection may be anybody's. */
    private static final int SENDER_OFFSET = 40;

    private static final int SENDER_LENGTH = 40;

    @SuppressWarnings("deprecation") // The only group that Netty 4.1 and 4.2 have in common.
    private final EventLoopGroup loop = new NioEventLoopGroup(1, new DefaultThreadFactory("clusterwire-relay", true));

    private final Set<Link> links = new HashSet<>();
    private final List<Node> nodes;
    private final @Nullable Tls tls;
    private final HandshakeQueue handshakes;

    BusRelay(List<Node> nodes, @Nullable Tls tls, Duration nodeTimeout) {
        this.nodes = nodes;
        this.tls = tls;
        handshakes = new HandshakeQueue(nodeTimeout);
    }

    /** Returns a new port that leads to the port on which a server listens. */
    int open(Node target, int port) {
        Channel listener = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (target.isIsolated() || !target.isRunning()) {
                            channel.close();
                            return;
                        }
                        if (tls != null) {
                            SslContext server = tls.server;
                            handshakes.add(
                                    channel, () -> channel.pipeline().addFirst(server.newHandler(channel.alloc())));
                        }
                        channel.pipeline().addLast(new Link(channel, target, port));
                    }
                })
                .bind(Node.HOST, 0)
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** Closes the connections of the nodes that are isolated now. */
    void cutIsolated() {
        loop.submit(() -> links.stream().filter(Link::isCut).toList().forEach(link -> link.in.close()))
                .syncUninterruptibly();
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** An accepted connection. It is continued when its sender is known. */
    private final class Link extends ChannelInboundHandlerAdapter {
        private final ByteBuf start = Unpooled.buffer();
        private final Channel in;
        private final Node target;
        private final int port;
        private String sender = "";
        private @Nullable ChannelFuture out;

        Link(Channel in, Node target, int port) {
            this.in = in;
            this.target = target;
            this.port = port;
        }

        boolean isCut() {
            return target.isIsolated()
                    || nodes.stream()
                            .anyMatch(node -> node.isIsolated()
                                    && (node.id().toString().equals(sender) || !sender.matches("[0-9a-f]+")));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (out != null) {
                forward(out, bytes);
                return;
            }
            start.writeBytes(bytes);
            bytes.release();
            if (start.isReadable(SENDER_OFFSET + SENDER_LENGTH)) {
                sender = start.toString(SENDER_OFFSET, SENDER_LENGTH, US_ASCII);
                if (isCut()) {
                    in.close();
                } else {
                    out = connect();
                    forward(out, start);
                    if (target.isFrozen()) {
                        handshakes.done(in);
                    }
                }
            }
        }

        private void forward(ChannelFuture connection, ByteBuf part) {
            // What a frozen server does not read stays in the sender, not in this heap.
            in.config().setAutoRead(false);
            connection.addListener((ChannelFuture connected) -> connected
                    .channel()
                    .writeAndFlush(part)
                    .addListener(sent -> {
                        handshakes.done(in);
                        in.config().setAutoRead(true);
                    }));
        }

        private ChannelFuture connect() {
            ChannelFuture attempt = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            if (tls != null) {
                                channel.pipeline().addLast(tls.client.newHandler(channel.alloc(), Node.HOST, port));
                            }
                            channel.pipeline().addLast(new Replies(in));
                        }
                    })
                    .connect(Node.HOST, port);
            links.add(this);
            attempt.channel().closeFuture().addListener(closed -> in.close());
            in.closeFuture().addListener(closed -> {
                links.remove(this);
                attempt.channel().close();
            });
            return attempt;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private static final class Replies extends ChannelInboundHandlerAdapter {
        private final Channel sender;

        Replies(Channel sender) {
            this.sender = sender;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            sender.writeAndFlush(bytes);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}

package io.clusterwire.testkit.internal.relay;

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
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.BindException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries the bus connections of servers, except those from and to isolated ones. Servers have no command for that, and a firewall needs root. Each server
 * announces a port of the relay in place of its own. The relay is a process of its own, so that a breakpoint in a test does not stop the bus.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, and its server opens another.
public final class BusRelay {
    /**
     * The relay prints this line of its input when it has applied all lines before it. It appends the ports that
     * another program has taken, each after a blank.
     */
    public static final String SYNC = "sync";

    private static final String HOST = "127.0.0.1";

    /** The sender's id in the first frame of a connection. A light frame has none: that connection may be anybody's. */
    private static final int SENDER_OFFSET = 40;

    private static final int SENDER_LENGTH = 40;

    @SuppressWarnings("deprecation") // The only group that Netty 4.1 and 4.2 have in common.
    private final EventLoopGroup loop = new NioEventLoopGroup(1, new DefaultThreadFactory("clusterwire-relay", true));

    private final Set<Link> links = new HashSet<>();
    /** By the port of the relay. */
    private final Map<Integer, Route> routes = new ConcurrentHashMap<>();

    private final Map<Integer, Channel> listeners = new ConcurrentHashMap<>();
    /** Used by the main thread only. */
    private final Set<Integer> taken = new HashSet<>();

    private final @Nullable Tls tls;
    private final HandshakeQueue handshakes;

    private record Tls(SslContext server, SslContext client) {
        static Tls of(File certificate, File key) throws IOException {
            return new Tls(
                    SslContextBuilder.forServer(certificate, key)
                            .trustManager(certificate)
                            .build(),
                    SslContextBuilder.forClient()
                            .keyManager(certificate, key)
                            .trustManager(certificate)
                            .build());
        }
    }

    private BusRelay(@Nullable Tls tls, Duration nodeTimeout) {
        this.tls = tls;
        handshakes = new HandshakeQueue(nodeTimeout);
    }

    /**
     * Runs until the input ends. Each line is a {@link Route}, a port of the relay alone to close it, or {@link #SYNC}.
     *
     * @param arguments the node timeout in milliseconds; with TLS, also the PEM files of the certificate and its key
     */
    public static void main(String[] arguments) throws IOException {
        BusRelay relay = new BusRelay(
                arguments.length > 1 ? Tls.of(new File(arguments[1]), new File(arguments[2])) : null,
                Duration.ofMillis(Long.parseLong(arguments[0])));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, US_ASCII));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.equals(SYNC)) {
                System.out.println(SYNC + relay.takenPorts());
            } else if (line.contains(" ")) {
                relay.update(Route.parse(line));
            } else {
                relay.close(Integer.parseInt(line));
            }
        }
    }

    private void update(Route route) {
        routes.put(route.relayPort(), route);
        listeners.computeIfAbsent(route.relayPort(), this::listen);
        if (route.isIsolated()) {
            loop.submit(() -> links.stream().filter(Link::isCut).toList().forEach(link -> link.in.close()))
                    .syncUninterruptibly();
        }
    }

    private String takenPorts() {
        return taken.stream().map(port -> " " + port).collect(Collectors.joining());
    }

    private void close(int port) {
        taken.remove(port);
        Channel listener = listeners.remove(port);
        if (listener != null) {
            listener.close().syncUninterruptibly();
            routes.put(port, new Route(port, 0, "-", false, false, false));
            // NIO frees the port of a closed channel at its next selection.
            loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS).syncUninterruptibly();
        }
    }

    private Route route(int port) {
        return Objects.requireNonNull(routes.get(port));
    }

    /** Returns null if the port is taken. The other servers still need the relay then. */
    private @Nullable Channel listen(int port) {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (route(port).isIsolated() || !route(port).isRunning()) {
                            channel.close();
                            return;
                        }
                        if (tls != null) {
                            SslContext server = tls.server;
                            handshakes.add(
                                    channel, () -> channel.pipeline().addFirst(server.newHandler(channel.alloc())));
                        }
                        channel.pipeline().addLast(new Link(channel, port));
                    }
                })
                .bind(HOST, port)
                .awaitUninterruptibly();
        if (bound.cause() instanceof BindException) {
            taken.add(port);
            return null;
        }
        taken.remove(port);
        return bound.syncUninterruptibly().channel();
    }

    /** An accepted connection. It is continued when its sender is known. */
    private final class Link extends ChannelInboundHandlerAdapter {
        private final ByteBuf start = Unpooled.buffer();
        private final Channel in;
        private final int relayPort;
        private String sender = "";
        private @Nullable ChannelFuture out;

        Link(Channel in, int relayPort) {
            this.in = in;
            this.relayPort = relayPort;
        }

        boolean isCut() {
            return route(relayPort).isIsolated()
                    || routes.values().stream()
                            .anyMatch(route ->
                                    route.isIsolated() && (route.id().equals(sender) || !sender.matches("[0-9a-f]+")));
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
                    if (route(relayPort).isFrozen()) {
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
            int port = route(relayPort).busPort();
            ChannelFuture attempt = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            if (tls != null) {
                                channel.pipeline().addLast(tls.client.newHandler(channel.alloc(), HOST, port));
                            }
                            channel.pipeline().addLast(new Replies(in));
                        }
                    })
                    .connect(HOST, port);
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

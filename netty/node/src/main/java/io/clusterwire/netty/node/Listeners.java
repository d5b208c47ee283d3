package io.clusterwire.netty.node;

import io.clusterwire.node.NodeOptions;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The ports of a node. They are taken first, and accept connections when the node is ready. */
final class Listeners {
    static final int BUS_PORT_INCREMENT = 10_000;
    /** Free ports and their bus ports are below the range from which Linux takes the ports of outgoing connections. */
    private static final int LOWEST = 10_500;

    private static final int HIGHEST = 22_500;
    private static final int TRIES = 200;

    private final Network network;
    private final List<Channel> channels = new ArrayList<>();
    private final InetSocketAddress address;
    private final int busPort;
    private Consumer<Channel> clients = Network::abort;
    private Consumer<Channel> nodes = Network::abort;

    Listeners(NodeBuilder builder, Network network) throws IOException {
        this.network = network;
        address = new InetSocketAddress(builder.host, listen(builder));
        busPort = busPort(builder, address.getPort());
    }

    private int listen(NodeBuilder builder) throws IOException {
        for (int tries = 1; ; tries++) {
            int port = builder.port == 0 ? ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST) : builder.port;
            try {
                listen(builder, port, builder.clientTls == null ? builder.busTls : builder.clientTls, false);
                listen(builder, busPort(builder, port), builder.busTls, true);
                if (builder.plainPort != 0) {
                    listen(builder, builder.plainPort, null, false);
                }
                return port;
            } catch (IOException e) {
                if (builder.port != 0 || tries == TRIES) {
                    throw e;
                }
                channels.forEach(channel -> channel.close().awaitUninterruptibly());
                channels.clear();
            }
        }
    }

    private void listen(NodeBuilder builder, int port, @Nullable SslContext tls, boolean isBus) throws IOException {
        InetSocketAddress local = new InetSocketAddress(builder.host, port);
        ChannelFuture binding = new ServerBootstrap()
                .group(network.loop)
                .channel(builder.serverChannel)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted(channel, tls, isBus);
                    }
                })
                .bind(local)
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + NodeLog.text(local) + ": "
                            + binding.cause().getMessage(),
                    binding.cause());
        }
        channels.add(binding.channel());
        network.add(binding.channel());
    }

    private void accepted(Channel channel, @Nullable SslContext tls, boolean isBus) {
        network.add(channel);
        if (isBus) {
            network.addPeer(channel);
        }
        if (!channel.isOpen()) {
            return;
        }
        if (tls != null) {
            SslHandler handler = tls.newHandler(channel.alloc());
            if (isBus) {
                handler.engine().setNeedClientAuth(true);
            }
            channel.pipeline().addLast(handler);
        }
        (isBus ? nodes : clients).accept(channel);
    }

    /** Whether other nodes use the second client port: the first has TLS, and the bus has none. */
    private static boolean usesPlainPort(NodeBuilder builder) {
        return builder.busTls == null && builder.plainPort != 0;
    }

    private static int busPort(NodeBuilder builder, int port) {
        int base = usesPlainPort(builder) ? builder.plainPort : port;
        if (builder.busPort == 0 && base + BUS_PORT_INCREMENT > 65_535) {
            throw new IllegalArgumentException(
                    "port: " + base + " (expected: at most 55535, or a bus port of its own)");
        }
        return orElse(builder.busPort, base + BUS_PORT_INCREMENT);
    }

    int busPort() {
        return busPort;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Returns the options of the core with the ports to announce. */
    NodeOptions announce(NodeBuilder builder) {
        int port = orElse(builder.announcedPort, address.getPort());
        int plain = orElse(builder.announcedPlainPort, builder.plainPort);
        int bus = orElse(builder.announcedBusPort, busPort);
        NodeOptions options = builder.options.tls(builder.busTls != null);
        return usesPlainPort(builder) ? options.ports(plain, port, bus) : options.ports(port, plain, bus);
    }

    private static int orElse(int port, int otherwise) {
        return port == 0 ? otherwise : port;
    }

    /** Starts to accept connections. */
    void accept(Consumer<Channel> clients, Consumer<Channel> nodes) {
        this.clients = clients;
        this.nodes = nodes;
        channels.forEach(channel -> channel.config().setAutoRead(true));
    }
}

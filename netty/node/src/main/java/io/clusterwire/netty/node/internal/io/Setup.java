package io.clusterwire.netty.node.internal.io;

import io.clusterwire.node.NodeOptions;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** The values of a builder at the time when its node was created. */
public record Setup(
        NodeOptions options,
        InetAddress host,
        Ports ports,
        Ports announced,
        Tls tls,
        @Nullable EventLoopGroup group,
        Class<? extends ServerSocketChannel> serverChannel,
        Class<? extends SocketChannel> socketChannel,
        int maxClients,
        long clientMemory) {
    /** 0 stands for the default. */
    public record Ports(int client, int plain, int bus) {}

    /** The contexts for the client port, the bus port, and connections to other nodes. */
    public record Tls(
            @Nullable SslContext clients,
            @Nullable SslContext bus,
            @Nullable SslContext outgoing) {}
}

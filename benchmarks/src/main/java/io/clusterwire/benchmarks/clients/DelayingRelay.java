package io.clusterwire.benchmarks.clients;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Forwards connections to ports on loopback, and delays their requests by 1 ms without limiting their rate. It has one
 * thread.
 */
@SuppressWarnings({"deprecation", "FutureReturnValueIgnored"}) // Runs on Netty 4.1 too; a failure ends the load.
final class DelayingRelay implements AutoCloseable {
    private final EventLoopGroup loop = new NioEventLoopGroup(1);
    private final Map<Integer, InetSocketAddress> entrances = new ConcurrentHashMap<>();

    /** Returns the address that leads to a port. */
    InetSocketAddress to(int port) {
        return entrances.computeIfAbsent(port, this::listen);
    }

    long cpuNanos() {
        return loop.submit(() -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime())
                .syncUninterruptibly()
                .getNow();
    }

    private InetSocketAddress listen(int port) {
        return (InetSocketAddress) new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        ChannelFuture server = new Bootstrap()
                                .group(loop)
                                .channel(NioSocketChannel.class)
                                .handler(new Forwarder(client, 0))
                                .connect(NetUtil.LOCALHOST4, port);
                        client.pipeline().addLast(new Forwarder(server.channel(), 1));
                        server.addListener(connected -> client.config().setAutoRead(true));
                    }
                })
                .bind(NetUtil.LOCALHOST4, 0)
                .syncUninterruptibly()
                .channel()
                .localAddress();
    }

    private static final class Forwarder extends ChannelInboundHandlerAdapter {
        private final Channel peer;
        private final int delayMillis;

        Forwarder(Channel peer, int delayMillis) {
            this.peer = peer;
            this.delayMillis = delayMillis;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            context.executor().schedule(() -> peer.writeAndFlush(bytes), delayMillis, TimeUnit.MILLISECONDS);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            peer.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}

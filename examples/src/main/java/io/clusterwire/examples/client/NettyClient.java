package io.clusterwire.examples.client;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A cluster client on an event loop of the application. {@link ClusterClient} does the work, and offers much more. */
public final class NettyClient implements AutoCloseable {
    private final EventLoopGroup group;
    private final ClusterClient client;

    /** Connects to the cluster of some seed nodes. */
    @SuppressWarnings("deprecation") // The replacement of NioEventLoopGroup is not in Netty 4.1.
    public NettyClient(ClientOptions options, List<InetSocketAddress> seeds) {
        // Only the limits of the options apply, not the share of the heap that is the default of ClusterClient.
        RespLimits limits = options.limits().withReply(Math.min(options.limits().reply(), Integer.MAX_VALUE));
        ClientBuilder builder =
                ClusterClient.builder(seeds).options(options.withLimits(limits)).onPush(push -> {});
        group = new NioEventLoopGroup(1);
        builder.transport(new Bootstrap().group(group).channel(NioSocketChannel.class));
        client = builder.connect();
    }

    /** Sends a command. */
    public CompletableFuture<RespValue> call(String... words) {
        return client.call(words);
    }

    /** Fails the unfinished commands, without waiting. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Closing does not fail.
    public void close() {
        client.closeAsync(Duration.ZERO).thenRun(() -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
    }
}

package io.clusterwire.it.testkit;

import io.clusterwire.testkit.TestCluster;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Lettuce with the options that the manual gives for a failover. */
final class RecoveringClient implements AutoCloseable {
    /** One in each third of the slots. */
    static final List<String> KEYS = List.of("b", "c", "a");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Lettuce logs each failed connection. The field keeps the logger, and with it its level. */
    private static final Logger LOG = Logger.getLogger("io.lettuce");

    private final TestCluster cluster;
    private final ClientResources resources = ClientResources.builder()
            .nettyCustomizer(new UntrackedBuffers())
            .reconnectDelay(Delay.constant(Duration.ofMillis(200)))
            .build();
    private final RedisClusterClient client;
    private RedisAdvancedClusterCommands<String, String> commands;

    RecoveringClient(TestCluster cluster, boolean tls) {
        LOG.setLevel(Level.SEVERE);
        this.cluster = cluster;
        List<RedisURI> seeds = cluster.uris().stream().map(RedisURI::create).toList();
        // This timeout includes the handshake.
        seeds.forEach(uri -> uri.setTimeout(tls ? TIMEOUT.multipliedBy(5) : TIMEOUT));
        ClusterClientOptions.Builder options = ClusterClientOptions.builder()
                .timeoutOptions(TimeoutOptions.enabled(TIMEOUT))
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .enablePeriodicRefresh(Duration.ofSeconds(1))
                        .build());
        if (tls) {
            options.sslOptions(SslOptions.builder()
                    .trustManager(cluster.certificate().toFile())
                    .build());
        }
        client = RedisClusterClient.create(resources, seeds);
        client.setOptions(options.build());
    }

    /** Waits until the client, which connects once, writes to the present owner of each key. */
    void awaitRecovery() {
        cluster.await("Lettuce", () -> {
            if (commands == null) {
                commands = client.connect().sync();
            }
            return KEYS.stream()
                    .allMatch(key -> Long.toString(commands.incr(key))
                            .equals(cluster.primaryOf(key).text("GET", key)));
        });
    }

    @Override
    public void close() {
        client.shutdown();
        resources.shutdown().syncUninterruptibly();
    }

    /** Lettuce leaks the buffer of a connection that it opens while it shuts down. The build looks for our own leaks. */
    private static final class UntrackedBuffers implements NettyCustomizer {
        @Override
        public void afterBootstrapInitialized(Bootstrap bootstrap) {
            bootstrap.option(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false, true));
        }
    }
}

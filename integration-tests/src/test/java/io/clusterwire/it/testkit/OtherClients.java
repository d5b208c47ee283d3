package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.NeedsNetty42;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.HeldMove;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.SslOptions;

/** The usual clients on the test kit, for either back end. */
abstract class OtherClients {
    @RegisterExtension
    final ClusterExtension extension = new ClusterExtension(builder());

    abstract ClusterBuilder builder();

    private static void disturb(TestCluster cluster, BiConsumer<String, String> set, UnaryOperator<String> get) {
        set.accept("{user}:name", "Ada");
        set.accept("{user}:city", "London");
        HeldMove move = cluster.holdMove("{user}:name");
        assertThat(move.source().call("GET", "{user}:name").text()).startsWith("ASK");
        assertThat(move.source().call("MGET", "{user}:name", "{user}:city").text())
                .startsWith("TRYAGAIN");
        assertThat(Stream.of("{user}:name", "{user}:city").map(get)).containsExactly("Ada", "London");
        set.accept("{user}:born", "1815");
        move.finish();

        TestNode successor = cluster.primaryOf("user").failOver();
        assertThat(Stream.of("{user}:name", "{user}:city", "{user}:born").map(get))
                .containsExactly("Ada", "London", "1815");
        set.accept("{user}:city", "Paris");
        assertThat(successor.text("GET", "{user}:city")).isEqualTo("Paris");
    }

    private static void crash(TestCluster cluster, UnaryOperator<String> get) {
        cluster.awaitReplication();
        TestNode primary = cluster.primaryOf("user");
        primary.kill();
        primary.failOver();
        cluster.await("the client to find the successor", () -> "Paris".equals(get.apply("{user}:city")));
    }

    @Test
    void jedis(TestCluster cluster) {
        var jedis = RedisClusterClient.create(cluster.addresses(HostAndPort::new));
        try (jedis) {
            disturb(cluster, jedis::set, jedis::get);
            crash(cluster, jedis::get);
        }
    }

    @Test
    @NeedsNetty42
    void lettuce(TestCluster cluster) {
        var lettuce = io.lettuce.core.cluster.RedisClusterClient.create(cluster.addresses(RedisURI::create));
        try (lettuce) {
            var commands = lettuce.connect().sync();
            disturb(cluster, commands::set, commands::get);
        }
    }

    @Test
    @NeedsNetty42
    void spring(TestCluster cluster) {
        var spring = new LettuceConnectionFactory(new RedisClusterConfiguration(cluster.addresses()));
        spring.start();
        try {
            var values = new StringRedisTemplate(spring).opsForValue();
            disturb(cluster, values::set, values::get);
        } finally {
            spring.destroy();
        }
    }

    @Test
    @NeedsNetty42
    void tlsAndAPassword() throws IOException {
        String password = "a b:c@d+%ä";
        try (TestCluster cluster =
                builder().primaries(1).replicas(0).tls().password(password).start()) {
            var config = DefaultJedisClientConfig.builder()
                    .password(password)
                    .timeoutMillis(30_000)
                    .sslOptions(SslOptions.builder()
                            .truststore(cluster.trustStore().toFile())
                            .build());
            try (var jedis = RedisClusterClient.builder()
                    .nodes(cluster.addresses(HostAndPort::new))
                    .clientConfig(config.build())
                    .build()) {
                jedis.set("key", "value");
            }
            try (var lettuce = io.lettuce.core.cluster.RedisClusterClient.create(
                    cluster.uris().get(0))) {
                lettuce.setOptions(ClusterClientOptions.builder()
                        .sslOptions(io.lettuce.core.SslOptions.builder()
                                .trustManager(cluster.certificate().toFile())
                                .build())
                        .build());
                assertThat(lettuce.connect().sync().get("key")).isEqualTo("value");
            }
            try (var ours = ClusterClient.builder(cluster.uris().get(0))
                    .tls(SslContextBuilder.forClient()
                            .trustManager(cluster.certificate().toFile())
                            .build())
                    .connect()) {
                assertThat(ours.call("GET", "key").join().text()).isEqualTo("value");
            }
        }
    }
}

package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LocalCluster;
import io.clusterwire.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** How to test a client with a cluster in the same process, here Jedis. */
class FailoverTest {
    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = LocalCluster.start(3, 1, LocalCluster.DEFAULTS.nodeTimeout(1000));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldReadWhatItWroteBeforeAPrimaryCrashed() throws Exception {
        Set<HostAndPort> seeds = cluster.addresses().stream()
                .map(address -> new HostAndPort(address.getHostString(), address.getPort()))
                .collect(Collectors.toSet());
        try (RedisClusterClient client = RedisClusterClient.create(seeds)) {
            for (int i = 0; i < 100; i++) {
                client.set("key:" + i, "value:" + i);
            }
            cluster.awaitReplication();
            cluster.nodes().get(0).kill();
            for (int i = 0; i < 100; i++) {
                assertThat(read(client, "key:" + i)).isEqualTo("value:" + i);
            }
        }
    }

    /** Jedis gives up after a few attempts, before the replica is elected. */
    private static String read(RedisClusterClient client, String key) {
        AtomicReference<String> value = new AtomicReference<>();
        Await.until("a reply for " + key, Duration.ofSeconds(60), () -> {
            try {
                value.set(client.get(key));
                return true;
            } catch (JedisException e) {
                assertThat(e).hasMessageMatching("(?s).*(attempts|CLUSTERDOWN|connect|Connection).*");
                throw e;
            }
        });
        return value.get();
    }
}

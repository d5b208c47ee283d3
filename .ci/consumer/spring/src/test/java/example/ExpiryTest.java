package example;

import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisKeyExpiredEvent;
import org.springframework.data.redis.listener.KeyExpirationEventMessageListener;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The listener sets notify-keyspace-events once, when its context starts. Java nodes send no such events. */
@SpringBootTest
@EnabledIfEnvironmentVariable(named = "CLUSTERWIRE_TESTKIT_SERVERS", matches = "(?!java$).+")
class ExpiryTest {
    /** Spring sets only the primaries, and subscribes at any one node. */
    @RegisterExtension
    static final ClusterExtension REDIS = new ClusterExtension(TestCluster.builder().replicas(0));

    @Autowired
    Listening listening;

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry properties) {
        properties.add("spring.data.redis.cluster.nodes", () -> String.join(",", REDIS.cluster().addresses()));
    }

    /** The crash makes the second reset restart the servers. */
    @RepeatedTest(2)
    void theListenerGetsEvents(TestCluster cluster) {
        listening.expired.clear();
        cluster.await("an event", () -> {
            for (String key : List.of("a", "b", "c")) { // One for each node.
                cluster.primaryOf(key).text("SET", key, "1", "PX", "1");
            }
            return !listening.expired.isEmpty();
        });
        cluster.node(0).kill();
    }

    @TestConfiguration
    static class Listening {
        final Queue<String> expired = new ConcurrentLinkedQueue<>();

        @Bean
        RedisMessageListenerContainer container(RedisConnectionFactory connections) {
            RedisMessageListenerContainer container = new RedisMessageListenerContainer();
            container.setConnectionFactory(connections);
            return container;
        }

        @Bean
        KeyExpirationEventMessageListener listener(RedisMessageListenerContainer container) {
            KeyExpirationEventMessageListener listener = new KeyExpirationEventMessageListener(container);
            listener.setKeyspaceNotificationsConfigParameter("Ex");
            return listener;
        }

        @EventListener
        void expired(RedisKeyExpiredEvent<?> event) {
            expired.add(new String(event.getSource()));
        }
    }
}

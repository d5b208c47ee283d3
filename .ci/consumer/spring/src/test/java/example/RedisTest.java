package example;

import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
abstract class RedisTest {
    @RegisterExtension
    static final ClusterExtension REDIS = new ClusterExtension(
            TestCluster.builder().seed(cluster -> cluster.primaryOf("home").text("SET", "home", "10")));

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry properties) {
        properties.add("spring.data.redis.cluster.nodes", () -> String.join(",", REDIS.cluster().addresses()));
    }
}

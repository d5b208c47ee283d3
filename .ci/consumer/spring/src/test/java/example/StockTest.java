package example;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Hashes and scripts need real servers: those of the path, or else the one in embedded-redis. */
@SpringBootTest
class StockTest {
    @RegisterExtension
    static final ClusterExtension REDIS = new ClusterExtension(TestCluster.builder().servers().replicas(0));

    @Autowired
    Stock stock;

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry properties) {
        properties.add("spring.data.redis.cluster.nodes", () -> String.join(",", REDIS.cluster().addresses()));
    }

    @Test
    void anArticleIsTakenOnce() {
        stock.add("lamp");
        assertTrue(stock.take("lamp"));
        assertFalse(stock.take("lamp"));
    }
}

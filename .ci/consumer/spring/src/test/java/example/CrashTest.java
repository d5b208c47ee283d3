package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class CrashTest extends RedisTest {
    @Autowired
    Visits visits;

    @Test
    void theCountSurvivesACrash(TestCluster cluster) {
        assertEquals(11, visits.add("home"));
        cluster.awaitReplication();
        cluster.primaryOf("home").kill();
        cluster.await("Lettuce to find the new primary", () -> visits.count("home") == 11);
        assertEquals(12, visits.add("home"));
    }
}

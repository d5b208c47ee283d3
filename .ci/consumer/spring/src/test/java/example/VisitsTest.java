package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;

/** Runs after the crash, on the cached context, and retries nothing. */
class VisitsTest extends RedisTest {
    @Autowired
    Visits visits;

    @RepeatedTest(2)
    void eachTestStartsWithTheSeed(TestCluster cluster) {
        assertEquals(11, visits.add("home"));
        assertEquals("11", cluster.primaryOf("home").text("GET", "home"));
        for (int page = 0; page < 20; page++) {
            assertEquals(1, visits.add("page" + page));
        }
    }
}

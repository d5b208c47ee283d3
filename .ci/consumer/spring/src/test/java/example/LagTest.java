package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class LagTest extends RedisTest {
    @Autowired
    Visits visits;

    @Test
    void aLaggingReplicaThatIsElectedLosesAVisit(TestCluster cluster) {
        TestNode primary = cluster.primaryOf("home");
        primary.replicas().get(0).pauseReplication();
        assertEquals(11, visits.add("home"));
        primary.kill();
        cluster.await("the old count", () -> visits.count("home") == 10);
    }
}

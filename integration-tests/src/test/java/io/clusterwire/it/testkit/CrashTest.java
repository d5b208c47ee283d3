package io.clusterwire.it.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ClusterExtension.class)
class CrashTest {
    @Test
    void aReplicaTakesOver(TestCluster cluster) {
        cluster.primaryOf("name").text("SET", "name", "Ada");
        cluster.awaitReplication();
        cluster.primaryOf("name").kill();
        cluster.awaitStable();
        assertEquals("Ada", cluster.primaryOf("name").text("GET", "name"));
    }
}

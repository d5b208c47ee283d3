package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Programs;
import org.junit.jupiter.api.Test;

/** The kit's live test in the short build. {@link ServerContractIT} has the other faults. */
class ServerCrashIT {
    @Test
    void aReplicaTakesOverWithTheKeys() {
        try (TestCluster cluster =
                TestCluster.builder().servers(Programs.server()).start()) {
            TestNode primary = cluster.primaryOf("name");
            primary.text("SET", "name", "Ada");
            cluster.awaitReplication();
            primary.kill();
            cluster.awaitStable();
            assertThat(cluster.primaryOf("name")).isNotEqualTo(primary);
            assertThat(cluster.primaryOf("name").text("GET", "name")).isEqualTo("Ada");
        }
    }
}

package io.clusterwire.testkit;

import io.clusterwire.testing.Programs;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ServerRepairIT extends RepairContract {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder().servers(Programs.server());
    }
}

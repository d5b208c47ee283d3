package io.clusterwire.it.testkit;

import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ProxiedClientsIT extends ProxiedClients {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder().servers(Programs.server());
    }
}

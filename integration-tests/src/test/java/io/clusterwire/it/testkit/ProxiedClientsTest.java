package io.clusterwire.it.testkit;

import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;

class ProxiedClientsTest extends ProxiedClients {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder();
    }
}

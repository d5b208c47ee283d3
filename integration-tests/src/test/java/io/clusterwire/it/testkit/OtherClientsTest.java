package io.clusterwire.it.testkit;

import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;

class OtherClientsTest extends OtherClients {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder();
    }
}

package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Programs;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated
class LargeClusterIT {
    /** All 240 handshakes at once would take several node timeouts. */
    @ParameterizedTest(name = "servers: {0}")
    @ValueSource(booleans = {false, true})
    void startsWithTls(boolean servers) {
        ClusterBuilder builder = TestCluster.builder().primaries(16).replicas(0).tls();
        if (servers) {
            Programs.tlsServer();
            builder.servers(Programs.server());
        }
        try (TestCluster cluster = builder.start()) {
            assertThat(cluster.nodes())
                    .hasSize(16)
                    .allMatch(node -> node.view().nodes().size() == 16);
        }
    }
}

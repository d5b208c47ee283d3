package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Programs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ServerRepairIT extends RepairContract {
    @Override
    ClusterBuilder builder() {
        return Builders.create().servers(Programs.server());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void theRestartAfterForgetWaitsUntilTheDataIsOnDisk(String appendOnly) {
        ClusterBuilder builder = builder().keepData().primaries(2).replicas(0);
        try (TestCluster cluster = builder.setting("appendonly", appendOnly).start()) {
            TestNode node = cluster.node(0);
            node.text("CONFIG", "SET", "appendonly", "no");
            node.text("SET", "b", "old");
            // This snapshot lacks the last write, and delays the next snapshot and the append-only file.
            node.text("CONFIG", "SET", "rdb-key-save-delay", "4000000");
            node.text("BGSAVE");
            node.text("SET", "b", "kept");
            node.text("CLUSTER", "FORGET", cluster.node(1).id().toString());
            cluster.reset();
            assertThat(node.text("GET", "b")).isEqualTo("kept");
        }
    }
}

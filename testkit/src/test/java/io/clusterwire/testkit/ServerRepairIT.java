package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Programs;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ServerRepairIT extends RepairContract {
    @Override
    ClusterBuilder builder() {
        return Builders.create().servers(Programs.server());
    }

    /** The reset searches the primaries in their order, so node 2 stalls just before its turn. */
    @Test
    void aPrimaryThatStallsWhileSlotsAreClosedIsNotReplaced() {
        try (TestCluster cluster = builder().keepData().start()) {
            TestNode source = cluster.node(0);
            TestNode target = cluster.node(2);
            List<String> timeouts = nodeTimeouts(cluster);
            source.text("SET", "b", "kept");
            target.text("CLUSTER", "SETSLOT", "0", "IMPORTING", source.id().toString());
            source.text("CLUSTER", "SETSLOT", "0", "MIGRATING", target.id().toString());
            CompletableFuture<Void> stall = CompletableFuture.runAsync(
                    () -> {
                        while (source.text("CLUSTER", "NODES").contains("[")) {
                            Thread.onSpinWait();
                        }
                        target.text("DEBUG", "SLEEP", "6");
                    },
                    Thread::startVirtualThread);
            cluster.reset();
            stall.join();
            cluster.awaitStable();
            assertThat(cluster.primaryOf("b").text("GET", "b")).isEqualTo("kept");
            assertThat(nodeTimeouts(cluster)).isEqualTo(timeouts);
        }
    }

    private static List<String> nodeTimeouts(TestCluster cluster) {
        return cluster.nodes().stream()
                .map(node -> node.call("CONFIG", "GET", "cluster-node-timeout").toString())
                .toList();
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

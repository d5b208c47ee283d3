package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ServerContractIT extends ClusterContract {
    @BeforeAll
    static void requireServer() {
        Programs.server();
    }

    @Override
    ClusterBuilder builder() {
        return Builders.create().servers(Programs.server());
    }

    @Test
    @Override
    void faultsWorkWithTlsAndAPassword() throws IOException {
        Programs.tlsServer();
        super.faultsWorkWithTlsAndAPassword();
    }

    @Test
    void resetRemovesScriptsAndUsersButNotThoseOfSettings() {
        try (TestCluster cluster = builder()
                .primaries(1)
                .replicas(0)
                .setting("user", "app on >secret")
                .start()) {
            TestNode node = cluster.node(0);
            String script = node.text("SCRIPT", "LOAD", "return 1");
            cluster.reset();
            assertThat(node.call("EVALSHA", script, "0").text()).startsWith("NOSCRIPT");
            node.text("ACL", "SETUSER", "temporary");
            cluster.reset();
            assertThat(node.call("ACL", "USERS").toString()).contains("app").doesNotContain("temporary");
        }
    }

    @Test
    void movesTheKeysOfAllDatabases() throws IOException {
        try (TestCluster probe = builder().unformed(1).start()) {
            assumeTrue(probe.node(0).version().isValkey(9, 0), "a release with databases in a cluster");
        }
        try (TestCluster cluster = builder()
                        .primaries(2)
                        .replicas(0)
                        .setting("cluster-databases", "4")
                        .start();
                PlainClient client = new PlainClient(cluster.primaryOf("a").address())) {
            client.call("SELECT 3");
            client.call("HSET a field 1");
            cluster.moveSlots(SlotSet.of(SlotHash.slot("a")), cluster.node(0));
            assertThat(cluster.node(0).info("db3")).startsWith("keys=1,");
        }
    }
}

package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JavaContractTest extends ClusterContract {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder();
    }

    @Test
    void aCommandThatIsMissingNamesTheOtherBackEnd(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.primaryOf("key").text("HSET", "key", "a", "1"))
                .hasMessageContaining("TestCluster.builder().servers()");
    }
}

package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void shouldLeaveThePortOfADeadNodeOfTheKit() {
        try (TestCluster cluster = TestCluster.builder().unformed(1).start()) {
            TestNode node = cluster.node(0);
            node.kill();
            assertThat(Ports.isFree(node.address().getAddress(), node.port())).isFalse();
        }
    }
}

package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class JavaProxyTest extends ProxyContract {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder();
    }

    @Test
    void theFaultsNameTheOptionThatTheyNeed() {
        try (TestCluster cluster = builder().unformed(1).start()) {
            assertThatThrownBy(() -> cluster.node(0).failCommand("GET", "ERR")).hasMessageContaining("proxied()");
            assertThatThrownBy(() -> cluster.node(0).delayReplies(Duration.ZERO))
                    .hasMessageContaining("proxied()");
        }
        assertThatThrownBy(builder().proxied().tls()::start).hasMessageContainingAll("proxied()", "tls()");
    }

    @Test
    void invalidFaultsAreRefused(TestCluster cluster) {
        TestNode node = cluster.node(0);
        assertThatIllegalArgumentException().isThrownBy(() -> node.failCommand("", "ERR"));
        assertThatIllegalArgumentException().isThrownBy(() -> node.failCommand("SET a b", "ERR"));
        assertThatIllegalArgumentException().isThrownBy(() -> node.failCommand("SET", "\n"));
        assertThatIllegalArgumentException().isThrownBy(() -> node.delayReplies(Duration.ofNanos(-1)));
    }
}

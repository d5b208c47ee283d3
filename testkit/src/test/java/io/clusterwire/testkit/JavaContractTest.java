package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.reply.ReplyReader;
import org.junit.jupiter.api.Test;

class JavaContractTest extends ClusterContract {
    @Override
    ClusterBuilder builder() {
        return Builders.create();
    }

    /** Otherwise a primary that is cut off at once does not recognize its successor. */
    @Test
    void allNodesKnowTheShardsFromTheStart(TestCluster cluster) {
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(ReplyReader.SHARDS.read(node.call("CLUSTER", "SHARDS")))
                        .hasSize(3));
    }

    @Test
    void aResetForgetsScripts(TestCluster cluster) {
        String digest = cluster.node(0).text("SCRIPT", "LOAD", "return 1");
        cluster.reset();
        assertThat(cluster.node(0).call("SCRIPT", "EXISTS", digest))
                .isEqualTo(cluster.node(0).call("SCRIPT", "EXISTS", "0".repeat(40)));
    }

    @Test
    void aCommandThatIsMissingNamesTheOtherBackEnd(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.primaryOf("key").text("HSET", "key", "a", "1"))
                .hasMessageContaining("TestCluster.builder().servers()");
    }
}

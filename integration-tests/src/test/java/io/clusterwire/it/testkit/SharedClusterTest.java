package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

class SharedClusterTest {
    @RegisterExtension
    static final ClusterExtension REDIS =
            new ClusterExtension(TestCluster.builder().replicas(0).password("secret"));

    @RepeatedTest(2)
    void aShardWithoutAReplicaTakesTheClusterDown(TestCluster cluster) {
        assertThat(cluster).isSameAs(REDIS.cluster());
        assertThat(cluster.node(2).text("INCR", "a")).isEqualTo("1");
        cluster.node(0).kill();
        cluster.await("CLUSTERDOWN", () -> !cluster.node(2).isServing());
        assertThat(cluster.node(2).call("GET", "a").text()).startsWith("CLUSTERDOWN");
    }
}

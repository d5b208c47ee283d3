package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some releases of Valkey execute MSETEX at a primary that has given the slot away. */
@Live
class MsetexIT {
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldConfirmOnlyAWriteThatCanBeRead(int protocol) {
        try (TestCluster cluster =
                        LiveServers.builder().primaries(2).replicas(0).start();
                ClusterClient client = ClusterClient.builder(cluster.addresses().get(0))
                        .options(ClientOptions.DEFAULT.withProtocol(protocol))
                        .connect()) {
            assumeFalse(cluster.node(0).call("MSETEX").text().contains("unknown command"));
            client.call("MSET", "a", "old", "b", "old").join();
            cluster.moveSlots(SlotSet.of(SlotHash.slot("a")), cluster.primaryOf("b"));

            CompletableFuture<?> write = client.call("MSETEX", "2", "a", "new", "b", "new", "EX", "600");

            boolean misroutes = cluster.node(0).version().toString().matches("valkey-9\\.1\\.[0-4]");
            if (misroutes) {
                assertThatThrownBy(write::join).cause().isInstanceOfSatisfying(ClientException.class, failure -> {
                    assertThat(failure.reason()).isEqualTo(ClientException.Reason.UNSUPPORTED);
                    assertThat(failure.mayBeExecuted()).isFalse();
                    assertThat(failure).hasMessageContaining("Upgrade the servers, or send a SET with EX");
                });
            } else {
                write.join();
            }
            assertThat(client.call(STRING, "GET", "a").join()).isEqualTo(misroutes ? "old" : "new");
            assertThat(client.call(STRING, "GET", "b").join()).isEqualTo(misroutes ? "old" : "new");
        }
    }

    @Test
    void shouldLeaveTheCommandToAJavaNode() {
        try (TestCluster cluster =
                        TestCluster.builder().primaries(1).replicas(0).start();
                ClusterClient client = ClusterClient.connect(cluster.addresses().get(0))) {
            assertThat(cluster.node(0).call("HELLO").toString()).contains("valkey", "9.1.0");
            assertThat(client.call(VALUE, "MSETEX", "1", "a", "new").join())
                    .isEqualTo(cluster.node(0).call("MSETEX", "1", "a", "new"));
        }
    }
}

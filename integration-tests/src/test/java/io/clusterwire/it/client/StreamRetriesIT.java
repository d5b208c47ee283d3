package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies to more calls of XADD IDMP are lost than the server remembers ids. */
@Live
@Tag("long")
@Tag("redis-only")
class StreamRetriesIT {
    private static final int CALLS = 120;

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void shouldAddNoEntryTwice(boolean isOrdered, boolean isAwaited) {
        try (TestCluster cluster =
                        LiveServers.builder().primaries(1).replicas(0).proxied().start();
                ClusterClient client = ClusterClient.builder(cluster.uris().getFirst())
                        .options(ClientOptions.DEFAULT.withOrder(isOrdered))
                        .connect()) {
            TestNode node = cluster.node(0);
            assumeFalse(
                    node.call("XADD", "other", "IDMP", "p", "1", "*", "f", "v").isError(), "a server with IDMP");
            client.ready().join();
            node.delayReplies(Duration.ofSeconds(30));
            CallOptions options = CallOptions.DEFAULT.withAwaited(isAwaited);
            List<CompletableFuture<Boolean>> confirmed = IntStream.range(0, CALLS)
                    .mapToObj(i -> client.call(options, "XADD", "s", "IDMP", "p", "" + i, "*", "f", "v")
                            .handle((_, failure) -> failure == null))
                    .toList();
            cluster.await("the entries", () -> node.call("XLEN", "s").longValue() == CALLS);

            node.closeClients();
            node.delayReplies(Duration.ZERO);

            assertThat(confirmed.stream().map(CompletableFuture::join).toList()).endsWith(false, true);
            assertThat(node.call("XLEN", "s").longValue()).isEqualTo(CALLS);
        }
    }
}

package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary whose event loop has stood still for the node timeout. */
class StallTest extends ShardFixture {
    private static final long NODE_TIMEOUT = 600;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteBehindTheStallIsConfirmedOnlyIfThePrimaryWasNotReplaced(boolean isReplaced) throws Exception {
        operator.call("CONFIG SET cluster-node-timeout " + NODE_TIMEOUT);
        CompletableFuture<Boolean> stalled = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        from.onRead = () -> {
            stalled.complete(true);
            resumed.join();
        };
        try {
            operator.write(PlainClient.request("GET a") + PlainClient.request("SET b 1"));
            stalled.join();
            if (isReplaced) {
                ask(replica, "CLUSTER FAILOVER TAKEOVER");
                PlainClient.await(
                        () -> target.call(core -> core.state().owner(0)).equals(replica.id()));
            }
            Thread.sleep(NODE_TIMEOUT + 1); // A longer stall has the same result.
        } finally {
            resumed.complete(true);
        }

        assertThat(operator.read()).isEqualTo("nil");
        assertThat(operator.read()).isEqualTo(isReplaced ? "-MOVED 3300 " + address(replica) : "+OK");
    }
}

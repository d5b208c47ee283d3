package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReadinessTest {
    @AutoClose
    private final FakeNode seed = new FakeNode();

    @AutoClose
    private final FakeNode other = new FakeNode();

    @Test
    void shouldFailUntilEveryPrimaryAcceptsTheClient() throws Exception {
        seed.report(seed.address.getPort(), other.address.getPort());
        other.replies.put("HELLO", "-WRONGPASS invalid password\r\n");
        ClusterClient client = seed.client().connect();
        assertThat(failure(client.ready())).hasMessageContainingAll("WRONGPASS", ":" + other.address.getPort());

        other.replies.clear();
        other.replies.put("PING", "-NOPERM no permission\r\n");
        client.ready().get();
        assertThat(other.drain()).contains("PING");
        client.ready().get();
        assertThat(other.drain()).doesNotContain("PING");
    }

    @Test
    void shouldSucceedWhileOnePrimaryIsDown() throws Exception {
        seed.report(seed.address.getPort(), other.address.getPort());
        other.replies.put("HELLO", "");
        ClusterClient client = seed.client()
                .options(ClientOptions.DEFAULT.withTimeout(Duration.ofDays(1)))
                .connect();
        client.ready().get();
    }

    @Test
    void shouldFailIfOnlyTheSeedCanBeReached() throws Exception {
        seed.report(other.address.getPort());
        other.replies.put("HELLO", "");
        ClusterClient client = seed.client()
                .options(ClientOptions.DEFAULT.withTimeout(Duration.ofMillis(300)))
                .connect();
        while (client.primaries().handle((nodes, failure) -> nodes).get() == null) {
            Thread.onSpinWait(); // A busy machine needs more than one timeout for the topology.
        }
        ClientException failure = failure(client.ready());
        assertThat(failure).hasMessageContainingAll("addressMapping", ":" + other.address.getPort());
        assertThat(failure.reason()).isEqualTo(Reason.TIMEOUT);
    }

    @Test
    void shouldFailIfAllItsPingsFailFast() throws Exception {
        seed.report(other.address.getPort());
        other.replies.put("PING", "");
        ClusterClient client =
                seed.client().options(ClientOptions.DEFAULT.withFailFast(true)).connect();
        assertThat(failure(client.ready()).reason()).isEqualTo(Reason.NODE_FAILING);
    }

    @Test
    void shouldWithdrawItsPingsWhenCancelled() throws Exception {
        seed.replies.put("PING", "");
        ClusterClient client = seed.client()
                .options(ClientOptions.DEFAULT.withTimeout(Duration.ofDays(1)))
                .connect();
        CompletableFuture<Void> ready = client.ready();
        seed.next("PING");
        assertThat(ready.cancel(false)).isTrue();
        client.close();
    }
}

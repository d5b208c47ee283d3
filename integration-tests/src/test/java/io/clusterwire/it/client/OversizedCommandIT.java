package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server closes the connection at a reply or a request above its buffer limits. */
@Live
@Timeout(180)
class OversizedCommandIT {
    private static final int USERS = 20;
    private static final int LARGE = 6 << 20;

    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder()
                .primaries(1)
                .replicas(0)
                .nodeTimeout(Duration.ofSeconds(60))
                .setting("client-output-buffer-limit", "normal 2mb 0 0")
                .setting("client-query-buffer-limit", "2mb")
                .start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-output-buffer-limit", "client-query-buffer-limit"})
    void shouldServeTheOtherCallsAndNameTheLimit(String limit) {
        try (ClusterClient client = ClusterClient.builder(cluster.addresses().get(0))
                .options(ClientOptions.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .connect()) {
            for (int field = 0; field < LARGE / 10_000; field++) {
                client.call(LONG, "HSET", "catalog", "item" + field, "x".repeat(10_000))
                        .join();
            }
            for (int user = 0; user < USERS; user++) {
                client.call(STRING, "SET", "user:" + user, "name " + user).join();
            }
            String[] oversized = limit.contains("output")
                    ? new String[] {"HGETALL", "catalog"}
                    : new String[] {"SET", "image", "x".repeat(LARGE)};

            // It outlasts the others, so they end only if they pass it.
            CompletableFuture<?> blocker = client.call(CallOptions.DEFAULT.withTimeout(Duration.ofHours(1)), oversized);
            List<CompletableFuture<String>> names = new ArrayList<>();
            for (int user = 0; user < USERS; user++) {
                names.add(client.call(STRING, "GET", "user:" + user));
            }
            for (int user = 0; user < USERS; user++) {
                assertThat(names.get(user).join()).isEqualTo("name " + user);
            }
            assertThat(blocker.cancel(false)).isTrue();

            CompletableFuture<?> alone = client.call(CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(5)), oversized);
            assertThatThrownBy(alone::join).cause().isInstanceOfSatisfying(ClientException.class, failure -> {
                assertThat(failure.reason()).isEqualTo(ClientException.Reason.TIMEOUT);
                assertThat(failure).hasMessageContaining(limit);
            });
        }
    }
}

package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pause of writes fails no command, although Valkey 9.1 continues a pipeline only when further bytes arrive. */
@Live
@Tag("long")
@Timeout(300)
class PausedWritesIT {
    private static final int COMMANDS = 100;
    private static final String VALUE = "v".repeat(1_000);
    private static final Pattern LONG_BUFFER = Pattern.compile(" qbuf=([6-9]\\d{4}|\\d{6}) ");

    @AutoClose
    private final TestCluster cluster = LiveServers.builder()
            .servers(Programs.server())
            .primaries(1)
            .replicas(1)
            .nodeTimeout(Duration.ofMinutes(1))
            .start();

    @AutoClose
    private final ClusterClient client = ClusterClient.connect(cluster.uris().get(0));

    private final TestNode primary = cluster.primaryOf("list");

    @Test
    void shouldCompleteAPipelineAfterThePause() {
        sendDuringPause(() -> client.pipeline(pushes())).forEach(CompletableFuture::join);

        assertThat(length()).isEqualTo(COMMANDS);
    }

    @Test
    void shouldCompleteATransactionAfterThePause() {
        sendDuringPause(() -> client.transaction(pushes())).join();

        assertThat(length()).isEqualTo(COMMANDS);
    }

    @Test
    void shouldFailNoWriteOfAPipelineInAPlannedFailover() {
        CompletableFuture<TestNode> failover = CompletableFuture.supplyAsync(primary::failOver);
        do {
            client.pipeline(pushes()).forEach(CompletableFuture::join);
            assertThat(length()).isEqualTo(COMMANDS);
            client.call("LTRIM", "list", "1", "0").join();
        } while (!failover.isDone());
        failover.join();
    }

    private static Batch pushes() {
        Batch batch = new Batch();
        for (int i = 0; i < COMMANDS; i++) {
            batch.add("RPUSH", "list", VALUE);
        }
        return batch;
    }

    private <T> T sendDuringPause(Supplier<T> send) {
        client.ready().join();
        primary.text("CLIENT", "PAUSE", "300000", "WRITE");
        T replies = send.get();
        cluster.await(
                "the commands in the server's buffer",
                () -> LONG_BUFFER.matcher(primary.text("CLIENT", "LIST")).find());
        primary.text("CLIENT", "UNPAUSE");
        return replies;
    }

    private long length() {
        return client.call(LONG, "LLEN", "list").join();
    }
}

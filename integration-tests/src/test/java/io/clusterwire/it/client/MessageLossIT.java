package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.resp.Push;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ordinary faults in which confirmed messages could reach no subscriber. */
@Live
@Tag("long")
class MessageLossIT {
    private final BlockingQueue<Push> pushes = new LinkedBlockingQueue<>();

    @BeforeEach
    void requireServers() {
        assumeFalse(Programs.servers().contains("java"), "servers with Pub/Sub");
    }

    private static ClusterBuilder servers() {
        return LiveServers.builder().replicas(0).nodeTimeout(Duration.ofMinutes(1));
    }

    private ClusterClient connect(TestNode seed) {
        return ClusterClient.builder(List.of(seed.address()))
                .onPush(pushes::add)
                .connect();
    }

    private Push nextPush() throws InterruptedException {
        Push push = pushes.poll(30, TimeUnit.SECONDS);
        assertThat(push).isNotNull();
        return push;
    }

    /** Unlike {@link TestNode#startLoading}, a restart takes the server off the cluster bus. */
    @Test
    void shouldAvoidARestartedPrimaryWhileItLoads() throws Exception {
        try (TestCluster cluster = servers()
                .setting("key-load-delay", "50000")
                .setting("loading-process-events-interval-bytes", "1024")
                .setting("rdbcompression", "no")
                .start()) {
            TestNode restarted = cluster.primaryOf("c");
            TestNode healthy = cluster.primaryOf("a");
            restarted.text("DEBUG", "POPULATE", "2000", "{c}", "1024");
            restarted.text("SAVE");
            restarted.kill();
            CompletableFuture<Void> started = CompletableFuture.runAsync(restarted::start);
            cluster.await(
                    "the loading",
                    () -> PlainClient.ask(restarted.address(), "PING").contains("LOADING"));

            try (ClusterClient client = connect(healthy)) {
                client.call(CallOptions.DEFAULT.withNode(healthy.address()), "SUBSCRIBE", "c")
                        .join();
                client.call("PUBLISH", "c", "sent").join();
                assertThat(nextPush().payload().text()).isEqualTo("sent");
                try (Session session = client.session("c")) {
                    assertThatExceptionOfType(ClientException.class)
                            .isThrownBy(() -> session.sync().call(LONG, "PUBLISH", "c", "lost"))
                            .withMessageContaining("loads its data")
                            .matches(failure -> !failure.mayBeExecuted());
                }
            }
            // Each client chooses the node for its subscriptions at random.
            for (int i = 0; i < 12; i++) {
                try (ClusterClient client = connect(healthy)) {
                    client.call("SUBSCRIBE", "news").join();
                    healthy.call("PUBLISH", "news", "received");
                    assertThat(nextPush().payload().text()).isEqualTo("received");
                }
            }

            PlainClient.ask(restarted.address(), "CONFIG SET key-load-delay 0");
            started.join();
        }
    }

    @Test
    void shouldKeepASubscriptionWhoseFirstAttemptWasCancelled() throws Exception {
        try (TestCluster cluster = servers().primaries(1).start();
                ClusterClient client = connect(cluster.node(0))) {
            client.call("SUBSCRIBE", "other").join();
            cluster.node(0).freeze();
            CompletableFuture<?> first = client.call("SUBSCRIBE", "news");
            client.counters().thenCompose(_ -> client.counters()).join();
            first.cancel(false);
            CompletableFuture<?> second = client.call("SUBSCRIBE", "news");
            client.counters().thenCompose(_ -> client.counters()).join();
            cluster.node(0).resume();

            second.thenCompose(_ -> client.call("PUBLISH", "news", "sent")).join();

            assertThat(nextPush().payload().text()).isEqualTo("sent");
            client.call("SUBSCRIBE", "last").join();
            assertThat(cluster.node(0).text("INFO", "commandstats")).doesNotContain("unsubscribe");
        }
    }

    @Test
    void shouldResubscribeAlthoughItsNodeIsFull() throws Exception {
        try (TestCluster cluster = servers().start();
                ClusterClient client = connect(cluster.node(0))) {
            client.call("SUBSCRIBE", "news").join();
            TestNode full = cluster.nodes().stream()
                    .filter(node -> node.info("pubsub_channels").equals("1"))
                    .findFirst()
                    .orElseThrow();

            full.text("CONFIG", "SET", "maxmemory", "1");
            full.closeClients();

            assertThat(nextPush().isSubscription()).isTrue();
        }
    }
}

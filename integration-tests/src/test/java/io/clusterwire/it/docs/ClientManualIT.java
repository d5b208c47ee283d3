package io.clusterwire.it.docs;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.ClusterCommands;
import io.clusterwire.netty.client.SyncCommands;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestNode;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Statements of docs/client that depend on what servers do. */
@Live
@Timeout(180)
class ClientManualIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 1);

    private static String firstExample(String address) {
        try (ClusterClient client = ClusterClient.connect(address)) {
            SyncCommands redis = client.sync();
            redis.call(STRING, "SET", "user:{42}:name", "Ada");
            String name = redis.call(STRING, "GET", "user:{42}:name");
            return name;
        }
    }

    @Test
    void shouldReportTheErrorRepliesOfTheSnippets() {
        String address = LIVE.cluster().uris().get(0);
        assertThat(firstExample(address)).isEqualTo("Ada");
        LIVE.cluster().primaryOf("stock").text("SET", "stock", "1");
        LIVE.cluster()
                .nodes()
                .forEach(node ->
                        node.text("ACL", "SETUSER", "reader", "on", ">secret", "~*", "resetchannels", "+@all", "-set"));
        String reader = address.replace("://", "://reader:secret@");

        assertThatThrownBy(() -> firstExample(reader)).isInstanceOf(ErrorReplyException.class);
        try (ClusterClient client = ClusterClient.connect(reader)) {
            assertThatThrownBy(() -> GuideTasks.sellOne(client)).isInstanceOf(ErrorReplyException.class);
            assertThatThrownBy(() -> GuideTasks.subscribe(client)).hasMessageStartingWith("NOPERM");
        }
    }

    @Test
    void shouldGiveALockToOneCallerAndReturnFutures() {
        try (ClusterClient client = ClusterClient.connect(LIVE.cluster().uris().get(0))) {
            GuideTasks tasks = new GuideTasks(client);

            assertThat(List.of(tasks.lock("first"), tasks.lock("second"))).containsExactly(true, false);
            assertThat(tasks.future()).isOne();
        }
    }

    /** A buyer is aborted only by a sale, so five items never use up its ten attempts. */
    @Test
    void shouldSellEachItemOnce() {
        try (ClusterClient client = ClusterClient.connect(LIVE.cluster().uris().get(0))) {
            client.call(STRING, "SET", "stock", "5").join();
            List<CompletableFuture<Boolean>> sales = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> GuideTasks.sellOne(client), task -> new Thread(task).start()))
                    .limit(8)
                    .toList();

            assertThat(sales.stream().filter(CompletableFuture::join)).hasSize(5);
            assertThat(client.call(STRING, "GET", "stock").join()).isEqualTo("0");
        }
    }

    @Test
    void shouldTraceCallsInTheContextOfTheirCaller() throws InterruptedException {
        BlockingQueue<Observation.Context> spans = new LinkedBlockingQueue<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return context.getName().equals("redis.call");
            }

            @Override
            public void onStop(Observation.Context context) {
                spans.add(context);
            }
        });
        Observation request = Observation.createNotStarted("request", registry);
        try (ClusterClient client = ClusterClient.connect(LIVE.cluster().uris().get(0))) {
            ClusterCommands traced = new TracedCommands(client, registry);
            request.observe(() -> {
                traced.call(STRING, "SET", "name", "Ada").join();
                assertThatThrownBy(
                                traced.pipeline(new Batch().add("INCR", "name")).get(0)::join)
                        .hasCauseInstanceOf(ErrorReplyException.class);
                traced.transaction(new Batch().add("GET", "name")).join();
                traced.call(STRING, "BLPOP", "queue", "0").cancel(false);
            });
            // The cancellation has reached the client.
            LIVE.cluster().await("no command", () -> client.counters().join().unfinishedCommands() == 0);
        }

        List<String> found = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Observation.Context span = spans.take();
            assertThat(span.getParentObservation()).isSameAs(request);
            found.add(span.getContextualName() + (span.getError() == null ? "" : " failed"));
        }
        assertThat(found).containsExactlyInAnyOrder("SET", "INCR failed", "MULTI", "BLPOP failed");
    }

    @Test
    void shouldSendSomeReadsToPrimariesUnderReplicaOnly() {
        TestNode primary = LIVE.cluster().primaryOf("name");
        try (ClusterClient client = ClusterClient.builder(LIVE.cluster().uris().get(0))
                .options(ClientOptions.DEFAULT.withReadRule(ReadRule.REPLICA_ONLY))
                .connect()) {
            client.ready().join();
            primary.text("CONFIG", "RESETSTAT");

            client.call(STRING, "GET", "name").join();
            client.scan().forEach(key -> {});
            client.call("DBSIZE").join();
            client.call("XREAD", "BLOCK", "1", "STREAMS", "events", "$").join();
            client.transaction(new Batch().add("STRLEN", "name")).join();

            assertThat(primary.text("INFO", "commandstats"))
                    .contains("cmdstat_scan:", "cmdstat_dbsize:", "cmdstat_xread:", "cmdstat_strlen:")
                    .doesNotContain("cmdstat_get:");
        }
    }
}

package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.HeldMove;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of the client core that depend on how real servers behave. */
@SuppressWarnings("FutureReturnValueIgnored") // Later replies show the effects.
class ClientPromisesIT {
    @AutoClose
    private static TestCluster cluster;

    private final TestNode first = cluster.node(0);
    private final ClusterClient client = ClusterClient.builder(cluster.uris().get(0))
            .options(ClientOptions.DEFAULT.withLimits(RespLimits.DEFAULT.withBulk(100_000)))
            .connect();

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder()
                .primaries(2)
                .replicas(0)
                .nodeTimeout(Duration.ofMinutes(1))
                .start();
    }

    @BeforeEach
    void empty() {
        assertThat(client.call("FLUSHALL").join().text()).isEqualTo("OK");
    }

    @AfterEach
    void close() {
        client.close();
    }

    private static String key(int slot) {
        return "{" + HashTag.forSlot(slot) + "}";
    }

    @Test
    void shouldKeepTheOrderAcrossConnectionsAndNodes() {
        for (int i = 0; i < 30; i++) {
            client.call("RPUSH", "list" + i, "a", "b");
            CompletableFuture<RespValue> popped = client.call("BLPOP", "list" + i, "20");
            CompletableFuture<RespValue> length = client.call("LLEN", "list" + i);
            CompletableFuture<RespValue> random = client.call("RANDOMKEY");
            client.call("FLUSHALL");
            CompletableFuture<RespValue> waited = client.call("BLPOP", "list" + i, "20");
            client.call("RPUSH", "list" + i, "c");
            assertThat(((RespAggregate) popped.join()).child(1).text()).isEqualTo("a");
            assertThat(length.join().longValue()).isOne();
            assertThat(random.join().text()).isEqualTo("list" + i);
            assertThat(((RespAggregate) waited.join()).child(1).text()).isEqualTo("c");
        }
    }

    @Test
    void shouldTellTheErrorsOfAScriptFromThoseOfTheServer() {
        String script = "return redis.error_reply('TRYAGAIN run ' .. redis.call('INCR', KEYS[1]))";
        String digest = client.call("SCRIPT", "LOAD", script).join().text();
        first.text("SCRIPT", "FLUSH");
        assertThatThrownBy(client.call("EVALSHA", digest, "1", key(0))::join)
                .cause()
                .isInstanceOf(ErrorReplyException.class)
                .hasMessage("TRYAGAIN run 1");
    }

    @Test
    void shouldLoadALostScriptForATransactionAndAPipeline() {
        String digest = client.call("SCRIPT", "LOAD", "return redis.call('INCR', KEYS[1])")
                .join()
                .text();
        Batch batch = new Batch().add("EVALSHA", digest, "1", key(0)).add("INCR", key(0));
        first.text("SCRIPT", "FLUSH");
        assertThat(client.transaction(batch).join()).hasToString("*[:1, :2]");
        first.text("SCRIPT", "FLUSH");
        // The client cannot know of the flush, so one pipeline may fail.
        long count = client.pipeline(batch).get(1).join().longValue();
        assertThat(client.pipeline(batch).get(0).join().longValue()).isEqualTo(count + 1);
    }

    @Test
    void shouldEndAllShardedSubscriptionsAtOnce() {
        // SUBSCRIBE has no slot, so no later command waits for it.
        client.call("SUBSCRIBE", "news").join();
        client.call("SSUBSCRIBE", key(0) + "a", key(0) + "b");
        client.call("SSUBSCRIBE", key(16382)); // No test moves this slot away from the second node.
        client.call("SUNSUBSCRIBE").join();
        assertThat(client.call("PUBSUB", "SHARDCHANNELS").join()).hasToString("*[]");
        assertThat(client.call("PUBSUB", "CHANNELS").join()).hasToString("*[$\"news\"]");
        client.call("UNSUBSCRIBE").join();
        assertThat(client.call("PUBSUB", "CHANNELS").join()).hasToString("*[]");
    }

    @Test
    void shouldSendDoublesThatTheServerReadsBackUnchanged() {
        for (double score : new double[] {0.1, -3, 1.7e12, 1e300, 1e-9, Double.NEGATIVE_INFINITY}) {
            client.call(List.of("ZADD", "scores", score, "member"));
            assertThat(client.call(ReplyDecoder.DOUBLE, "ZSCORE", "scores", "member")
                            .join())
                    .isEqualTo(score);
        }
    }

    @Test
    void shouldStopItsOwnScript() {
        first.text("CONFIG", "SET", "lua-time-limit", "50");
        try {
            CompletableFuture<RespValue> endless = client.call("EVAL", "while true do end", "1", key(0));
            cluster.await(
                    "the end of the script",
                    () -> !client.call(VALUE, "SCRIPT", "KILL").join().isError());
            assertThatThrownBy(endless::join)
                    .hasCauseInstanceOf(ErrorReplyException.class)
                    .hasMessageContaining("killed");
        } finally {
            first.text("CONFIG", "SET", "lua-time-limit", "5000");
        }
    }

    @Test
    void shouldFailOnlyTheCommandWhoseReplyIsTooLarge() {
        client.call("SETRANGE", key(0), "3000000", "x");
        CompletableFuture<RespValue> large = client.call("GET", key(0));
        assertThat(client.call("INCR", key(0) + "count").join().longValue()).isOne();
        assertThatThrownBy(large::join).hasMessageContaining("limit bulk");
    }

    @Test
    void shouldScanAKeyThatMovesToANodeWhichWasScanned() {
        int slot = SlotHash.SLOT_COUNT - 1;
        client.call("MSET", key(0), "x", key(slot), "x").join();
        Set<String> keys = new HashSet<>();
        String cursor = "0";
        for (int step = 0; step == 0 || !cursor.equals("0"); step++) {
            RespAggregate page = (RespAggregate)
                    client.call("SCAN", cursor, "COUNT", "100000").join();
            cursor = page.child(0).text();
            ((RespAggregate) page.child(1)).children().forEach(key -> keys.add(key.text()));
            if (step == 0) {
                cluster.holdMove(key(slot));
            } else if (step == 2) {
                cluster.moveSlots(SlotSet.of(slot), first);
            }
        }
        assertThat(keys).containsExactlyInAnyOrder(key(0), key(slot));
    }

    @Test
    void shouldWatchInAnOpenSlot() {
        String key = key(1);
        client.call("SET", key, "1").join();
        HeldMove move = cluster.holdMove(key);
        try (Session session = client.session(key)) {
            session.call("WATCH", key);
            assertThat(session.call("GET", key + "missing").join().isNull()).isTrue();
            assertThat(((RespAggregate) session.transaction(new Batch().add("INCR", key))
                                    .join())
                            .child(0)
                            .longValue())
                    .isEqualTo(2);
            session.call("WATCH", key);
            client.call("SET", key, "7");
            assertThatThrownBy(session.transaction(new Batch().add("INCR", key))::join)
                    .hasMessageContaining("a watched key has changed");
        } finally {
            move.finish();
        }
    }
}

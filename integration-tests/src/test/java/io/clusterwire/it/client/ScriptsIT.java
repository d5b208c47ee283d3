package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scripts as queues and rate limiters use them, while slots move and primaries change. */
@Live
@Timeout(180)
class ScriptsIT {
    private static final String APPEND =
            "for _, k in ipairs(KEYS) do if k:sub(-4) ~= 'none' then redis.call('RPUSH', k, ARGV[1]) end end return 1";

    @AutoClose
    private static TestCluster cluster;

    @AutoClose
    private final ClusterClient client = ClusterClient.builder(cluster.uris().get(0))
            .options(ClientOptions.DEFAULT
                    .withReadRule(ReadRule.REPLICA_PREFERRED)
                    .withTimeout(Duration.ofMinutes(2)))
            .connect();

    private record Sent(List<String> keys, CompletableFuture<Long> reply) {}

    private final Random random = new Random(1);
    private final List<Sent> sent = new ArrayList<>();

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder()
                .primaries(2)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(30))
                .start();
    }

    /** The facts on which the client decides which commands wait for each other. */
    @Test
    void shouldBeRefusedByTheSourceOnlyIfTheyNameAMissingKey() {
        TestNode source = cluster.primaryOf("f");
        source.text("MSET", "{f}a", "1", "{f}c", "1");
        open("f");
        assertThat(source.call("EVAL", "return 1", "2", "{f}a", "{f}b").text()).startsWith("TRYAGAIN");
        assertThat(source.call("EVAL", "return 1", "3", "{f}a", "{f}b", "{f}c").text())
                .startsWith("TRYAGAIN");
        assertThat(source.call("EVAL", "return 1", "2", "{f}b", "{f}d").text()).startsWith("ASK");
        assertThat(source.call("EVAL", "return 1", "2", "{f}a", "{f}c").longValue())
                .isOne();
        cancel("f");
        assertThat(source.call("EVAL", "return 1", "2", "{f}a", "{f}b").longValue())
                .isOne();
    }

    @Test
    void shouldKeepTheirOrderAndNotFailWhileTheirSlotMoves() {
        for (int move = 0; move < 3; move++) {
            TestNode target = other("m");
            CompletableFuture<Void> moved =
                    CompletableFuture.runAsync(() -> cluster.moveSlots(SlotSet.of(SlotHash.slot("m")), target));
            do {
                send("m", 30);
                sent.get(sent.size() - 30).reply.join();
            } while (!moved.isDone());
            moved.join();
        }
        assertThat(checkOrder("m")).isEmpty();
    }

    @Test
    void shouldKeepTheirOrderIfTheMigrationIsCancelled() {
        TestNode source = cluster.primaryOf("c");
        source.call("EVAL", APPEND, "3", "{c}0", "{c}1", "{c}2", "-1");
        for (int round = 0; round < 5; round++) {
            long retries = client.counters().join().retries();
            send("c", 50);
            open("c");
            send("c", 50);
            cluster.await("TRYAGAIN", () -> client.counters().join().retries() > retries);
            cancel("c");
            send("c", 50);
            sent.forEach(one -> one.reply.exceptionally(failure -> 0L).join());
        }
        assertThat(checkOrder("c"))
                .allMatch(failure -> failure.reason() == Reason.OVERTAKEN && !failure.mayBeExecuted());
    }

    @Test
    void shouldFollowAFailoverAlthoughReadsGoToReplicas() {
        String[] script = {"EVAL", "return redis.call('INCR', KEYS[1])", "1", "hits"};
        assertThat(client.call(LONG, script).join()).isOne();
        client.call(STRING, "GET", "hits").join();
        cluster.primaryOf("hits").failOver();
        assertThat(client.call(LONG, script).join()).isEqualTo(2);
        cluster.await(
                "the value", () -> "2".equals(client.call(STRING, "GET", "hits").join()));
    }

    private static TestNode other(String tag) {
        TestNode owner = cluster.primaryOf(tag);
        return cluster.primaries().stream()
                .filter(node -> !node.equals(owner))
                .findFirst()
                .orElseThrow();
    }

    private static void open(String tag) {
        TestNode source = cluster.primaryOf(tag);
        TestNode target = other(tag);
        String slot = String.valueOf(SlotHash.slot(tag));
        target.text("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id().toString());
        source.text("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id().toString());
    }

    private static void cancel(String tag) {
        cluster.primaries()
                .forEach(node -> node.text("CLUSTER", "SETSLOT", String.valueOf(SlotHash.slot(tag)), "STABLE"));
    }

    /** Each script appends its number to one or more of three lists. Some also name a key that never exists. */
    private void send(String tag, int count) {
        for (int i = 0; i < count; i++) {
            List<String> keys = new ArrayList<>(List.of("{" + tag + "}0", "{" + tag + "}1", "{" + tag + "}2"));
            Collections.shuffle(keys, random);
            keys.subList(1 + random.nextInt(3), 3).clear();
            List<Object> words = new ArrayList<>(keys);
            if (random.nextBoolean()) {
                words.add("{" + tag + "}none");
            }
            words.addAll(0, List.of("EVAL", APPEND, words.size()));
            words.add(sent.size());
            sent.add(new Sent(keys, client.call(LONG, words)));
        }
    }

    /** Each list must have the numbers of the scripts that succeeded, in order. Returns the failures. */
    private List<ClientException> checkOrder(String tag) {
        List<ClientException> failures = new ArrayList<>();
        sent.forEach(one -> one.reply
                .handle((reply, e) -> e != null && failures.add((ClientException) e))
                .join());
        for (int list = 0; list < 3; list++) {
            String key = "{" + tag + "}" + list;
            List<Long> expected = new ArrayList<>();
            for (int i = 0; i < sent.size(); i++) {
                if (sent.get(i).keys.contains(key) && !sent.get(i).reply.isCompletedExceptionally()) {
                    expected.add((long) i);
                }
            }
            List<Long> found = listOf(LONG).decode(cluster.primaryOf(tag).call("LRANGE", key, "0", "-1"));
            assertThat(found).filteredOn(number -> number >= 0).isEqualTo(expected);
        }
        return failures;
    }
}

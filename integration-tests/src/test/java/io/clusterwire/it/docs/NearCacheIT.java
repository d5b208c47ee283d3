package io.clusterwire.it.docs;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.examples.guide.NearCache;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.HeldMove;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the near cache with the default options and the manual's ACL rule. Unless a test is about the age, entries
 * may live for a day, so that only an invalidation can remove them. The keys a and b are in different shards.
 */
@Live
@Tag("long")
@Timeout(300)
class NearCacheIT {
    private static final int MAX_ENTRIES = 50;

    @AutoClose
    private static TestCluster cluster;

    private static String address;

    private final AtomicInteger gets = new AtomicInteger();

    @AutoClose
    private NearCache cache;

    @BeforeAll
    static void start() throws IOException {
        cluster = LiveServers.builder()
                .servers(Programs.server())
                .proxied()
                .primaries(2)
                .replicas(1)
                .nodeTimeout(Duration.ofMinutes(2))
                .start();
        address = GuideUser.create(cluster);
        cluster.keepSettings();
    }

    @BeforeEach
    void reset() {
        cluster.reset();
        cache = connect(Duration.ofDays(1));
    }

    private NearCache connect(Duration maxAge) {
        ClientBuilder builder = ClusterClient.builder(address)
                .listener(command -> gets.addAndGet(command.name().equals("GET") ? 1 : 0));
        return new NearCache(builder, ClientOptions.DEFAULT, MAX_ENTRIES, maxAge);
    }

    /** Waits until the cache serves a value without asking a server. */
    private void awaitHit(String key, String value) {
        cluster.await("a hit with " + value, () -> {
            int before = gets.get();
            return value.equals(cache.get(key).join()) && gets.get() == before;
        });
    }

    /** Writes as another client does. */
    private void setAndAwaitHit(String key, String value) {
        cluster.primaryOf(key).text("SET", key, value);
        awaitHit(key, value);
    }

    @Test
    void shouldRunTheSnippetOfTheGuide() {
        ClientBuilder builder = ClusterClient.builder(address);
        try (NearCache cache = new NearCache(builder, ClientOptions.DEFAULT, 10_000, Duration.ofSeconds(10))) {
            cache.write("price", STRING, "SET", "price", "5").join();
            String price = cache.get("price").join();
            assertThat(price).isEqualTo("5");
        }
    }

    @Test
    void shouldFollowTheWritesOfOthers() {
        setAndAwaitHit("größe", "1");
        setAndAwaitHit("größe", "2");
        cluster.primaryOf("größe").text("FLUSHALL");
        cluster.await("the removal", () -> cache.get("größe").join() == null);
    }

    @Test
    void shouldReadItsOwnWrites() {
        for (int price = 0; price < 100; price++) {
            String seen = cache.write("price", STRING, "SET", "price", "" + price)
                    .thenCompose(reply -> cache.get("price"))
                    .join();
            assertThat(seen).isEqualTo("" + price);
        }
        assertThat(cache.write("price", LONG, "DEL", "price")
                        .thenCompose(reply -> cache.get("price"))
                        .join())
                .isNull();
    }

    @Test
    void shouldKeepNeitherAFailureNorAMissingKey() {
        cache.write("list", LONG, "RPUSH", "list", "x").join();
        assertThatThrownBy(cache.get("list")::join).hasMessageContaining("WRONGTYPE");
        assertThat(cache.get("missing").join()).isNull();
        assertThat(cache.size()).isZero();
    }

    @Test
    void shouldShareAReadThatOneReaderCancels() {
        TestNode node = cluster.primaryOf("a");
        node.text("SET", "a", "1");
        cache.client().ready().join();
        node.delayReplies(Duration.ofHours(1));
        CompletableFuture<String> first = cache.get("a");
        CompletableFuture<String> second = cache.get("a");
        CompletableFuture<String> third = cache.get("a");
        first.cancel(false);
        second.cancel(false);
        node.heal();
        assertThat(third.join()).isEqualTo("1");
        assertThat(gets).hasValue(1);
    }

    /** Without a time limit, such a wait would stop the client for ever. */
    @Test
    void shouldRefuseToWaitForAMissOnTheEventLoop() {
        CompletableFuture<Throwable> thrown = cache.client()
                .call(STRING.map(pong -> catchThrowable(() -> cache.get("a").get(1, TimeUnit.SECONDS))), "PING");
        assertThat(thrown.join()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldLimitItsSize() {
        for (int i = 0; i < 3 * MAX_ENTRIES; i++) {
            cache.client().call(STRING, "SET", "key" + i, "x").join();
            assertThat(cache.get("key" + i).join()).isEqualTo("x");
        }
        assertThat(cache.size()).isBetween(1L, (long) MAX_ENTRIES);
    }

    /** Among so many keys with an expiry, the server takes minutes to find the few that have expired. */
    @Test
    void shouldServeNoExpiredKeyBeyondTheMaximumAge() throws InterruptedException {
        String fill = "for i = 1, 50000 do redis.call('SET', '{a}other' .. i, 'x', 'EX', 3600) end return 'OK'";
        cluster.primaryOf("a").text("EVAL", fill, "1", "a");
        Duration age = Duration.ofSeconds(1);
        try (NearCache brief = connect(age)) {
            for (int i = 0; i < 20; i++) {
                brief.write("{a}" + i, STRING, "SET", "{a}" + i, "valid", "PX", "1000")
                        .join();
                brief.get("{a}" + i).join();
            }
            Thread.sleep(age.toMillis() + 100);
            for (int i = 0; i < 20; i++) {
                assertThat(brief.get("{a}" + i).join()).isNull();
            }
        }
    }

    @Test
    void shouldFollowALostConnection() {
        setAndAwaitHit("a", "1");
        cluster.primaryOf("a").closeClients();
        setAndAwaitHit("a", "2");
        setAndAwaitHit("a", "3");
    }

    @Test
    void shouldFollowAFailoverAndACrash() {
        setAndAwaitHit("a", "1");
        cluster.primaryOf("a").failOver();
        setAndAwaitHit("a", "2");

        TestNode primary = cluster.primaryOf("a");
        TestNode replica = primary.replicas().get(0);
        cluster.awaitReplication();
        primary.kill();
        replica.text("CLUSTER", "FAILOVER", "TAKEOVER");
        for (String value : new String[] {"3", "4"}) {
            cluster.await("a write", () -> !replica.call("SET", "a", value).isError());
            awaitHit("a", value);
        }
    }

    @Test
    void shouldFollowAReshard() {
        setAndAwaitHit("{a}moved", "1");
        setAndAwaitHit("{a}left", "1");
        HeldMove move = cluster.holdMove("a");
        move.moveKeys("{a}moved");
        try (ClusterClient other = ClusterClient.connect(address)) {
            assertThat(cache.get("{a}new").join()).isNull();
            for (String value : new String[] {"2", "3"}) {
                for (String key : new String[] {"{a}moved", "{a}left", "{a}new"}) {
                    other.call(STRING, "SET", key, value).join();
                    cluster.await(
                            key + " in the migration",
                            () -> Objects.equals(cache.get(key).join(), value));
                }
            }
        }
        move.finish();
        setAndAwaitHit("{a}left", "4");
        setAndAwaitHit("{a}moved", "4");
    }

    @Test
    void shouldServeNothingAfterClose() {
        setAndAwaitHit("a", "1");
        cache.close();
        assertThatThrownBy(cache.get("a")::join).hasMessageContaining("closed");
    }
}

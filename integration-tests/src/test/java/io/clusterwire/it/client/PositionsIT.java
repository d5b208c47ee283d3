package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The cursor of a key's scan and the id of a stream read, when the key changes its server. */
@Live
@Tag("long")
@Timeout(300)
class PositionsIT {
    private static final List<String> MEMBERS =
            IntStream.range(0, 1_000).mapToObj(i -> "member" + i).toList();

    @AutoClose
    private final TestCluster cluster = LiveServers.builder()
            .servers(Programs.server())
            .primaries(1)
            .replicas(1)
            .nodeTimeout(Duration.ofMinutes(1))
            .start();

    @AutoClose
    private final ClusterClient client = ClusterClient.connect(cluster.uris().get(0));

    @Test
    void shouldScanAKeyThroughSeveralClients() {
        List<String> add = new ArrayList<>(List.of("SADD", "set"));
        add.addAll(MEMBERS);
        client.call(LONG, add).join();
        cluster.awaitReplication();
        try (ClusterClient other = ClusterClient.connect(cluster.uris().get(0))) {
            BiFunction<Integer, String, RespValue> inTurn = (page, cursor) -> (page % 2 == 0 ? client : other)
                    .call(VALUE, "SSCAN", "set", cursor)
                    .join();
            assertThat(scan(inTurn)).containsExactlyInAnyOrderElementsOf(MEMBERS);

            List<String> interrupted = scan((page, cursor) -> {
                if (page == 31) {
                    cluster.primaryOf("set").failOver();
                }
                return inTurn.apply(page, cursor);
            });
            assertThat(Set.copyOf(interrupted)).isEqualTo(Set.copyOf(MEMBERS));
            assertThat(scan(inTurn)).containsExactlyInAnyOrderElementsOf(MEMBERS);
        }
        // In a transaction, the server gets the stamp too.
        assertThat(scan((page, cursor) -> page % 2 == 0
                        ? client.call(VALUE, "SSCAN", "set", cursor).join()
                        : ((RespAggregate) client.transaction(new Batch().add("SSCAN", "set", cursor))
                                        .join())
                                .child(0)))
                .containsExactlyInAnyOrderElementsOf(MEMBERS);
    }

    private static List<String> scan(BiFunction<Integer, String, RespValue> pages) {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        for (int page = 0; page == 0 || !cursor.equals("0"); page++) {
            assertThat(page).isLessThan(MEMBERS.size());
            RespAggregate reply = (RespAggregate) pages.apply(page, cursor);
            cursor = reply.child(0).text();
            ((RespAggregate) reply.child(1)).children().forEach(member -> found.add(member.text()));
        }
        return found;
    }

    @Test
    void shouldContinueOnlyAStreamReadWithAnIdAfterAMigration() {
        TestNode source = cluster.primaryOf("stream");
        TestNode target = cluster.addPrimary();
        CompletableFuture<RespValue> fromEnd = client.call("XREAD", "BLOCK", "0", "STREAMS", "stream", "$");
        CompletableFuture<RespValue> fromId = client.call("XREAD", "BLOCK", "0", "STREAMS", "stream", "0");
        cluster.await("both reads", () -> source.info("blocked_clients").equals("2"));

        cluster.moveSlots(SlotSet.of(SlotHash.slot("stream")), target);
        client.call(STRING, "XADD", "stream", "*", "text", "first").join();

        assertThatThrownBy(fromEnd::join).hasMessageContaining("read from an id");
        assertThat(fromId.join().toString()).contains("first");
        assertThat(source.text("INFO", "commandstats")).doesNotContain("xrevrange");
    }
}

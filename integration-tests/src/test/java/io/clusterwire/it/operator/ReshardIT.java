package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.it.operator.Reshard.Step;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves slots with the commands of {@code SlotCommands}. The tests share a cluster, and each moves other slots. */
@Tag("long")
class ReshardIT {

    @AutoClose
    private static TestCluster cluster;

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder().replicas(0).start();
    }

    /** Two clients count up keys of the moving slots, and would notice any step that is lost, or done twice, or an old value. */
    @Test
    void noKeyIsLostOrReadWronglyOnTheWay() throws Exception {
        SlotSet slots = SlotSet.ofRange(0, 39);
        AtomicBoolean moved = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            List<Future<Long>> counted = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                String name = "client" + i;
                counted.add(threads.submit(() -> count(name, slots, moved)));
            }
            move(slots, cluster.node(0), cluster.node(1), (slot, step, keys) -> {});
            moved.set(true);
            for (Future<Long> asked : counted) {
                assertThat(asked.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isPositive();
            }
        } finally {
            threads.shutdownNow();
            assertThat(threads.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
        assertMoved(slots, cluster.node(0), cluster.node(1));
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void itMayEndAfterAnyStepAndIsResumed(Step last) throws IOException {
        int slot = 100 + List.of(Step.values()).indexOf(last);
        TestNode from = cluster.node(0);
        TestNode to = cluster.node(2);
        try (BlockingClient client = client()) {
            fill(client, slot, 250);
            Reshard.Progress crash = (moving, step, keys) -> {
                if (step == last) {
                    throw new IOException("ended after " + step);
                }
            };
            assertThatThrownBy(() -> move(SlotSet.of(slot), from, to, crash)).hasMessage("ended after " + last);
            check(client, slot, 250);
            client.call("SET", key(slot, 250), "v250");
            client.call("SET", key(slot, 0), "v0");

            List<Step> steps = new ArrayList<>();
            move(SlotSet.of(slot), from, to, (moving, step, keys) -> steps.add(step));
            // What was done when it ended is not done again, except for what is told to source and target.
            assertThat(steps.contains(Step.TARGET_OWNS)).isEqualTo(last.compareTo(Step.TARGET_OWNS) < 0);
            if (last != Step.TARGET_OWNS) {
                // Else it depends: a source that hears of the new owner over the bus may close the slot by itself
                // (Valkey 8) or not.
                assertThat(steps.contains(Step.SOURCE_KNOWS)).isEqualTo(last.compareTo(Step.SOURCE_KNOWS) < 0);
            }
            assertMoved(SlotSet.of(slot), from, to);
            check(client, slot, 251);
        }
    }

    /** A key that was copied, but whose source never heard of it, is on both sides when the work is taken up again. */
    @Test
    void ofTwoCopiesTheOneAtTheSourceIsTaken() throws IOException {
        int slot = 120;
        TestNode from = cluster.node(0);
        TestNode to = cluster.node(2);
        try (BlockingClient client = client();
                Connection target = LiveServers.connect(to)) {
            client.call("SET", key(slot, 1), "new");
            to.text(
                    "CLUSTER",
                    "SETSLOT",
                    String.valueOf(slot),
                    "IMPORTING",
                    from.id().toString());
            target.ask(out -> out.command("ASKING"));
            target.ask(out -> out.command("SET", key(slot, 1), "old"));
            move(SlotSet.of(slot), from, to, (moving, step, keys) -> {});
            assertThat(client.call("GET", key(slot, 1))).isEqualTo(RespText.bulk("new"));
        }
        assertMoved(SlotSet.of(slot), from, to);
    }

    /** Counts up one key of each slot until it is told to end, and returns how far it came. */
    private static long count(String name, SlotSet slots, AtomicBoolean end) {
        try (BlockingClient client = client()) {
            long round = 0;
            while (!end.get() || round < 3) {
                round++;
                for (int slot = slots.nextSet(0); slot < slots.size(); slot++) {
                    String key = "{" + HashTag.forSlot(slot) + "}" + name;
                    assertThat(client.call("INCR", key)).as(key).isEqualTo(RespScalar.of(round));
                    // A new key in each round, which may begin its life at the target.
                    assertThat(client.call("SET", key + ":" + round, key)).isEqualTo(RespText.simple("OK"));
                }
            }
            for (int slot = slots.nextSet(0); slot < slots.size(); slot++) {
                String key = "{" + HashTag.forSlot(slot) + "}" + name;
                for (long i = 1; i <= round; i++) {
                    assertThat(client.call("GET", key + ":" + i)).isEqualTo(RespText.bulk(key));
                }
            }
            return round;
        }
    }

    private static void fill(BlockingClient client, int slot, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(client.call("SET", key(slot, i), "v" + i)).isEqualTo(RespText.simple("OK"));
        }
    }

    private static void check(BlockingClient client, int slot, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(client.call("GET", key(slot, i))).as(key(slot, i)).isEqualTo(RespText.bulk("v" + i));
        }
    }

    private static String key(int slot, int index) {
        return "{" + HashTag.forSlot(slot) + "}key:" + index;
    }

    private static void move(SlotSet slots, TestNode from, TestNode to, Reshard.Progress progress) throws IOException {
        try (Reshard reshard = new Reshard(LiveServers.address(from), from.version(), progress)) {
            reshard.run(List.of(new Reshard.Move(slots, from.id(), to.id())));
        }
    }

    private static void assertMoved(SlotSet slots, TestNode from, TestNode to) {
        for (TestNode node : cluster.nodes()) {
            ClusterNode myself = node.view().myself().orElseThrow();
            assertThat(myself.migrating()).isEmpty();
            assertThat(myself.importing()).isEmpty();
            cluster.await(
                    "all to agree",
                    () -> node.view().node(to.id()).orElseThrow().slots().containsAll(slots));
        }
        assertThat(from.slots().intersects(slots)).isFalse();
        for (int slot = slots.nextSet(0); slot < 16_384; slot = slots.nextSet(slot + 1)) {
            assertThat(from.call("CLUSTER", "COUNTKEYSINSLOT", String.valueOf(slot)))
                    .isEqualTo(RespScalar.of(0));
        }
    }

    private static BlockingClient client() {
        return BlockingClient.connect(cluster.node(0).address());
    }
}

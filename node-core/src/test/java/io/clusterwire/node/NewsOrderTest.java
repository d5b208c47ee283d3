package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 3 replicates node 0, which gives its last slot to node 1. The replica hears of it from three sources. */
class NewsOrderTest extends TestNode {
    NewsOrderTest() {
        super(3);
    }

    @ParameterizedTest
    @CsvSource({"stream claim", "claim stream", "release stream claim", "stream release claim", "release claim stream"})
    void shouldDecideTheSameInEachOrder(String order) {
        for (boolean mayMigrate : new boolean[] {false, true}) {
            start(3, LargeCluster.OPTIONS.migration(mayMigrate, 1));
            int last = at(0).slots().nextSet(0);
            SlotSet all = at(0).slots().union(at(1).slots());
            claim(all.minus(SlotSet.of(last)));
            for (String news : order.split(" ", -1)) {
                switch (news) {
                    case "stream" -> core.replicatedSlotCommands().setOwner(last, id(1), now);
                    case "release" -> pong(0, pong -> pong.slots = SlotSet.EMPTY);
                    default -> claim(all);
                }
            }
            assertThat(core.state().primary()).isEqualTo(id(mayMigrate ? 1 : 0));
        }
    }

    private void claim(SlotSet slots) {
        pong(1, pong -> {
            pong.slots = slots;
            pong.configEpoch = ++pong.currentEpoch;
        });
    }

    @ParameterizedTest
    @CsvSource({"valkey-9.1.0, true", "redis-8.8.0, false"})
    void shouldListReplicasInTheOrderOfTheRelease(String version, boolean isSorted) {
        start(2, options(version, 15_000));
        List<Integer> joined = id(3).compareTo(id(4)) < 0 ? List.of(4, 3) : List.of(3, 4);
        for (int replica : joined) {
            follow(replica, 2);
        }
        follow(5, 0);
        joined.forEach(replica -> pong(replica, pong -> pong.replicationOffset = 1));
        for (String subcommand : List.of("SLOTS", "REPLICAS " + id(2))) {
            ByteBuf out = Unpooled.buffer();
            new ClusterHandler(core, new RequestFixture(0, version))
                    .execute(
                            RequestFixture.words("CLUSTER " + subcommand),
                            core.state().forClient(false, false),
                            now,
                            new RespWriter().wrap(out));
            assertThat(out.toString(UTF_8))
                    .containsSubsequence("" + id(joined.get(isSorted ? 1 : 0)), "" + id(joined.get(isSorted ? 0 : 1)));
        }
    }

    @Test
    void shouldApplyAShorterNodeTimeoutAtOnce() {
        start(0, options("valkey-9.1.0", 600_000));
        connect(1);
        advanceTo(200);
        core.reconfigure(core.options().nodeTimeout(1000), now);
        for (int time = 300; time < 2500; time += 100) {
            advanceTo(time);
            events();
        }
        assertThat(at(2).is(NodeFlags.PFAIL)).isTrue();
    }
}

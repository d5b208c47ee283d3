package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Link;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node connects to its peers and pings them. The node timeout is 3000 ms. */
class HeartbeatTest extends TestNode {
    HeartbeatTest() {
        super(0);
        start(0, TestCluster.fast(LargeCluster.OPTIONS));
    }

    /** Calls the core only at its deadlines, and returns the time at which a condition holds. */
    private long await(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && now < NOW + 10_000) {
            advanceTo(core.deadline() - NOW);
        }
        return now - NOW;
    }

    @Test
    void shouldWakeUpAtTheTickOfEachAction() {
        core.closed(at(2).outbound().number, now);
        Link stuck = at(3).outbound();
        assertThat(await(() -> at(2).outbound() != null)).as("connects again").isBetween(150L, 249L);
        long met = now - NOW;
        core.commands().meet("10.9.9.9", 1, 2, now);
        advanceTo(600);
        pong(3, pong -> {});
        assertThat(await(stuck::isClosing)).as("replaces the connection").isBetween(3001L, 3100L);
        assertThat(await(() -> at(6) == null) - met).as("ends the handshake").isBetween(3001L, 3100L);
        assertThat(await(() -> at(3).is(NodeFlags.PFAIL))).as("suspects").isBetween(3601L, 3700L);
    }

    /** A peer that is connected to this node runs. */
    @ParameterizedTest
    @CsvSource({"true, 100, true", "false, 149, false", "false, 150, true"})
    void shouldConnectAtOnceToAPeerThatRuns(boolean runs, long sinceLast, boolean connects) {
        if (runs) {
            pong(1, pong -> {});
        }
        core.closed(at(1).outbound().number, now);
        advanceTo(sinceLast);
        assertThat(at(1).outbound() != null).isEqualTo(connects);
    }

    @ParameterizedTest
    @CsvSource({"3000, false", "3001, true"})
    void shouldRepeatMeetWithoutAConnectionFromThePeer(long sinceLost, boolean repeats) {
        connect(1);
        core.closed(pong(1, pong -> pong.flags |= NodeFlags.LIGHT_HDR_MODULE), now);
        advanceTo(sinceLost);
        assertThat(events().contains("MEET")).isEqualTo(repeats);
        assertThat(at(1).is(NodeFlags.MEET)).as("until it replies").isEqualTo(repeats);
        answer(1);
        advanceTo(sinceLost + 3000);
        assertThat(events().contains("MEET")).as("once in a node timeout").isEqualTo(!repeats);
    }

    @Test
    void shouldPingRandomPeersThatHaveNotRepliedForLong() {
        start(0, LargeCluster.OPTIONS.nodeTimeout(1_000_000));
        connect(1);
        connect(2);
        core.closed(connect(3).number, now);
        int[] pings = new int[3];
        for (int second = 1; second <= 200; second++) {
            advanceTo(1000L * second);
            for (int peer = 1; peer <= 2; peer++) {
                pings[peer] += at(peer).pingSent() == 0 ? 0 : 1;
                now++;
                answer(peer);
            }
        }
        assertThat(pings[2]).as("the peer that replied last").isPositive().isLessThan(pings[1]);
    }

    @Test
    void shouldNoticeASilentPeerDespiteALongPingInterval() {
        TestCluster cluster =
                TestCluster.of(3, 0, options -> TestCluster.fast(options).pingInterval(60_000));
        cluster.host(2).stop();
        cluster.await("it has failed", 10_000, () -> cluster.host(0).sees(cluster.host(2), NodeFlags.FAIL));
    }
}

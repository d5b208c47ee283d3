package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.nodes.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Another node replies where nodes.conf has primary 1. The node timeout is 3000 ms. */
class StaleAddressTest extends TestNode {
    private static final NodeOptions OPTIONS = TestCluster.fast(LargeCluster.OPTIONS);

    StaleAddressTest() {
        super(0);
        start(0, OPTIONS);
    }

    private List<String> flags() {
        return core.state().view().node(id(1)).orElseThrow().flags();
    }

    /** Lets time pass while one peer replies, and returns the events. */
    private List<String> talkTo(int peer, long until) {
        List<String> events = new ArrayList<>();
        while (now < NOW + until) {
            advanceTo(now - NOW + 100);
            answer(peer);
            events.addAll(events());
        }
        return events;
    }

    /** Peer 2 has had no pong of the primary since the start. */
    private void confirmSilence() {
        gossip(2, id(1), NodeFlags.MASTER, at(1).address(), NOW);
    }

    @Test
    void shouldTakeTheNewAddressFromGossip() {
        connect(2);
        replace(1);
        report(2, 1);
        assertThat(events()).doesNotContain("FAIL");
        Address moved = new Address("10.9.9.9", 7000, 0, 17_000);
        gossip(2, id(1), NodeFlags.MASTER, moved, now);
        assertThat(at(1).address()).isEqualTo(moved);
        assertThat(flags()).containsExactly(ClusterNode.MASTER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFailThePrimaryIfAMajorityNamesNoAddress(boolean restartsAgain) {
        replace(1);
        if (restartsAgain) {
            start(core.state().view(), OPTIONS, 5000);
        }
        connect(2);
        assertThat(talkTo(2, 3000)).doesNotContain("FAIL");
        assertThat(flags()).contains(ClusterNode.SUSPECTED, ClusterNode.NOADDR);
        assertThat(talkTo(2, 3500)).containsOnlyOnce("FAIL");
        assertThat(flags()).contains(ClusterNode.FAIL);
    }

    @Test
    void shouldOnlySuspectThePrimaryWithoutAMajority() {
        replace(1);
        connect(3);
        assertThat(talkTo(3, 20_000)).doesNotContain("FAIL");
        assertThat(flags()).contains(ClusterNode.SUSPECTED).doesNotContain(ClusterNode.FAIL);
        assertThat(core.state().isServing()).isFalse();
    }

    /** Without the flag NOADDR, a server that does not know the primary would add it with an empty address. */
    @Test
    void shouldReportThePrimaryOnlyAfterANodeTimeoutOfSilence() {
        replace(1);
        assertThat(gossipedFlags()).isZero();
        advanceTo(3100);
        assertThat(gossipedFlags()).isEqualTo(NodeFlags.MASTER | NodeFlags.PFAIL | NodeFlags.NOADDR);
    }

    private int gossipedFlags() {
        Frame reply = replyTo(2);
        return IntStream.range(0, reply.gossipCount)
                .filter(i -> reply.gossipNode[i].equals(id(1)))
                .map(i -> reply.gossipFlags[i] & ~NodeFlags.MIGRATE_TO)
                .sum();
    }

    /** Before, around and after the suspicion, which starts at 4600 ms. */
    @ParameterizedTest
    @ValueSource(longs = {1000, 3300, 4500, 8000})
    void shouldFailASilentPrimaryAtOnceIfAMajorityHasReplied(long reuse) {
        connect(1);
        connect(2);
        talkTo(2, reuse);
        confirmSilence();
        replace(1);
        assertThat(events()).containsOnlyOnce("FAIL");
    }

    /** Gossip that does not name the primary cannot show whether only this core is cut off from it. */
    @ParameterizedTest
    @CsvSource({"2000, true", "4000, false"})
    void shouldNeedAnotherNodeToConfirmALongSilence(long reuse, boolean fails) {
        connect(1);
        connect(2);
        talkTo(2, reuse);
        replace(1);
        assertThat(flags().contains(ClusterNode.FAIL)).isEqualTo(fails);
    }

    @Test
    void shouldWaitForANodeTimeoutAfterAShortPauseAndNotAfterTheReuse() {
        connect(1);
        connect(2);
        advanceTo(2000);
        talkTo(2, 4000);
        confirmSilence();
        replace(1);
        assertThat(talkTo(2, 5000)).doesNotContain("FAIL");
        assertThat(talkTo(2, 5400)).containsOnlyOnce("FAIL");
    }

    @Test
    void shouldNotWaitAnewAfterGossipOfTheLostAddress() {
        connect(1);
        connect(2);
        Address lost = at(1).address();
        advanceTo(2000);
        talkTo(2, 4000);
        confirmSilence();
        replace(1);
        gossip(2, id(1), NodeFlags.MASTER, lost, 0);
        talkTo(2, 4300);
        replace(1);
        assertThat(talkTo(2, 5400)).containsOnlyOnce("FAIL");
    }

    @Test
    void shouldNotFailAPrimaryThatRepliesToOthers() {
        connect(1);
        connect(2);
        talkTo(2, 3000);
        gossip(2, id(1), NodeFlags.MASTER, at(1).address(), now);
        replace(1);
        assertThat(flags()).doesNotContain(ClusterNode.FAIL);
    }

    @Test
    void shouldNotFailThePrimaryWhileItsReplicaCannotBeElected() {
        connect(1);
        core.closed(connect(2).number, now);
        replace(1);
        assertThat(flags()).doesNotContain(ClusterNode.FAIL);
    }

    @Test
    void shouldNotTrustAnAddressFromBeforeAPause() {
        connect(1);
        advanceTo(3100);
        replace(1);
        assertThat(flags()).doesNotContain(ClusterNode.FAIL);
    }

    @Test
    void shouldNotTrustAFrameThatAPartitionHasDelayed() {
        connect(1);
        connect(2);
        talkTo(2, 5500);
        pong(1, delayed -> {});
        replace(1);
        assertThat(flags()).doesNotContain(ClusterNode.FAIL);
    }
}

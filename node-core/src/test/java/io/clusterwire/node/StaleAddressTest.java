package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.nodes.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another node replies where nodes.conf has primary 1. The node timeout is 3000 ms. */
class StaleAddressTest extends TestNode {
    private static final NodeOptions OPTIONS = TestCluster.fast(LargeCluster.OPTIONS);
    private static final Address MOVED = new Address("10.9.9.9", 7000, 0, 17_000);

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

    @Test
    void shouldTakeTheNewAddressFromGossip() {
        connect(2);
        replace(1);
        report(2, 1);
        assertThat(events()).doesNotContain("FAIL");
        gossip(2, id(1), NodeFlags.MASTER, MOVED, now);
        assertThat(at(1).address()).isEqualTo(MOVED);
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
        assertThat(flags()).containsExactly(ClusterNode.MASTER, ClusterNode.NOADDR);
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

    @Test
    void shouldReportThePrimaryAtOnceIfItHasRepliedAtThatAddress() {
        connect(1);
        replace(1);
        assertThat(gossipedFlags()).isEqualTo(NodeFlags.MASTER | NodeFlags.PFAIL | NodeFlags.NOADDR);
    }

    @Test
    void shouldNotSuspectThePrimaryAtAnAddressWhereItHasNotRepliedYet() {
        connect(1);
        receive(BusMessageType.PING, 1, ping -> ping.address = MOVED);
        advanceTo(200);
        replace(1);
        assertThat(flags()).containsExactly(ClusterNode.MASTER, ClusterNode.NOADDR);
    }

    /** Before, around and after the suspicion of a silent address, which starts at 4600 ms. Node 3 has no vote. */
    @ParameterizedTest
    @ValueSource(longs = {1000, 3300, 4500, 8000})
    void shouldFailThePrimaryAsSoonAsAMajorityAgrees(long reuse) {
        connect(1);
        connect(2);
        talkTo(2, reuse);
        replace(1);
        report(3, 1);
        assertThat(events()).doesNotContain("FAIL");
        report(2, 1);
        assertThat(events()).containsOnlyOnce("FAIL");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountAReportFromBeforeTheReuseIfItsSenderIsConnected(boolean isConnected) {
        connect(1);
        if (isConnected) {
            connect(2);
        }
        report(2, 1);
        replace(1);
        assertThat(flags()).contains(isConnected ? ClusterNode.FAIL : ClusterNode.SUSPECTED);
    }

    @Test
    void shouldWaitForAnAddressForANodeTimeoutAfterTheReuse() {
        connect(1);
        connect(2);
        talkTo(2, 4000);
        replace(1);
        assertThat(talkTo(2, 7000)).doesNotContain("FAIL");
        assertThat(talkTo(2, 7300)).containsOnlyOnce("FAIL");
    }

    @Test
    void shouldNotTakeItsOwnPauseForTheAgreementOfAMajority() {
        connect(1);
        connect(2);
        replace(1);
        talkTo(2, 500);
        advanceTo(3100);
        assertThat(flags()).doesNotContain(ClusterNode.FAIL);
    }

    /** Usually, there is one random ping in a second. */
    @Test
    void shouldPingForGossipDuringTheSecondHalfOfTheWait() {
        connect(1);
        connect(3);
        replace(1);
        assertThat(talkTo(3, 1500)).filteredOn("PING"::equals).hasSizeLessThanOrEqualTo(2);
        assertThat(talkTo(3, 3000)).filteredOn("PING"::equals).hasSizeGreaterThan(4);
        assertThat(talkTo(3, 4500)).filteredOn("PING"::equals).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void shouldKeepTheSuspicionAfterGossipOfTheLostAddress() {
        connect(1);
        Address lost = at(1).address();
        replace(1);
        gossip(2, id(1), NodeFlags.MASTER, lost, 0);
        report(2, 1);
        assertThat(flags()).contains(ClusterNode.FAIL);
    }

    @Test
    void shouldOnlySuspectAPrimaryThatOthersReachUntilItReplies() {
        connect(1);
        connect(2);
        replace(1);
        gossip(2, id(1), NodeFlags.MASTER, MOVED, now);
        assertThat(talkTo(2, 8000)).doesNotContain("FAIL");
        assertThat(flags()).containsExactly(ClusterNode.MASTER, ClusterNode.SUSPECTED);
        connect(1);
        assertThat(flags()).containsExactly(ClusterNode.MASTER);
    }

    @Test
    void shouldNeitherSuspectNorCheckAFailedPrimary() {
        IntStream.range(1, 6).forEach(this::connect);
        fail(1);
        replace(1);
        advanceTo(1000);
        assertThat(flags()).containsExactly(ClusterNode.MASTER, ClusterNode.FAIL, ClusterNode.NOADDR);
        assertThat(core.deadline()).isGreaterThan(now + 100);
    }
}

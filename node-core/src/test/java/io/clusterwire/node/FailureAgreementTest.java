package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which reports make a suspected node a failed one. Nodes 0 to 4 are primaries, so three are a majority, and nodes 5 to
 * 9 are their replicas. The core is node 0. It suspects node 1 after the node timeout.
 */
class FailureAgreementTest extends TestNode {
    private static final long NODE_TIMEOUT = 3000;
    private static final long VALIDITY = 2 * NODE_TIMEOUT;

    FailureAgreementTest() {
        super(0);
        start(0);
    }

    private void start(int position) {
        start(new LargeCluster(10).view(position), LargeCluster.OPTIONS.nodeTimeout(NODE_TIMEOUT), 5000);
    }

    private void suspect() {
        advanceTo(NODE_TIMEOUT + 100);
        assertThat(at(1).is(NodeFlags.PFAIL)).isTrue();
    }

    private void reportAlive(int sender, int subject) {
        gossip(sender, id(subject), NodeFlags.MASTER, at(subject).address(), now);
    }

    private boolean hasFailed() {
        return core.state().hasFailed(id(1));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void shouldNotCountAReportThatHasExpired(long excess, boolean fails) {
        report(2, 1);
        advanceTo(VALIDITY + excess);
        report(3, 1);
        assertThat(hasFailed()).isEqualTo(fails);
    }

    @Test
    void shouldNotCountAMajorityThatHasExpiredBeforeItsOwnSuspicion() {
        report(2, 1);
        report(3, 1);
        advanceTo(VALIDITY + 1);
        assertThat(hasFailed()).isFalse();
        report(2, 1);
        assertThat(hasFailed()).isFalse();
        report(3, 1);
        assertThat(hasFailed()).isTrue();
    }

    /** A report keeps only 32 bits of its time. */
    @ParameterizedTest
    @CsvSource({"31, true", "32, false"})
    void shouldNotCountAReportThatIsWeeksOld(int bits, boolean hasNewReport) {
        report(2, 1);
        advanceTo((1L << bits) + 1000);
        if (hasNewReport) {
            report(3, 1);
        }
        assertThat(core.state().failureReports(id(1))).isEqualTo(hasNewReport ? 1 : 0);
    }

    @Test
    void shouldNotMarkANodeThatItDoesNotSuspectItself() {
        report(2, 1);
        report(3, 1);
        report(4, 1);
        assertThat(hasFailed()).isFalse();
        advanceTo(NODE_TIMEOUT + 100);
        assertThat(hasFailed()).isTrue();
    }

    @Test
    void shouldCountEachReporterOnce() {
        suspect();
        report(2, 1);
        report(2, 1);
        assertThat(hasFailed()).isFalse();
    }

    @Test
    void shouldNotCountReportsOfNodesWithoutSlots() {
        int empty = addStranger();
        claim(empty, 0, SlotSet.EMPTY);
        suspect();
        report(2, 1);
        report(8, 1);
        report(empty, 1);
        assertThat(hasFailed()).isFalse();
    }

    @Test
    void shouldNotCountItsOwnSuspicionAsAReplica() {
        start(7);
        suspect();
        report(2, 1);
        report(3, 1);
        assertThat(hasFailed()).isFalse();
        report(4, 1);
        assertThat(hasFailed()).isTrue();
    }

    @Test
    void shouldNotCountAReportThatWasWithdrawn() {
        suspect();
        report(2, 1);
        reportAlive(2, 1);
        report(3, 1);
        assertThat(hasFailed()).isFalse();
    }

    @Test
    void shouldNotCountTheReportOfAForgottenNode() {
        start(7);
        report(2, 0);
        report(3, 0);
        report(3, 1);
        report(3, 4);
        fail(1);
        forget(4);
        forget(3);
        assertThat(core.state().failureReports(id(0))).isEqualTo(1);
    }

    @Test
    void shouldCountANodeThatHasJoinedAfterTheFirstReport() {
        report(2, 1);
        int joined = addStranger();
        claim(joined, 6, SlotSet.of(16_000));
        reportAlive(joined, 1);
        assertThat(core.state().failureReports(id(1))).isEqualTo(1);
        report(joined, 1);
        assertThat(core.state().failureReports(id(1))).isEqualTo(2);
    }

    @Test
    void shouldAdoptNoPongTimeUntilAllReportsAreWithdrawn() {
        connect(1);
        report(2, 1);
        now += 1000;
        reportAlive(3, 1);
        assertThat(at(1).pongReceived()).isEqualTo(NOW);
        reportAlive(2, 1);
        assertThat(at(1).pongReceived()).isEqualTo(now);
    }

    @Test
    void shouldNotAdoptAnOlderPongTime() {
        connect(1);
        gossip(2, id(1), NodeFlags.MASTER, at(1).address(), NOW - 1000);
        assertThat(at(1).pongReceived()).isEqualTo(NOW);
    }

    @Test
    void shouldNotTakeAPingForAnAnswer() {
        suspect();
        advanceTo(VALIDITY);
        Link link = at(1).outbound();
        core.received(link.number, new BusMessage(frame(BusMessageType.PING, 1)), now);
        assertThat(at(1).is(NodeFlags.PFAIL)).isTrue();
    }

    @Test
    void shouldNotSuspectANodeWhoseMessagesArrive() {
        int link = pong(1, pong -> {});
        Frame message = frame(BusMessageType.PUBLISH, 1);
        message.light = true;
        now += 2000;
        core.received(link, new BusMessage(message), now);
        advanceTo(NODE_TIMEOUT + 100);
        assertThat(at(1).is(NodeFlags.PFAIL)).isFalse();
    }

    @Test
    void shouldClearAFailureAfterTheTimeSinceItsFirstAnnouncement() {
        fail(1);
        now += VALIDITY + 1;
        fail(1);
        connect(1);
        assertThat(hasFailed()).isFalse();
    }

    @Test
    void shouldEndASuspicionAtOnceAlsoSoonAfterAFailure() {
        fail(6);
        connect(6);
        claim(6, 6, SlotSet.of(16_000));
        core.closed(at(6).outbound().number, now);
        for (int time = 100; time < VALIDITY; time += 100) {
            advanceTo(time);
        }
        assertThat(at(6).is(NodeFlags.PFAIL)).isTrue();
        connect(6);
        assertThat(at(6).is(NodeFlags.PFAIL)).isFalse();
    }

    @Test
    void shouldNotBelieveThatItHasFailedItself() {
        fail(0);
        report(2, 0);
        assertThat(core.state().hasFailed(id(0))).isFalse();
        assertThat(core.state().failureReports(id(0))).isZero();
    }

    @Test
    void shouldTellOthersOfEachNodeThatItSuspects() {
        start(7);
        suspect();
        assertThat(replyTo(2).gossipNode).contains(id(0), id(1), id(9));
    }

    @ParameterizedTest
    @CsvSource({"10, 4", "30, 12", "100, 38"})
    void shouldDescribeTheConfiguredShareOfHealthyNodes(int percent, int entries) {
        start(new LargeCluster(40).view(0), LargeCluster.OPTIONS.gossipPercent(percent), 5000);
        assertThat(replyTo(2).gossipCount).isEqualTo(entries);
    }

    @Test
    void shouldTakeNoAddressFromGossipAboutAHealthyNode() {
        Address address = at(1).address();
        gossip(2, id(1), NodeFlags.MASTER, new Address("10.9.9.9", 7000, 0, 17_000), now);
        assertThat(at(1).address()).isEqualTo(address);
    }

    @Test
    void shouldTakeNoAddressThatTheReporterHasLost() {
        Address address = at(1).address();
        Address lost = new Address("10.9.9.9", 7000, 0, 17_000);
        suspect();
        gossip(2, id(1), NodeFlags.MASTER | NodeFlags.NOADDR, lost, now);
        gossip(2, UNKNOWN, NodeFlags.MASTER | NodeFlags.NOADDR, lost, now);
        gossip(2, UNKNOWN, NodeFlags.MASTER, Address.UNKNOWN, now);
        assertThat(at(1).address()).isEqualTo(address);
        assertThat(core.state().view().node(UNKNOWN)).isEmpty();
    }

    @Test
    void shouldNotCountAWithdrawnReportThatCameBeforeAnother() {
        report(4, 1);
        report(2, 1);
        reportAlive(4, 1);
        suspect();
        assertThat(core.state().failureReports(id(1))).isEqualTo(1);
        assertThat(hasFailed()).isFalse();
    }
}

package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of another cluster can be at the address of a member. The node timeout is 3000 ms. */
class ReusedAddressTest extends TestNode {
    private static final NodeId FOREIGN = NodeId.parse("e".repeat(40));

    ReusedAddressTest() {
        super(0);
        start(0, TestCluster.fast(LargeCluster.OPTIONS));
    }

    /** Node 1 expects repeated MEETs, and has no connection to this node from now on. */
    private Link loseInbound() {
        Link outbound = connect(1);
        core.closed(pong(1, pong -> pong.flags |= NodeFlags.LIGHT_HDR_MODULE), now);
        return outbound;
    }

    private Link reconnect(Link former, long millis) {
        core.closed(former.number, now);
        advanceTo(millis);
        events();
        Link link = at(1).outbound();
        core.connected(link.number, now);
        return link;
    }

    @Test
    void shouldRepeatMeetOnlyAfterTheMemberHasAnsweredOnThatConnection() {
        Link link = reconnect(loseInbound(), 2900);
        advanceTo(3100);
        assertThat(events()).contains("PING").doesNotContain("MEET");

        Frame pong = frame(BusMessageType.PONG, 1);
        core.received(link.number, new BusMessage(pong), now);
        advanceTo(6100);
        assertThat(events()).contains("MEET");
    }

    @Test
    void shouldNotCarryAnUnansweredMeetToTheNextConnection() {
        Link first = loseInbound();
        advanceTo(3100);
        assertThat(events()).contains("MEET");
        reconnect(first, 3300);
        assertThat(events()).contains("PING").doesNotContain("MEET");
    }

    @Test
    void shouldAdoptNothingFromTheReplyOfAForeignNode() {
        Link link = connect(1);
        Frame pong = frame(BusMessageType.PONG, 1);
        pong.sender = FOREIGN;
        pong.currentEpoch = 100;
        pong.configEpoch = 99;
        pong.replicationOffset = 12_345;
        core.received(link.number, new BusMessage(pong), now);
        assertThat(at(1).is(NodeFlags.NOADDR)).isTrue();
        assertThat(core.state().currentEpoch()).isEqualTo(3);
        assertThat(at(1).configEpoch()).isEqualTo(2);
        assertThat(at(1).replicationOffset()).isNotEqualTo(12_345);
    }

    private void receiveMeet(NodeId sender) {
        receive(BusMessageType.MEET, 1, meet -> {
            meet.sender = sender;
            meet.address = new Address("10.9.9.9", 7000, 0, 17_000);
        });
    }

    /** Returns whether a node becomes a member when it replies in the handshake. */
    private boolean joins(NodeId id) {
        advanceTo(100);
        events();
        Link link = at(6).outbound();
        core.connected(link.number, now);
        Frame pong = frame(BusMessageType.PONG, 1);
        pong.sender = id;
        core.received(link.number, new BusMessage(pong), now);
        return core.state().view().node(id).isPresent();
    }

    @Test
    void shouldAddTheSenderOfAMeet() {
        receiveMeet(UNKNOWN);
        assertThat(joins(UNKNOWN)).isTrue();
    }

    @Test
    void shouldNotAddAnotherNodeAtTheAddressOfTheSender() {
        receiveMeet(UNKNOWN);
        assertThat(joins(FOREIGN)).isFalse();
        assertThat(core.state().view().nodes()).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"its own MEET", "an earlier command", "a later command"})
    void shouldAddAnotherNodeAtThatAddressAfter(String cause) {
        if (cause.equals("an earlier command")) {
            core.commands().meet("10.9.9.9", 7000, 17_000, now);
        }
        receiveMeet(UNKNOWN);
        if (cause.equals("a later command")) {
            core.commands().meet("10.9.9.9", 7000, 17_000, now);
        } else if (cause.equals("its own MEET")) {
            receiveMeet(FOREIGN);
        }
        assertThat(joins(FOREIGN)).isTrue();
    }

    /** A soft reset keeps the id, and closes all connections. */
    @Test
    void shouldMeetAMemberAgainThatHasLostTheCluster() {
        TestCluster cluster = TestCluster.of(3, 1, TestCluster::fast);
        Host replica = cluster.host(3);
        assertThat(replica.command(commands -> commands.reset(false, cluster.now)))
                .isNull();
        assertThat(cluster.areJoined()).isFalse();
        cluster.await("all know each other", 10_000, cluster::areJoined);
    }

    /** Such a member closes each connection on which a frame with the short header arrives. */
    @Test
    void shouldMeetThatMemberAgainWhileAllOthersPublish() {
        TestCluster cluster = TestCluster.of(3, 1, TestCluster::fast);
        assertThat(cluster.host(3).command(commands -> commands.reset(false, cluster.now)))
                .isNull();
        for (int millis = 0; millis < 10_000; millis += 5) {
            for (Host host : cluster.hosts.subList(0, 3)) {
                host.act(() -> host.core.publish(BusMessageType.PUBLISH, new byte[1], new byte[1]));
            }
            cluster.run(5);
        }
        assertThat(cluster.areJoined()).isTrue();
        assertThat(cluster.host(3).messages).isNotEmpty();
    }
}

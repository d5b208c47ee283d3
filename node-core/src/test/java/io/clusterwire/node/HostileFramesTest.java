package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.node.internal.host.Randomness;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Peers may send anything. */
class HostileFramesTest {
    /** A ping of a node, as it sends it after a restart. */
    private static ByteBuf frame(Host from) {
        NodeCore core = NodeCore.restore(from.options, from.core.state().view(), 1, TestCluster.START);
        core.advance(TestCluster.START + 100);
        for (Event event = core.next(); event != Event.SEND; event = core.next()) {
            assertThat(event).isNotEqualTo(Event.NONE);
            if (event == Event.OPEN) {
                core.connected(core.link(), TestCluster.START + 100);
            }
        }
        ByteBuf bytes = Unpooled.buffer();
        core.writeTo(bytes);
        return bytes;
    }

    @Test
    void shouldSurviveFramesWithChangedBytes() {
        TestCluster cluster = TestCluster.of(3, 1, options -> options.nodeTimeout(3000));
        Random random = new Random(7);
        ByteBuf ping = frame(cluster.host(1));
        for (int round = 0; round < 3000; round++) {
            Host victim = cluster.host(0);
            ByteBuf bytes = ping.copy();
            // Type and all fields after the length: lengths are the codec's matter.
            bytes.setShort(12, random.nextInt(11));
            for (int i = random.nextInt(8); i >= 0; i--) {
                int at = random.nextBoolean()
                        ? 14 + random.nextInt(66)
                        : 2128 + random.nextInt(bytes.writerIndex() - 2128);
                bytes.setByte(at, random.nextBoolean() ? 'a' + random.nextInt(6) : random.nextInt(256));
            }
            int link = victim.core.accepted("127.0.0.1", "127.0.0.1", cluster.now);
            victim.core.received(link, bytes, cluster.now);
            victim.core.advance(cluster.now + round);
            while (victim.core.next() != NodeCore.Event.NONE) {
                victim.core.saved(cluster.now + round);
            }
            victim.core.closed(link, cluster.now + round);
        }
        assertThat(cluster.host(0).core.parts.table.size()).isLessThanOrEqualTo(NodeTable.MAX);
        assertThat(cluster.host(0).core.state().view().nodes()).isNotEmpty();
    }

    @Test
    void shouldIgnoreAnEpochOutOfAllProportion() {
        TestCluster cluster = TestCluster.of(3, 0, options -> options.nodeTimeout(3000));
        Host victim = cluster.host(0);
        long epoch = victim.core.state().currentEpoch();
        ByteBuf bytes = frame(cluster.host(1));
        bytes.setLong(16, -1);
        victim.core.received(victim.core.accepted("127.0.0.1", "127.0.0.1", cluster.now), bytes, cluster.now);
        assertThat(victim.core.state().currentEpoch()).isEqualTo(epoch);
    }

    @Test
    void shouldIgnoreAnUpdateWithAnEpochThatNobodyHasReached() {
        TestCluster cluster = TestCluster.of(3, 0, options -> options.nodeTimeout(3000));
        Host victim = cluster.host(0);
        Host owner = cluster.host(2);
        Frame update = new Frame();
        update.type = BusMessageType.UPDATE;
        update.sender = cluster.host(1).id();
        update.subject = owner.id();
        update.subjectEpoch = -1;
        update.subjectSlots = owner.core.state().slots();
        long epoch = victim.member(owner).configEpoch();
        victim.core.received(victim.member(cluster.host(1)).inbound().number, new BusMessage(update), cluster.now);
        assertThat(victim.member(owner).configEpoch()).isEqualTo(epoch);
    }

    @Test
    void shouldNotGrowWithoutLimitByGossip() {
        TestCluster cluster = TestCluster.of(3, 0, options -> options.nodeTimeout(3000));
        Host victim = cluster.host(0);
        Randomness random = new Randomness(1);
        Frame message = new Frame();
        for (int round = 0; round < 20; round++) {
            List<NodeId> ids = new ArrayList<>();
            message.sender = cluster.host(1).id();
            message.address = cluster.host(1).options.settings.address;
            message.slots = cluster.host(1).core.state().slots();
            message.configEpoch = cluster.host(1).core.state().configEpoch();
            message.clearGossip(1000);
            for (int i = 0; i < 1000; i++) {
                ids.add(random.id());
                message.gossipNode[i] = ids.get(i);
                message.gossipAddress[i] = new Address("10.0.0.1", 1, 0, 2);
                message.gossipIndex[i] = Integer.MAX_VALUE;
            }
            message.gossipCount = 1000;
            victim.core.received(victim.member(cluster.host(1)).inbound().number, new BusMessage(message), cluster.now);
        }
        assertThat(victim.core.parts.table.size()).isEqualTo(NodeTable.MAX);
    }
}

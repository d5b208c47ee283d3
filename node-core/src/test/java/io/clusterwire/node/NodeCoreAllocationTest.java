package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeCoreAllocationTest {
    private static final ResourceLeakDetector.Level LEVEL = ResourceLeakDetector.getLevel();

    private final LargeCluster cluster = new LargeCluster(1000);
    private final BusMessage message = new BusMessage();
    private final ByteBuf bytes = Unpooled.buffer(1 << 15);
    private long now = TestCluster.START;

    /** Tracked buffers note every access to them, which allocates. */
    @BeforeEach
    void withoutTracking() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    @AfterEach
    void tracking() {
        ResourceLeakDetector.setLevel(LEVEL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExchangePingAndPongWithoutAllocating(boolean asBytes) {
        NodeCore one = cluster.restore(0, now);
        NodeCore other = cluster.restore(1, now);
        int link = connect(one);
        int otherLink = other.accepted("10.0.0.1", "10.0.0.2", now);
        KnownNode peer = one.parts.table.find(cluster.id(1));
        pass(one, other, otherLink, asBytes);
        pass(other, one, link, asBytes);
        assertThat(Allocation.bytesPerCall(() -> {
                    one.connected(link, now); // sends a ping
                    if (pass(one, other, otherLink, asBytes) != 1 || pass(other, one, link, asBytes) != 1) {
                        throw new AssertionError("not one ping and one pong");
                    }
                }))
                .isZero();
        assertThat(peer.pingSent()).isZero();
    }

    /** Opens the connection from the first node to the second. */
    private int connect(NodeCore one) {
        now += 200;
        one.advance(now);
        int link = -1;
        for (Event event = one.next(); event != Event.NONE; event = one.next()) {
            if (event == Event.SAVE) {
                one.saved(now);
            } else if (event == Event.OPEN && one.host().equals("10.0.0.2")) {
                link = one.link();
            }
        }
        one.connected(link, now);
        return link;
    }

    /** Hands over all frames that wait, and returns how many there were. */
    private int pass(NodeCore from, NodeCore to, int link, boolean asBytes) {
        int frames = 0;
        for (Event event = from.next(); event != Event.NONE; event = from.next()) {
            if (event == Event.SAVE) {
                from.saved(now);
            } else if (event == Event.SEND && asBytes) {
                frames++;
                from.writeTo(bytes.clear());
                to.received(link, bytes, now);
            } else if (event == Event.SEND) {
                frames++;
                from.writeTo(message);
                to.received(link, message, now);
            }
        }
        return frames;
    }

    /** What is allocated is more than what is kept. */
    @Test
    void shouldNeedLessThanAMegabyteForAThousandNodes() {
        cluster.restore(0, now); // makes what all cores share
        NodeCore[] core = new NodeCore[1];
        assertThat(Allocation.bytesOf(() -> core[0] = cluster.restore(1, now))).isLessThan(1_000_000);
        assertThat(core[0].parts.table.size()).isEqualTo(1000);
    }
}

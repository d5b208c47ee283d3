package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node learns from the gossip of others. Nodes 0 to 2 are primaries, 3 to 5 their replicas. */
class GossipTest extends TestNode {
    private static final Address MOVED = new Address("10.9.9.9", 7000, 0, 17_000);

    GossipTest() {
        super(0);
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
    void shouldAdoptTheAddressOfAFailedNodeThatAPeerReaches(boolean failed, boolean unknown, boolean moves) {
        Link old = connect(2);
        if (failed) {
            fail(2);
        }
        Address before = at(2).address();
        gossip(1, id(2), NodeFlags.MASTER, unknown ? Address.UNKNOWN : MOVED, now);
        assertThat(at(2).address()).isEqualTo(moves ? MOVED : before);
        assertThat(old.isClosing()).isEqualTo(moves);
    }

    /** A pong that a peer received counts, unless this node waits for one itself, or somebody reports the node. */
    @ParameterizedTest
    @CsvSource({"false, false, true", "true, false, false", "false, true, false"})
    void shouldAdoptThePongsOfHealthyNodes(boolean pinged, boolean reported, boolean adopted) {
        if (!pinged) {
            connect(4);
        }
        if (reported) {
            report(2, 4);
        }
        now += 1000;
        gossip(1, id(4), NodeFlags.SLAVE, at(4).address(), now);
        assertThat(at(4).pongReceived() == now).isEqualTo(adopted);
    }

    @Test
    void shouldWithdrawTheReportOfAPeer() {
        report(1, 2);
        assertThat(core.state().failureReports(id(2))).isEqualTo(1);
        gossip(1, id(2), NodeFlags.MASTER, at(2).address(), now);
        assertThat(core.state().failureReports(id(2))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldAddAnUnknownNode(boolean replica) {
        NodeId id = NodeId.parse("f".repeat(40));
        gossip(1, id, (replica ? NodeFlags.SLAVE : NodeFlags.MASTER) | NodeFlags.MYSELF | NodeFlags.MEET, MOVED, now);
        ClusterNode added = core.state().view().node(id).orElseThrow();
        assertThat(added.flags()).containsExactly(replica ? ClusterNode.SLAVE : ClusterNode.MASTER);
        assertThat(added.linkState()).isEqualTo(ClusterNode.DISCONNECTED);
        assertThat(core.parts.table.find(id).is(NodeFlags.MYSELF | NodeFlags.MEET))
                .isFalse();
        assertThat(core.next()).isEqualTo(NodeCore.Event.SAVE);
    }

    @Test
    void shouldDescribeSuspectedNodesButNotToThemselves() {
        advanceTo(15_100);
        Frame toPeer = replyTo(1);
        assertThat(toPeer.gossipNode).contains(id(2), id(3), id(4), id(5)).doesNotContain(id(1));
        assertThat(toPeer.gossipPing[0]).isEqualTo((int) (NOW / 1000));
        advanceTo(15_200);
        connect(2);
        assertThat(at(2).pongReceived()).isEqualTo(now);
        assertThat(replyTo(1).gossipNode).containsOnlyOnce(id(2));
    }

    /** Only a pong of its own clears the flag, so this node must go on pinging. */
    @Test
    void shouldNotAdoptThePongsOfAFailedNode() {
        fail(2);
        connect(2);
        now += 1000;
        gossip(1, id(2), NodeFlags.MASTER, at(2).address(), now);
        assertThat(at(2).pongReceived()).isEqualTo(NOW);
    }
}

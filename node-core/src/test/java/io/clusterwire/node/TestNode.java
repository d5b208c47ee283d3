package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One core that is driven through its inputs; the test plays its peers. Unless another cluster is given, nodes 0 to 2 are
 * primaries with the epochs 1 to 3, and nodes 3 to 5 their replicas. At NOW the core has had its first tick: it is
 * connecting to all peers and waits for their pongs.
 */
abstract class TestNode {
    static final long NOW = TestCluster.START + 5000;
    static final NodeId UNKNOWN = NodeId.parse("f".repeat(40));

    NodeCore core;
    long now;

    TestNode(int position) {
        start(position, LargeCluster.OPTIONS);
    }

    static NodeOptions options(String version, long nodeTimeout) {
        return NodeOptions.of(ServerVersion.parse(version)).nodeTimeout(nodeTimeout);
    }

    final void start(int position, NodeOptions options) {
        start(new LargeCluster(6).view(position), options, 5000);
    }

    final void start(ClusterView saved, NodeOptions options, long uptime) {
        core = NodeCore.restore(options, saved, 1, NOW - uptime);
        advanceTo(0);
        events();
    }

    /** Calls the core once, at a time after NOW. It runs a tick if the last call was 100 ms ago or more. */
    final void advanceTo(long millis) {
        now = NOW + millis;
        core.advance(now);
    }

    /** What the core knows about a node; only to be read. */
    final KnownNode at(int index) {
        return core.parts.table.at(index);
    }

    final NodeId id(int index) {
        return at(index).id();
    }

    /** A frame of another node that repeats what is known. */
    final Frame frame(int type, int sender) {
        KnownNode owner = at(sender).slotOwner();
        Frame frame = new Frame();
        frame.type = type;
        frame.sender = id(sender);
        frame.address = at(sender).address();
        frame.flags = at(sender).busFlags();
        frame.replicationOffset = at(sender).replicationOffset();
        frame.primary = owner == at(sender) ? null : owner.id();
        frame.configEpoch = owner.configEpoch();
        frame.currentEpoch = core.state().currentEpoch();
        frame.slots = owner.slots();
        frame.shard = owner.shard();
        return frame;
    }

    /** Receives a frame on a new connection, and returns its number. */
    final int receive(Frame frame) {
        int link = core.accepted("10.0.0.9", "10.0.0.1", now);
        core.received(link, new BusMessage(frame), now);
        return link;
    }

    final int receive(int type, int sender, Consumer<Frame> change) {
        Frame frame = frame(type, sender);
        change.accept(frame);
        return receive(frame);
    }

    /** Receives news of a node. */
    final int pong(int sender, Consumer<Frame> change) {
        return receive(BusMessageType.PONG, sender, change);
    }

    /** A node reports that it replicates another one. */
    final void follow(int replica, int primary) {
        pong(replica, pong -> {
            pong.primary = id(primary);
            pong.shard = at(primary).shard();
        });
    }

    /** Receives the slots of a primary, or of a replica that has become one. */
    final void claim(int claimant, long epoch, SlotSet slots) {
        pong(claimant, pong -> {
            pong.primary = null;
            pong.configEpoch = epoch;
            pong.slots = slots;
        });
    }

    /** Learns by gossip of a primary that has sent no frame yet, and returns its position. */
    final int addStranger() {
        gossip(5, UNKNOWN, NodeFlags.MASTER, new Address("10.9.9.9", 7000, 0, 17_000), 0);
        return core.parts.table.find(UNKNOWN).index;
    }

    /** Node 5 reports that a majority agrees on a failure. */
    final void fail(int subject) {
        receive(BusMessageType.FAIL, 5, fail -> fail.subject = id(subject));
    }

    /** Receives one gossip entry, with the time of a pong. */
    final void gossip(int sender, NodeId subject, int flags, Address address, long pongTime) {
        pong(sender, pong -> {
            pong.clearGossip(1);
            pong.gossipCount = 1;
            pong.gossipNode[0] = subject;
            pong.gossipAddress[0] = address;
            pong.gossipFlags[0] = (char) flags;
            pong.gossipPong[0] = (int) (pongTime / 1000);
        });
    }

    final void report(int sender, int subject) {
        gossip(sender, id(subject), NodeFlags.PFAIL, at(subject).address(), 0);
    }

    /** A replica requests a vote in the next epoch, as in a manual failover. Returns whether it is granted. */
    final boolean requestVote(int replica) {
        receive(BusMessageType.FAILOVER_AUTH_REQUEST, replica, request -> {
            request.currentEpoch++;
            request.messageFlags = MessageFlags.FORCEACK;
        });
        return core.state().lastVoteEpoch() == core.state().currentEpoch();
    }

    /** Completes the connection to a node, answers its ping and handles all events. */
    final Link connect(int index) {
        Link link = at(index).outbound();
        core.connected(link.number, now);
        answer(index);
        events();
        return link;
    }

    final void answer(int index) {
        core.received(at(index).outbound().number, new BusMessage(frame(BusMessageType.PONG, index)), now);
    }

    /** A node with another id replies at the address of this one. */
    final void replace(int index) {
        Frame pong = frame(BusMessageType.PONG, index);
        pong.sender = UNKNOWN;
        core.received(at(index).outbound().number, new BusMessage(pong), now);
    }

    final void forget(int index) {
        assertThat(core.commands().forget(id(index), now)).isNull();
    }

    /** Handles all events and returns their names; for frames, their types. */
    final List<String> events() {
        List<String> events = new ArrayList<>();
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            switch (event) {
                case SAVE -> {
                    events.add(core.isDurable() ? "SAVE durably" : "SAVE");
                    core.saved(now);
                }
                case SEND -> events.add(BusMessageType.nameOf(core.messageType()));
                default -> events.add(event.name());
            }
        }
        return events;
    }

    /** Handles all events and returns the slots whose keys are to be deleted. */
    final SlotSet dropped() {
        SlotSet dropped = SlotSet.EMPTY;
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            if (event == Event.SAVE) {
                core.saved(now);
            } else if (event == Event.DROP) {
                dropped = dropped.union(core.slots());
            }
        }
        return dropped;
    }

    final List<String> notices() {
        return Stream.generate(core::nextNotice).takeWhile(Objects::nonNull).toList();
    }

    /** The next frame to send, null if there is none. */
    final Frame sent() {
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            if (event == Event.SAVE) {
                core.saved(now);
            } else if (event == Event.SEND) {
                BusMessage sent = new BusMessage();
                core.writeTo(sent);
                return sent.frame;
            }
        }
        return null;
    }

    /** The reply to a PING of a node. */
    final Frame replyTo(int sender) {
        events();
        receive(frame(BusMessageType.PING, sender));
        return sent();
    }
}

package io.clusterwire.simulation;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.NodeCore;
import io.clusterwire.simulation.Connection.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The network between the nodes. As with TCP, no single frame is lost: a blocked path delays frames until it is open again or the connection is closed.
 */
final class Network {
    final Timeline timeline;
    private final long seed;
    private final Quality quality;

    private final Map<String, List<SimulatedNode>> byHost = new HashMap<>();
    private int size;
    /** By sender: the receivers that its frames do not reach. Null if the whole network works. */
    private BitSet @Nullable [] blocked;

    private final List<Runnable> waiting = new ArrayList<>();
    // Used like stacks: what was used last is still in the processor's cache.
    private final ArrayDeque<Frame> freeFrames = new ArrayDeque<>();
    private final ArrayDeque<ByteBuf> freeBuffers = new ArrayDeque<>();

    long frames;
    long encodedFrames;
    long encodedBytes;

    /**
     * How the network is.
     *
     * @param minLatency milliseconds of the fastest frame, at least 1
     * @param maxLatency milliseconds of the slowest frame
     * @param codecInterval one of so many frames travels as bytes; the others as values
     * @param replicationDelay milliseconds until a replica has a write of its primary
     */
    record Quality(long minLatency, long maxLatency, int codecInterval, long replicationDelay) {
        static final Quality DEFAULT = new Quality(1, 2, 64, 1);
    }

    Network(Timeline timeline, long seed, Quality quality) {
        this.timeline = timeline;
        this.seed = seed;
        this.quality = quality;
    }

    /** Adds a node, and returns its position among the nodes of all clusters. */
    int add(SimulatedNode node) {
        nodesAt(node.host).add(node);
        return size++;
    }

    /** Called when a node has left a host for another one. */
    void moved(SimulatedNode node, String formerHost) {
        nodesAt(formerHost).remove(node);
        nodesAt(node.host).add(node);
    }

    private List<SimulatedNode> nodesAt(String host) {
        return byHost.computeIfAbsent(host, any -> new ArrayList<>(1));
    }

    /** A latency that depends on the pair of nodes, the time and the seed only, so that it stays the same if other events are left out. */
    private long latency(SimulatedNode from, SimulatedNode to) {
        long range = quality.maxLatency - quality.minLatency + 1;
        return quality.minLatency
                + (range == 1 ? 0 : Seeds.mix(seed, from.position, to.position, timeline.now()) % range);
    }

    /** A dump can list a node that is gone at the address of one that runs. */
    private @Nullable SimulatedNode find(String host, int busPort) {
        SimulatedNode found = null;
        for (SimulatedNode node : byHost.getOrDefault(host, List.of())) {
            if (node.busPort == busPort && (found == null || found.isStopped())) {
                found = node;
            }
        }
        return found;
    }

    void open(SimulatedNode from, int link, String host, int port) {
        SimulatedNode to = find(host, port);
        if (to != null && to.isStopped() && !isBlocked(from, to) && !isBlocked(to, from)) {
            from.core().closed(link, from.time()); // refused; the core tries again and again
            return;
        }
        Connection near = new Connection(from, link);
        from.connections.put(link, near);
        timeline.add(timeline.now() + (to == null ? quality.minLatency : latency(from, to)), () -> connect(near, to));
    }

    private void connect(Connection near, @Nullable SimulatedNode to) {
        if (near.isClosed) {
            return;
        }
        if (to != null && (isBlocked(near.owner, to) || isBlocked(to, near.owner))) {
            waiting.add(() -> connect(near, to));
            return;
        }
        if (to == null || to.isStopped()) {
            end(near);
            return;
        }
        Connection far = new Connection(to, -1);
        near.peer = far;
        far.peer = near;
        if (to.isPaused()) {
            to.handle(() -> to.accept(far, near.owner));
        } else {
            to.accept(far, near.owner); // causes no events
        }
        near.owner.handle(() -> {
            if (!near.isClosed) {
                near.owner.core().connected(near.link, near.owner.time());
            }
        });
    }

    /** Sends the frame that the core has ready. */
    void send(SimulatedNode from, NodeCore core) {
        Connection near = from.connections.get(core.link());
        Connection far = near == null ? null : near.peer;
        Frame frame = freeFrames.isEmpty() ? new Frame(this) : freeFrames.pop();
        boolean isVote = core.messageType() == BusMessageType.FAILOVER_AUTH_ACK;
        if (frames++ % quality.codecInterval == 0 || isVote) {
            ByteBuf bytes = freeBuffers.isEmpty() ? Unpooled.buffer() : freeBuffers.pop();
            core.writeTo(bytes);
            frame.bytes = bytes;
            encodedFrames++;
            encodedBytes += bytes.readableBytes();
            if (isVote && far != null) {
                from.cluster.safety.votes(from, far.owner, bytes);
            }
        } else {
            core.writeTo(frame.message);
        }
        if (far == null || far.isClosed) {
            recycle(frame);
            return;
        }
        frame.receiver = far;
        far.add(frame);
        far.lastArrival = Math.max(far.lastArrival, timeline.now() + latency(from, far.owner));
        timeline.add(far.lastArrival, frame);
    }

    /** An arrival at the end of a connection: the frame that was sent first is delivered. */
    void arrived(Frame arrival) {
        Connection to = arrival.receiver;
        if (to != null) {
            arrived(to);
        }
    }

    private void arrived(Connection to) {
        if (to.isClosed) {
            return;
        }
        if (to.peer != null && isBlocked(to.peer.owner, to.owner)) {
            to.delayed++;
            if (to.delayed == 1) {
                waiting.add(() -> {
                    int count = to.delayed;
                    to.delayed = 0;
                    for (int i = 0; i < count; i++) {
                        arrived(to);
                    }
                });
            }
            return;
        }
        if (!to.owner.isPaused()) {
            deliver(to);
        } else {
            to.owner.handle(() -> deliver(to));
        }
    }

    private void deliver(Connection to) {
        Frame frame = to.isClosed ? null : to.remove();
        if (frame != null) {
            to.owner.receive(to, frame);
            recycle(frame);
        }
    }

    private void recycle(Frame frame) {
        if (frame.bytes != null) {
            freeBuffers.push(frame.bytes.clear());
            frame.bytes = null;
        }
        frame.receiver = null;
        freeFrames.push(frame);
    }

    /** A node closes its end. The other node learns of it after the latency of the network. */
    void close(Connection near) {
        near.close();
        Connection far = near.peer;
        if (far != null && !far.isClosed) {
            far.lastArrival = Math.max(far.lastArrival, timeline.now() + latency(near.owner, far.owner));
            timeline.add(far.lastArrival, () -> closed(far));
        }
    }

    private void closed(Connection far) {
        if (far.peer != null && isBlocked(far.peer.owner, far.owner)) {
            waiting.add(() -> closed(far));
        } else {
            end(far);
        }
    }

    private void end(Connection connection) {
        connection.owner.handle(() -> {
            if (!connection.isClosed) {
                connection.close();
                connection.owner.ended(connection);
            }
        });
    }

    long replicationDelay() {
        return quality.replicationDelay;
    }

    /** {@return the node that listens to clients at an address, null if there is none} */
    @Nullable
    SimulatedNode server(InetSocketAddress address) {
        for (SimulatedNode node : byHost.getOrDefault(address.getHostString(), List.of())) {
            if (node.port == address.getPort()) {
                return node;
            }
        }
        return null;
    }

    /**
     * Has something arrive at another place, later if the path is blocked.
     *
     * @param notBefore when the message before it arrives
     * @return when it arrives, if the path is open
     */
    long deliver(SimulatedNode from, SimulatedNode to, long notBefore, Runnable arrival) {
        long time = Math.max(notBefore, timeline.now() + latency(from, to));
        timeline.add(time, () -> arrive(from, to, arrival));
        return time;
    }

    private void arrive(SimulatedNode from, SimulatedNode to, Runnable arrival) {
        if (isBlocked(from, to)) {
            waiting.add(() -> arrive(from, to, arrival));
        } else {
            arrival.run();
        }
    }

    boolean isBlocked(SimulatedNode from, SimulatedNode to) {
        return blocked != null && blocked[from.position].get(to.position);
    }

    /** Blocks the path from one node to another, in this direction only. */
    void block(SimulatedNode from, SimulatedNode to) {
        if (blocked == null) {
            blocked = new BitSet[size];
            for (int i = 0; i < blocked.length; i++) {
                blocked[i] = new BitSet();
            }
        }
        blocked[from.position].set(to.position);
    }

    void heal() {
        blocked = null;
        List<Runnable> delayed = new ArrayList<>(waiting);
        waiting.clear();
        delayed.forEach(action -> timeline.add(timeline.now() + quality.minLatency, action));
    }
}

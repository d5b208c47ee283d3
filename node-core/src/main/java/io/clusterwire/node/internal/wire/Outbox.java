package io.clusterwire.node.internal.wire;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.state.NodeTable;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Frames that wait to be sent. They are written when the host can send them, from the state at that time. So several PINGs or PONGs that wait for one
 * connection are one, and a peer that sends faster than it reads costs no memory.
 */
public final class Outbox {
    private final NodeTable table;

    private final ArrayDeque<Link> queued = new ArrayDeque<>();

    private final ArrayDeque<Broadcast> broadcasts = new ArrayDeque<>();

    // The frame of the last SEND.
    private @Nullable Link link;
    private int type;
    private @Nullable KnownNode subject;
    private @Nullable Frame published;

    /** A frame for several nodes. */
    private static final class Broadcast {
        final int type;
        /** The failed node of a FAIL; the primary to whose replicas a PONG goes, null for all nodes. */
        final @Nullable KnownNode subject;

        final @Nullable Frame published;
        /** Position of the next receiver. */
        int next;

        Broadcast(int type, @Nullable KnownNode subject, @Nullable Frame published) {
            this.type = type;
            this.subject = subject;
            this.published = published;
        }
    }

    public Outbox(NodeTable table) {
        this.table = table;
    }

    /** Queues a frame for one connection, unless one of the same type waits there. */
    public void send(@Nullable Link to, int messageType) {
        if (to == null || to.isClosing() || !to.isConnected()) {
            return;
        }
        if (!to.hasQueued()) {
            queued.add(to);
        }
        to.enqueue(messageType);
    }

    /** Queues an UPDATE with the slots of a node. */
    public void sendUpdate(@Nullable Link to, KnownNode owner) {
        if (to != null) {
            to.updateAbout(owner);
            send(to, BusMessageType.UPDATE);
        }
    }

    /** Queues a frame for all nodes. */
    public void broadcast(int messageType, @Nullable KnownNode about) {
        broadcasts.add(new Broadcast(messageType, about, null));
    }

    public void publish(Frame message) {
        broadcasts.add(new Broadcast(message.type, null, message));
    }

    /** {@return whether there is a frame to send; it is described by the accessors until the next call} */
    public boolean next() {
        return (!broadcasts.isEmpty() && nextBroadcast()) || nextQueued();
    }

    private boolean nextBroadcast() {
        Broadcast broadcast = broadcasts.peek();
        while (broadcast != null) {
            while (broadcast.next < table.end()) {
                KnownNode member = table.at(broadcast.next++);
                if (member != null && receives(member, broadcast)) {
                    return point(member.outbound(), broadcast.type, broadcast.subject, broadcast.published);
                }
            }
            broadcasts.remove();
            broadcast = broadcasts.peek();
        }
        return false;
    }

    private boolean receives(KnownNode member, Broadcast broadcast) {
        Link to = member.outbound();
        if (to == null || !to.isConnected() || member.is(NodeFlags.HANDSHAKE)) {
            return false;
        }
        return switch (broadcast.type) {
            case BusMessageType.PONG -> broadcast.subject == null || member.primary() == broadcast.subject;
            case BusMessageType.PUBLISHSHARD -> member.isInShardOf(table.self());
            default -> true;
        };
    }

    private boolean nextQueued() {
        for (Link to = queued.peek(); to != null; to = queued.peek()) {
            int next = to.dequeue();
            if (!to.hasQueued()) {
                queued.remove();
            }
            KnownNode about = next == BusMessageType.UPDATE ? to.updateAbout() : null;
            if (next >= 0) {
                return point(to, next, about, null);
            }
        }
        return false;
    }

    private boolean point(@Nullable Link to, int messageType, @Nullable KnownNode about, @Nullable Frame message) {
        link = to;
        type = messageType;
        subject = about;
        published = message;
        return true;
    }

    public Link link() {
        if (link == null) {
            throw new IllegalStateException("no frame to send (expected: after Event.SEND)");
        }
        return link;
    }

    public int type() {
        return type;
    }

    public @Nullable KnownNode subject() {
        return subject;
    }

    public @Nullable Frame published() {
        return published;
    }
}

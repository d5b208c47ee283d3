package io.clusterwire.node.internal.wire;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.HostEvents;
import io.clusterwire.node.internal.host.SaveRequests;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.state.NodeTable;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Frames that wait to be sent. They are written when the host can send them, from the state at that time. So several PINGs or PONGs that wait for one
 * connection are one, and a peer that sends faster than it reads costs no memory. A frame that states a decision
 * keeps its epoch, and is dropped if the decision no longer holds.
 */
public final class Outbox {
    /** No more messages are accepted while this many bytes wait for a save. */
    private static final long MAX_HELD_BYTES = 16 << 20;

    /** The memory of a waiting message besides its channel and content. */
    private static final int MESSAGE_OVERHEAD = 256;

    private final SaveRequests saves;
    private final HostEvents events;
    private final NodeTable table;

    private final ArrayDeque<Link> queued = new ArrayDeque<>();

    private final ArrayDeque<Broadcast> broadcasts = new ArrayDeque<>();
    private final ArrayDeque<Broadcast> messages = new ArrayDeque<>();
    private long messageBytes;
    private long droppedMessages;

    // The frame of the last SEND.
    private @Nullable Link link;
    private int type;
    private @Nullable KnownNode subject;
    private @Nullable Frame published;

    /** A frame for several nodes. */
    private static final class Broadcast {
        final int type;
        /** The failed node of a FAIL; the primary to whose shard a PONG or PUBLISHSHARD goes, null for all nodes. */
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

    public Outbox(SaveRequests saves, HostEvents events, NodeTable table) {
        this.saves = saves;
        this.events = events;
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

    /** Queues a vote. The current epoch can rise before it is sent, and the vote must not count for that one. */
    public void sendVote(@Nullable Link to, long epoch) {
        if (to != null) {
            to.voteEpoch(epoch);
            send(to, BusMessageType.FAILOVER_AUTH_ACK);
        }
    }

    /** Queues the refusal of a vote. It follows an UPDATE that waits, because its type is greater. */
    public void sendRefusal(@Nullable Link to, long epoch, int reason) {
        if (to != null) {
            to.refusal(epoch, reason);
            send(to, BusMessageType.FAILOVER_AUTH_NACK);
        }
    }

    /** Drops the requests for votes that still wait, and returns whether there were any. */
    public boolean cancelVoteRequests() {
        return broadcasts.removeIf(waiting -> waiting.type == BusMessageType.FAILOVER_AUTH_REQUEST);
    }

    /** Queues a frame for all nodes, unless the same one waits. */
    public void broadcast(int messageType, @Nullable KnownNode about) {
        for (Broadcast waiting : broadcasts) {
            if (waiting.type == messageType && waiting.subject == about && waiting.next == 0) {
                return;
            }
        }
        broadcasts.add(new Broadcast(messageType, about, null));
    }

    public void publish(Frame message) {
        if (saves.holdsFrames() && messageBytes >= MAX_HELD_BYTES) {
            if (droppedMessages++ == 0) {
                events.notice("dropping published messages: " + (MAX_HELD_BYTES >> 20) + " MiB wait for a save");
            }
            return;
        }
        messageBytes += size(message);
        messages.add(new Broadcast(message.type, table.self().slotOwner(), message));
    }

    private static long size(@Nullable Frame message) {
        return message == null ? 0 : (long) MESSAGE_OVERHEAD + message.channel.length + message.content.length;
    }

    /** {@return whether there is a frame to send; it is described by the accessors until the next call} */
    public boolean next() {
        if (saves.holdsFrames()) {
            return false;
        }
        if (droppedMessages > 0) {
            events.notice("dropped " + droppedMessages + " published messages during a save");
            droppedMessages = 0;
        }
        return (!broadcasts.isEmpty() && nextBroadcast(broadcasts))
                || (!messages.isEmpty() && nextBroadcast(messages))
                || (!queued.isEmpty() && nextQueued());
    }

    private boolean nextBroadcast(ArrayDeque<Broadcast> queue) {
        Broadcast broadcast = queue.peek();
        while (broadcast != null) {
            while (broadcast.next < table.end()) {
                KnownNode member = table.at(broadcast.next++);
                if (member != null && receives(member, broadcast)) {
                    return point(member.outbound(), broadcast.type, broadcast.subject, broadcast.published);
                }
            }
            messageBytes -= size(queue.remove().published);
            broadcast = queue.peek();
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
            case BusMessageType.PUBLISHSHARD -> broadcast.subject != null && member.isInShardOf(broadcast.subject);
            case BusMessageType.FAIL -> isStill(broadcast.subject, NodeFlags.FAIL);
            default -> true;
        };
    }

    private static boolean isStill(@Nullable KnownNode member, int flag) {
        return member != null && !member.isRemoved() && member.is(flag);
    }

    private boolean nextQueued() {
        for (Link to = queued.peek(); to != null; to = queued.peek()) {
            int next = to.dequeue();
            if (!to.hasQueued()) {
                queued.remove();
            }
            KnownNode about = next == BusMessageType.UPDATE ? to.updateAbout() : null;
            if (next >= 0 && (about == null || isStill(about, NodeFlags.MASTER))) {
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

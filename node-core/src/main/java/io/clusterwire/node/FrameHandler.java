package io.clusterwire.node;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles received frames in the order of the servers. */
final class FrameHandler {
    /** Flags for what a node supports and observes. Those of the last frame apply. */
    static final int CAPABILITIES =
            NodeFlags.LIGHT_HDR_PUBLISH | NodeFlags.LIGHT_HDR_MODULE | NodeFlags.MY_PRIMARY_FAIL;

    private final Node node;

    FrameHandler(Node node) {
        this.node = node;
    }

    void handle(Link link, BusMessage frame) {
        node.traffic.received(frame.type);
        if (frame.light) {
            handleLight(link, frame);
            return;
        }
        Member sender = identify(link, frame);
        boolean supportsExtensions = (frame.messageFlags & MessageFlags.EXT_DATA) != 0;
        link.extensions |= supportsExtensions;
        if (sender != null && sender != node.self) {
            sender.dataReceived = node.now;
            sender.announced = frame.address;
            sender.change(CAPABILITIES, frame.flags & CAPABILITIES);
            sender.change(0, supportsExtensions ? NodeFlags.EXTENSIONS_SUPPORTED : 0);
            if (!sender.isInHandshake() && !observeState(sender, frame)) {
                return;
            }
        }
        if (BusMessageType.isPing(frame.type)) {
            handlePing(link, sender, frame);
        } else if (sender != null && sender != node.self && !sender.isInHandshake()) {
            handleOther(link, sender, frame);
        }
    }

    /** Handles a frame with the short header, which contains no sender: earlier frames on the connection must have identified it. */
    private void handleLight(Link link, BusMessage frame) {
        Member sender = link.member;
        if (sender == null || sender.isInHandshake()) {
            node.links.close(link);
            return;
        }
        sender.dataReceived = node.now;
        publish(frame);
    }

    /** Returns the node at the other end of the connection or, if unknown, the one in the header. */
    private @Nullable Member identify(Link link, BusMessage frame) {
        if (link.member != null && !link.member.isInHandshake()) {
            return link.member;
        }
        Member named = node.members.find(frame.sender);
        if (named != null && named != node.self && link.inbound && !named.isInHandshake()) {
            node.links.bind(link, named);
        }
        return named;
    }

    private boolean observeState(Member sender, BusMessage frame) {
        if (!node.epochs.observe(sender, frame)) {
            return false;
        }
        sender.replicationOffset = frame.replicationOffset;
        node.manualFailover.observe(sender, frame);
        return true;
    }

    private void handlePing(Link link, @Nullable Member sender, BusMessage frame) {
        if (frame.type != BusMessageType.PONG) {
            node.handshakes.observeOwnAddress(link, frame);
            if (frame.type == BusMessageType.MEET) {
                node.handshakes.met(link, sender, frame);
            }
            node.outbox.send(link, BusMessageType.PONG);
        }
        Member peer = link.inbound ? null : link.member;
        if (peer != null && peer.isInHandshake()) {
            if (node.handshakes.complete(peer, sender, frame) && frame.type == BusMessageType.PONG) {
                answered(link, peer);
            }
            return;
        }
        if (sender == null || sender == node.self) {
            return;
        }
        sender.change(NodeFlags.MEET, 0);
        if (peer != null && !peer.id.equals(frame.sender)) {
            node.handshakes.replaced(peer);
            return;
        }
        sender.change(NodeFlags.NOFAILOVER, frame.flags & NodeFlags.NOFAILOVER);
        if (frame.type == BusMessageType.PING) {
            node.handshakes.observeAddress(link, sender, frame);
        } else if (peer != null && frame.type == BusMessageType.PONG) {
            answered(link, peer);
        }
        observeConfiguration(sender, frame);
    }

    private void answered(Link link, Member peer) {
        link.answered = true;
        node.failures.answered(peer);
    }

    private void observeConfiguration(Member sender, BusMessage frame) {
        boolean wasReplica = sender.isReplica();
        if (!node.roles.observe(sender, frame)) {
            return;
        }
        if (sender.isPrimary()) {
            node.claims.observe(sender, frame, wasReplica);
            node.epochs.settleCollision(sender, frame);
        }
        node.gossip.observe(sender, frame);
        observeExtensions(sender, frame);
    }

    private void observeExtensions(Member sender, BusMessage frame) {
        if (!sender.texts.equals(frame.texts)) {
            sender.texts = frame.texts;
            node.changed();
        }
        if (frame.shard != null && !Objects.equals(frame.shard, sender.shard)) {
            sender.shard = frame.shard;
            if (node.self.primary == sender) {
                node.self.shard = frame.shard;
            }
            node.changed();
        }
        if (!frame.forgotten.isEmpty()) {
            node.forgotten.observe(frame.forgotten);
        }
    }

    private void handleOther(Link link, Member sender, BusMessage frame) {
        switch (frame.type) {
            case BusMessageType.FAIL -> {
                Member failed = node.members.find(frame.subject);
                if (failed != null && failed != node.self && !failed.hasFailed()) {
                    node.failures.fail(failed);
                }
            }
            case BusMessageType.UPDATE -> handleUpdate(frame);
            case BusMessageType.FAILOVER_AUTH_REQUEST -> node.votes.requested(sender, frame);
            case BusMessageType.FAILOVER_AUTH_ACK -> node.election.voted(sender, frame);
            case BusMessageType.MFSTART -> node.manualFailover.requested(link, sender);
            case BusMessageType.PUBLISH, BusMessageType.PUBLISHSHARD -> publish(frame);
            default -> {} // Of unknown types, only the header is used.
        }
    }

    private void handleUpdate(BusMessage frame) {
        Member owner = node.members.find(frame.subject);
        boolean isNewer = owner != null && Epochs.isLess(owner.configEpoch, frame.subjectEpoch);
        // Config epochs come from the epoch of the cluster, and the sender's has just been taken over.
        boolean isReached = !Epochs.isLess(node.epochs.current, frame.subjectEpoch);
        if (owner == null || !isNewer || !isReached || (owner == node.self && owner.isReplica())) {
            return;
        }
        if (owner.isReplica()) {
            node.roles.becomePrimary(owner);
        }
        node.epochs.setConfigEpoch(owner, frame.subjectEpoch);
        node.claims.apply(owner, frame.subjectEpoch, frame.subjectSlots);
    }

    private void publish(BusMessage frame) {
        if (frame.type == BusMessageType.PUBLISH || frame.type == BusMessageType.PUBLISHSHARD) {
            node.host.published(new BusMessage(frame.type, frame.channel, frame.content));
        }
    }
}

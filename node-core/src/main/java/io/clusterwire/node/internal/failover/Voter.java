package io.clusterwire.node.internal.failover;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.bus.RefusalReason;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.host.HostEvents;
import io.clusterwire.node.internal.membership.ClaimHandler;
import io.clusterwire.node.internal.state.Epochs;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.ReleaseRules;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.Settings;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.node.internal.wire.Outbox;
import org.jspecify.annotations.Nullable;

/** Decides as a primary whether a replica gets the vote of this core: one in each epoch. */
public final class Voter {
    private final Settings settings;
    private final Clock clock;
    private final HostEvents events;
    private final NodeTable table;
    private final Epochs epochs;
    private final ServingState serving;
    private final Outbox outbox;
    private final ClaimHandler claims;

    /** The primary that this core has replaced. It votes for the shard until it learns of that. */
    private @Nullable KnownNode predecessor;

    private boolean awaitsPredecessor;
    private long succeeded;

    /** The last epoch in which the predecessor can have voted. */
    private long inheritedEpoch;

    public Voter(
            Settings settings,
            Clock clock,
            HostEvents events,
            NodeTable table,
            Epochs epochs,
            ServingState serving,
            Outbox outbox,
            ClaimHandler claims) {
        this.settings = settings;
        this.clock = clock;
        this.events = events;
        this.table = table;
        this.epochs = epochs;
        this.serving = serving;
        this.outbox = outbox;
        this.claims = claims;
    }

    /** Called when this core has replaced a primary. If both voted in one epoch, two candidates could get a majority. */
    void succeed(KnownNode old) {
        predecessor = old;
        succeeded = clock.now();
        awaitsPredecessor = true;
        inheritedEpoch = epochs.current();
        // Not every release announces that it has become a replica.
        outbox.send(old.outbound(), BusMessageType.PING);
    }

    /** Ends the wait when the predecessor has stepped down, or cannot be reached: the cluster then needs this vote. */
    void step() {
        if (awaitsPredecessor && predecessor != null) {
            Link link = predecessor.outbound();
            if (link == null || !link.isConnected() || predecessor.is(KnownNode.SUSPECTED_OR_FAILED)) {
                awaitsPredecessor = false;
            } else if (predecessor.isReplica() || clock.now() - succeeded > settings.nodeTimeout) {
                awaitsPredecessor = false;
                inheritedEpoch = epochs.current();
            }
        }
    }

    /** Handles a request for a vote. The requester gets an UPDATE if its view of the slots is old, and since Valkey 9.2 the reason for a refusal. */
    public void requested(KnownNode requester, Frame frame) {
        if (!table.self().isVoter()) {
            return;
        }
        step();
        Refusal refusal = refusal(requester, frame);
        if (refusal == null && claims.correct(requester, frame)) {
            refusal =
                    new Refusal(RefusalReason.STALE_CONFIG, "it claims a slot whose owner has a greater config epoch");
        }
        if (refusal == null) {
            epochs.vote(requester);
            outbox.sendVote(requester.outbound(), epochs.lastVote());
        } else if (settings.rules.reportsRefusals && requester.is(NodeFlags.AUTH_NACK_SUPPORTED)) {
            outbox.sendRefusal(requester.outbound(), frame.currentEpoch, refusal.reason());
        }
        events.notice("vote for " + requester.id() + " in epoch " + Long.toUnsignedString(frame.currentEpoch)
                + (refusal == null ? " granted" : " refused: " + refusal.text()));
    }

    /** A {@link RefusalReason} for the requester, and a text for the log. */
    private record Refusal(int reason, String text) {}

    private @Nullable Refusal refusal(KnownNode requester, Frame frame) {
        ReleaseRules rules = settings.rules;
        KnownNode primary = requester.primary();
        if (rules.waitsBeforeVoting && !serving.isPastStart()) {
            return new Refusal(RefusalReason.NOT_SAFE, "this node started less than two seconds ago");
        }
        if (Epochs.isLess(frame.currentEpoch, epochs.current())) {
            return new Refusal(
                    RefusalReason.REQ_EPOCH_OLD, "the current epoch is " + Long.toUnsignedString(epochs.current()));
        }
        if (epochs.lastVote() == epochs.current()) {
            return new Refusal(RefusalReason.ALREADY_VOTED, "this node has voted in this epoch");
        }
        if (predecessor != null
                && !predecessor.isRemoved()
                && requester != predecessor
                && (awaitsPredecessor || epochs.current() == inheritedEpoch)) {
            return new Refusal(
                    awaitsPredecessor ? RefusalReason.NOT_SAFE : RefusalReason.ALREADY_VOTED,
                    "the primary that this node has replaced can have voted in this epoch");
        }
        if (!requester.isReplica() || primary == null) {
            return new Refusal(
                    requester.isReplica() ? RefusalReason.NO_PRIMARY : RefusalReason.REQ_IS_PRIMARY,
                    "it is not a replica of a known primary");
        }
        if (primary == table.self() && !requester.canCopy(settings)) {
            return new Refusal(RefusalReason.PRIMARY_UP, "it cannot copy the data of this node");
        }
        if (!primary.hasFailed() && (frame.messageFlags & MessageFlags.FORCEACK) == 0) {
            return new Refusal(RefusalReason.PRIMARY_UP, "its primary has not failed");
        }
        boolean votedRecently = rules.limitsVotesPerPrimary
                && primary.votedTime() != 0
                && clock.now() - primary.votedTime() <= 2 * settings.nodeTimeout;
        return votedRecently
                ? new Refusal(RefusalReason.NOT_SAFE, "a replica of its primary got a vote within two node timeouts")
                : null;
    }
}

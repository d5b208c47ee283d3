package io.clusterwire.node.internal.failover;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.host.HostEvents;
import io.clusterwire.node.internal.membership.Heartbeat;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.ReplicationProgress;
import io.clusterwire.node.internal.state.Settings;
import io.clusterwire.node.internal.state.SlotOwners;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.node.internal.wire.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * A failover that an operator has requested at a replica: its primary stops writes and sends the final offset, and the
 * replica starts an election when it has reached it.
 */
public final class ManualFailover {
    /** A replica passes through the first four states in their order; FORCE leads to READY at once. */
    public enum State {
        IDLE("no failover was requested"),
        AWAITING_OFFSET("the primary has not sent its final offset"),
        CATCHING_UP("this replica has not reached the final offset of its primary"),
        READY("no majority has voted"),
        /** This core is the primary and has stopped writes. */
        PAUSED("the replica has not taken over");

        private final String missing;

        State(String missing) {
            this.missing = missing;
        }
    }

    private final Settings settings;
    private final Clock clock;
    private final HostEvents events;
    private final NodeTable table;
    private final SlotOwners owners;
    private final ReplicationProgress progress;
    private final Outbox outbox;
    private final Heartbeat heartbeat;
    private State state = State.IDLE;

    /** The time at which the failover is given up. */
    private long end;

    /** While PAUSED: the replica that takes over. */
    private @Nullable KnownNode replica;

    /** While CATCHING_UP: the final offset of the primary. */
    private long offset;

    /** The connection on which MFSTART may still wait. */
    private @Nullable Link requestedOn;

    public ManualFailover(
            Settings settings,
            Clock clock,
            HostEvents events,
            NodeTable table,
            SlotOwners owners,
            ReplicationProgress progress,
            Outbox outbox,
            Heartbeat heartbeat) {
        this.settings = settings;
        this.clock = clock;
        this.events = events;
        this.table = table;
        this.owners = owners;
        this.progress = progress;
        this.outbox = outbox;
        this.heartbeat = heartbeat;
    }

    public State state() {
        return state;
    }

    /** Starts as a replica. */
    void begin(boolean forced) {
        start(forced ? State.READY : State.AWAITING_OFFSET);
        if (!forced) {
            requestedOn = table.self().slotOwner().outbound();
            outbox.send(requestedOn, BusMessageType.MFSTART);
        }
    }

    /** Handles the request of a replica to stop writes. */
    public void requested(Link link, KnownNode requester) {
        if (table.self().isPrimary() && requester.primary() == table.self()) {
            // An empty replica has the offset 0 too, so it would count as complete.
            if (!requester.canCopy(settings) || (progress.offset() == 0 && owners.hasKeys())) {
                events.notice("manual failover to " + requester.id() + " refused: this node "
                        + (requester.canCopy(settings)
                                ? "has keys, but reports the replication offset 0"
                                : "does not replicate its data to that node"));
                return;
            }
            start(State.PAUSED);
            replica = requester;
            events.pause(clock.now() + 2 * settings.manualFailoverTimeout);
            outbox.send(link, BusMessageType.PING);
        }
    }

    private void start(State first) {
        reset();
        state = first;
        end = clock.now() + settings.manualFailoverTimeout;
    }

    /** Reads the final offset of the primary from a header, if it contains it. */
    public void observe(KnownNode sender, Frame frame) {
        if (state == State.AWAITING_OFFSET
                && sender == table.self().primary()
                && (frame.messageFlags & MessageFlags.PAUSED) != 0) {
            state = State.CATCHING_UP;
            offset = frame.replicationOffset;
        }
    }

    /** Returns whether the state has become READY. */
    boolean step() {
        if (replica != null && replica.isRemoved()) {
            reset();
        }
        if (state != State.CATCHING_UP || !progress.isUsable() || progress.offset() != offset) {
            return false;
        }
        state = State.READY;
        return true;
    }

    void tick() {
        if (state != State.IDLE && clock.now() > end) {
            events.notice("manual failover timed out: " + state.missing);
            reset();
        } else if (replica != null) {
            heartbeat.ping(replica);
        }
    }

    /** Ends the failover, completed or not. */
    void reset() {
        if (requestedOn != null) {
            requestedOn.cancel(BusMessageType.MFSTART);
            requestedOn = null;
        }
        state = State.IDLE;
        replica = null;
        events.pause(0);
    }
}

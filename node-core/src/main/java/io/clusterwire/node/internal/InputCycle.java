package io.clusterwire.node.internal;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.internal.failover.OwnRole;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.membership.Heartbeat;
import io.clusterwire.node.internal.state.CheckSchedule;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.wire.Outbox;

/** Runs the ticks, and after each input updates what depends on the state that it has changed. */
public final class InputCycle {
    private final Clock clock;
    private final CheckSchedule schedule;
    private final NodeTable table;
    private final ServingState serving;
    private final Outbox outbox;
    private final Heartbeat heartbeat;
    private final OwnRole role;

    // The outcome of the last finish.
    private int finishedVersion;
    private boolean needsEveryTick;

    public InputCycle(
            Clock clock,
            CheckSchedule schedule,
            NodeTable table,
            ServingState serving,
            Outbox outbox,
            Heartbeat heartbeat,
            OwnRole role) {
        this.clock = clock;
        this.schedule = schedule;
        this.table = table;
        this.serving = serving;
        this.outbox = outbox;
        this.heartbeat = heartbeat;
        this.role = role;
    }

    /** Runs a tick, if one is due. */
    public void tick() {
        if (schedule.isTickDue(clock.now())) {
            heartbeat.tick();
            role.tick();
            if (serving.isWaiting()) {
                serving.evaluate();
            }
        }
    }

    /** Finishes after a frame. Most frames are pings without news, on which nothing depends. */
    public void finishFrame(int type) {
        if (needsEveryTick || finishedVersion != table.version() || !BusMessageType.isPing(type)) {
            finish();
        }
    }

    public void finish() {
        do {
            if (serving.isStale()) {
                serving.evaluate();
            }
            role.step();
        } while (serving.isStale());
        table.endSuccession();
        finishedVersion = table.version();
        needsEveryTick = serving.isWaiting() || role.isWaiting();
        if (table.takeAnnouncement()) {
            outbox.broadcast(BusMessageType.PONG, null);
        }
    }

    /** Returns the time of day of the next tick that has something to do. */
    public long deadline() {
        return clock.toTimeOfDay(schedule.deadline(needsEveryTick));
    }
}

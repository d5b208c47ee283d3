package io.clusterwire.node.internal.state;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.host.HostEvents;

/** Whether the cluster serves clients, as this core sees it: {@code cluster_state} and {@code cluster_size}. */
public final class ServingState {
    private static final long START_DELAY = 2000;
    private static final long MIN_REJOIN_DELAY = 500;
    private static final long MAX_REJOIN_DELAY = 5000;

    private final Settings settings;
    private final Clock clock;
    private final HostEvents events;
    private final NodeTable table;
    private final SlotOwners owners;
    private long started;
    private int evaluated = -1;
    private boolean ok;
    private int voters;
    private boolean inMinority;
    /** When this core last was in a minority. */
    private long minorityTime;
    /** Whether only a delay keeps the state at fail. */
    private boolean waiting;

    public ServingState(Settings settings, Clock clock, HostEvents events, NodeTable table, SlotOwners owners) {
        this.settings = settings;
        this.clock = clock;
        this.events = events;
        this.table = table;
        this.owners = owners;
        started = clock.now();
    }

    /** Begins the start delay again: it is for hearing from other nodes, which a host cannot do while it loads data. */
    public void restart() {
        started = clock.now();
        if (ok && table.self().isPrimary()) {
            ok = false;
            events.changed();
        }
        evaluate();
    }

    public boolean isOk() {
        return ok;
    }

    public boolean isWaiting() {
        return waiting;
    }

    /** Whether this core has run for long enough to serve and, from Valkey 9.1 on, to vote. */
    public boolean isPastStart() {
        return clock.now() - started >= START_DELAY;
    }

    /** {@return the number of primaries with slots, failed ones included} */
    public int voters() {
        return voters;
    }

    public int majority() {
        return voters / 2 + 1;
    }

    /** Returns whether the table has changed since the last evaluation. */
    public boolean isStale() {
        return evaluated != table.version();
    }

    public void evaluate() {
        evaluated = table.version();
        voters = 0;
        int reachable = 0;
        boolean covered = owners.unowned() == 0;
        for (int i = 0; i < table.end(); i++) {
            int flags = table.flags(i);
            if (KnownNode.isVoter(flags)) {
                voters++;
                reachable += (flags & KnownNode.SUSPECTED_OR_FAILED) == 0 ? 1 : 0;
                covered &= (flags & NodeFlags.FAIL) == 0;
            }
        }
        boolean mayDelay = !ok && table.self().isPrimary();
        waiting = mayDelay && !isPastStart();
        if (waiting) {
            return;
        }
        boolean wasInMinority = inMinority;
        inMinority = reachable < majority();
        if (inMinority || wasInMinority) {
            minorityTime = clock.now();
        }
        boolean sound = !inMinority && (covered || !settings.requireFullCoverage);
        waiting = sound && mayDelay && minorityTime != 0 && clock.now() - minorityTime < rejoinDelay();
        if (ok != (sound && !waiting)) {
            ok = !ok;
            events.changed();
        }
    }

    private long rejoinDelay() {
        return Math.clamp(settings.nodeTimeout, MIN_REJOIN_DELAY, MAX_REJOIN_DELAY);
    }
}

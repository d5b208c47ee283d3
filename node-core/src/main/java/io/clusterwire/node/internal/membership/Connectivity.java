package io.clusterwire.node.internal.membership;

import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.state.CheckSchedule;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.Settings;

/**
 * Notices that this core is paused or cut off, also for less than the node timeout. For a node timeout afterwards, it
 * can have missed the move of a member, because that member's attempt to connect can last so long.
 */
final class Connectivity {
    private static final long RANDOM_PING_MILLIS = CheckSchedule.RANDOM_PING_TICKS * CheckSchedule.TICK_MILLIS;
    private static final long MAX_REPLY_MILLIS = 1000;
    /** Gossip has the time of a pong in whole seconds. */
    private static final long GOSSIP_ROUNDING_MILLIS = 1000;

    private final Settings settings;
    private final Clock clock;
    private final NodeTable table;
    private final ServingState serving;

    /** When the last frame of any member arrived. */
    private long lastFrame;
    /** When a time without any frame last ended. */
    private long silenceEnded;

    Connectivity(Settings settings, Clock clock, NodeTable table, ServingState serving) {
        this.settings = settings;
        this.clock = clock;
        this.table = table;
        this.serving = serving;
    }

    void received() {
        if (isSilent()) {
            silenceEnded = clock.now();
        }
        lastFrame = clock.now();
    }

    /** Called before a reply is recorded. A member that replies on a new connection may have restarted. */
    void answered(KnownNode member) {
        if (isOverdue(member) || (member.isAddressConfirmed() && !member.isConnected())) {
            member.interrupted(clock.now());
        }
    }

    /**
     * A member that replies to others, but not to this core, is cut off from it. One whose last pong is older than the
     * period of pings does not reply to the reporter either.
     */
    void repliedTo(KnownNode reporter, KnownNode member, long pong) {
        // A restarted reporter gives the time of its start as that of the pong, and has reconnected after it.
        boolean isReal = reporter.isConnected() && pong > reporter.interrupted();
        if (isReal && isOverdue(member) && pong > member.pingSent()) {
            member.interrupted(Math.min(pong, clock.now()));
        }
        if (isReal && clock.now() - pong > settings.nodeTimeout / 2 + replyMillis() + GOSSIP_ROUNDING_MILLIS) {
            member.silenceConfirmed(clock.now());
        }
    }

    /**
     * Whether a PING from a new address of this member would have reached the core during the last node timeout. That
     * takes a majority of voters that have replied in time. Without them, an early election would fail too.
     */
    boolean wouldHaveHeard(KnownNode member) {
        if (isSilent() || isRecent(silenceEnded) || isRecent(member.interrupted())) {
            return false;
        }
        if (!isRecent(member.dataReceived()) && !isRecent(member.silenceConfirmed())) {
            return false; // Only this core may be cut off from it: gossip does not name every member in time.
        }
        int timely = 0;
        for (int i = 0; i < table.end(); i++) {
            KnownNode voter = table.at(i);
            if (voter != null && voter != member && voter.isVoter()) {
                timely += voter == table.self() || isTimely(voter) ? 1 : 0;
            }
        }
        return timely >= serving.majority();
    }

    private boolean isTimely(KnownNode member) {
        return member.isConnected() && !isOverdue(member) && !isRecent(member.interrupted());
    }

    private boolean isSilent() {
        return lastFrame != 0 && clock.now() - lastFrame > RANDOM_PING_MILLIS + replyMillis();
    }

    private boolean isOverdue(KnownNode member) {
        return member.pingSent() != 0 && clock.now() - member.pingSent() > replyMillis();
    }

    private boolean isRecent(long time) {
        return time != 0 && clock.now() - time <= settings.nodeTimeout;
    }

    private long replyMillis() {
        return Math.min(settings.nodeTimeout / 4, MAX_REPLY_MILLIS);
    }
}

package io.clusterwire.netty.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action at a time of {@link Driver#now()}, and lets the loop read its sockets before a timeout. Used on the
 * event loop.
 *
 * <p>An alarm that rings late shows that the process or the loop has paused. Replies have arrived meanwhile, and some
 * need several reads. Other commands had not been written yet. So the alarm is postponed by a tenth of its delay.
 */
final class Alarm {
    private static final int DELAY_DIVISOR = 10;
    private static final long LONGEST_GRACE = 1_000;

    /** A loop that is always late must still time calls out. */
    private static final int MOST_POSTPONEMENTS = 3;

    private final EventLoop loop;
    private final Runnable action;

    private @Nullable Future<?> timer;
    private long dueAt = Long.MAX_VALUE;
    /** The time for which the alarm was set when it last rang. */
    private long rungFor;

    private long postponedUntil = Long.MIN_VALUE;
    private int postponements;

    /** @param action asks {@link #postpone} before it ends anything */
    Alarm(EventLoop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    /**
     * Sets the deadline. An earlier timer is kept, because that is cheaper than a new timer for each command.
     *
     * @param knownAt when the deadline was decided. One that had passed by then shows no pause
     */
    void set(long deadline, long knownAt) {
        if (deadline < dueAt && knownAt < dueAt && postponedUntil < dueAt) {
            cancel();
            dueAt = Math.max(Math.max(deadline, knownAt), postponedUntil);
            timer = loop.schedule(this::ring, dueAt - Driver.now(), TimeUnit.MILLISECONDS);
        }
    }

    private void ring() {
        rungFor = dueAt;
        dueAt = Long.MAX_VALUE;
        action.run();
    }

    /**
     * Returns true if the loop has to read first. The alarm then rings again.
     *
     * @param deadline the current one, which may be later than the one that was set
     */
    boolean postpone(long deadline, long now) {
        long grace = Math.min((now - rungFor) / DELAY_DIVISOR, LONGEST_GRACE);
        boolean readsFirst = grace > 0 ? postponements < MOST_POSTPONEMENTS : postponements == 0 && deadline <= now;
        if (!readsFirst || loop.isShuttingDown()) {
            postponements = 0;
            return false;
        }
        postponements++;
        postponedUntil = now + grace;
        dueAt = Long.MAX_VALUE;
        set(postponedUntil, now); // Also without a grace period, the loop polls its sockets before a new timer.
        return true;
    }

    void cancel() {
        if (timer != null && !loop.isShutdown()) {
            timer.cancel(false);
        }
    }
}

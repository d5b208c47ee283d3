package io.clusterwire.netty.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action after a deadline and one more poll of the sockets, so that a reply that has arrived does not become a
 * timeout. Used on the event loop.
 *
 * <p>An alarm that is seconds late shows that the process has paused. Some replies then need several reads, and some
 * commands have not been written yet. So one grace period comes before the poll.
 */
final class Alarm {
    private static final long PAUSE_MILLIS = 2_000;

    /** Short, because retries and the timeouts of new calls wait too. */
    private static final long GRACE_MILLIS = 100;

    private final EventLoop loop;
    private final LongSupplier clock;
    private final Runnable action;

    private @Nullable Future<?> timer;
    private long dueAt = Long.MAX_VALUE;

    /** @param clock returns the time of the deadlines, in milliseconds */
    Alarm(EventLoop loop, LongSupplier clock, Runnable action) {
        this.loop = loop;
        this.clock = clock;
        this.action = action;
    }

    /**
     * Sets the deadline. An earlier timer is kept, because that is cheaper than a new timer for each command. So is a
     * timer that is due, whose wait must not start again.
     */
    void set(long deadline) {
        if (deadline < dueAt && clock.getAsLong() < dueAt) {
            cancel();
            long now = clock.getAsLong();
            dueAt = Math.max(deadline, now); // A deadline that is set in the past shows no pause.
            timer = loop.schedule(this::wake, dueAt - now, TimeUnit.MILLISECONDS);
        }
    }

    private void wake() {
        if (clock.getAsLong() - dueAt < PAUSE_MILLIS) {
            ringAfterPoll();
        } else {
            timer = loop.schedule(this::ringAfterPoll, GRACE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** The loop polls before it runs a new timer. With a delay, a second pause could end that poll without a read. */
    private void ringAfterPoll() {
        timer = loop.schedule(this::ring, 0, TimeUnit.MILLISECONDS);
    }

    private void ring() {
        dueAt = Long.MAX_VALUE;
        action.run();
    }

    void cancel() {
        if (timer != null && !loop.isShutdown()) {
            timer.cancel(false);
        }
    }
}

package io.clusterwire.examples.proxy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Runs an action at the earliest deadline that was set. */
final class Alarm {
    private final EventLoop loop;
    private final Runnable action;
    private @Nullable Future<?> timer;
    private long dueAt = Long.MAX_VALUE;

    Alarm(EventLoop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    /** Keeps an earlier timer, which is cheaper than a new timer for each command. */
    void set(long deadline) {
        if (deadline < dueAt) {
            if (timer != null) {
                timer.cancel(false);
            }
            dueAt = deadline;
            timer = loop.schedule(this::ringAfterPoll, deadline - CoreDriver.now(), MILLISECONDS);
        }
    }

    /** The loop polls its sockets before a new timer. So a pause does not turn received replies into timeouts. */
    private void ringAfterPoll() {
        timer = loop.schedule(this::ring, 0, MILLISECONDS);
    }

    private void ring() {
        dueAt = Long.MAX_VALUE;
        action.run();
    }
}

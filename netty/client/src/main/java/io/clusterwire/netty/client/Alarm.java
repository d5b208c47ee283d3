package io.clusterwire.netty.client;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs an action no later than a time of {@link Driver#now()}. Used on the event loop. */
final class Alarm {
    private final EventLoop loop;
    private final Runnable action;

    private @Nullable Future<?> timer;
    private long dueAt = Long.MAX_VALUE;

    Alarm(EventLoop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    /** Sets the deadline. An earlier timer is kept, because that is cheaper than a new timer for each command. */
    void set(long deadline) {
        if (deadline < dueAt) {
            cancel();
            dueAt = deadline;
            timer = loop.schedule(this::ring, deadline - Driver.now(), TimeUnit.MILLISECONDS);
        }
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

package io.clusterwire.it.support;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures stalls of the machine with a thread of its own. The client's latency cannot show them, because a stall in
 * the client would then excuse itself. Thread-safe.
 */
public final class StallWatch implements AutoCloseable {
    private static final long TICK_MILLIS = 10;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private long lastTick = System.nanoTime();
    private long longestGap;

    @SuppressWarnings("FutureReturnValueIgnored") // A tick cannot fail.
    public StallWatch() {
        thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void tick() {
        long now = System.nanoTime();
        longestGap = Math.max(longestGap, now - lastTick);
        lastTick = now;
    }

    /** Returns the longest time since the start or the last {@link #reset} in which the thread did not run. */
    public synchronized Duration longest() {
        // After a stall, the caller may run before the thread does.
        return Duration.ofNanos(Math.max(longestGap, System.nanoTime() - lastTick));
    }

    /** Forgets the stalls that have ended. */
    public synchronized void reset() {
        longestGap = 0;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

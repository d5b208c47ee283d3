package io.clusterwire.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits until a condition holds. */
public final class Await {

    private static final long POLL_NANOS = Duration.ofMillis(10).toNanos();

    private Await() {}

    /**
     * Checks the condition repeatedly until it holds. An exception counts as "not yet".
     *
     * @param what the condition in words, for the error message
     * @param limit the longest time to wait
     * @param condition returns quickly, without waiting itself
     * @throws IllegalStateException if the condition does not hold in time, with its last exception as the cause
     */
    public static void until(String what, Duration limit, Callable<Boolean> condition) {
        long start = System.nanoTime();
        Exception last = null;
        do {
            try {
                last = null;
                if (condition.call()) {
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + what, e);
            } catch (Exception e) {
                last = e;
            }
            LockSupport.parkNanos(POLL_NANOS);
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting for " + what);
            }
        } while (System.nanoTime() - start < limit.toNanos());
        throw new IllegalStateException("waited " + limit.toMillis() + " ms for " + what, last);
    }
}

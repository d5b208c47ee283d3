package io.clusterwire.examples.client;

/**
 * Holds the core's timers back for one grace period after a pause of the process, because the replies that have arrived
 * meanwhile may need many reads. Not thread-safe.
 */
final class Pauses {
    private static final long PAUSE_MILLIS = 2_000;

    /** Short, because retries and the timeouts of new calls wait too. */
    private static final long GRACE_MILLIS = 100;

    private long lastCheck;
    private long graceEnd;

    Pauses(long now) {
        lastCheck = now;
        graceEnd = now;
    }

    /** Returns whether timers may run. It is called between polls, with the time in milliseconds. */
    boolean allowTimers(long now) {
        // A grace period is not extended: a client that is always late must still time calls out.
        if (now - lastCheck >= PAUSE_MILLIS && lastCheck >= graceEnd) {
            graceEnd = now + GRACE_MILLIS;
        }
        lastCheck = now;
        return now >= graceEnd;
    }
}

package io.clusterwire.examples.client;

/**
 * Holds the core's timers back after a pause of the process, so that the replies that have arrived meanwhile are read
 * before their calls time out. That may take many reads, so it allows a tenth of the pause. Not thread-safe.
 */
final class Pauses {
    /** Well above the time of one poll of the sockets. */
    private static final long SHORTEST_PAUSE = 30;

    private static final long LONGEST_GRACE = 1_000;

    /** A client that is always late must still time calls out. */
    private static final int MOST_IN_A_ROW = 3;

    private long lastCheck;
    private long graceEnd;
    private int inARow;

    Pauses(long now) {
        lastCheck = now;
        graceEnd = now;
    }

    /** Returns whether timers may run. It is called between polls, with the time in milliseconds. */
    boolean allowTimers(long now) {
        long gap = now - lastCheck;
        lastCheck = now;
        if (gap >= SHORTEST_PAUSE && inARow < MOST_IN_A_ROW) {
            inARow++;
            graceEnd = Math.max(graceEnd, now + Math.min(gap / 10, LONGEST_GRACE));
        }
        if (now < graceEnd) {
            return false;
        }
        inARow = 0;
        return true;
    }
}

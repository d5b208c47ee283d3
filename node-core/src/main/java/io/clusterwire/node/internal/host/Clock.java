package io.clusterwire.node.internal.host;

/**
 * The time of a core in milliseconds. It follows the time of day of the host but never decreases, so that durations stay
 * valid when the clock of the host is set back. On both scales 0 means never.
 */
public final class Clock {
    /** Twelve days. A longer step is shortened to it, so that repeated jumps do not overflow packed times. */
    private static final long MAX_STEP = 1L << 30;

    private long now;

    /** How far this clock is ahead of the time of day. */
    private long lead;

    public Clock(long timeOfDay) {
        now = timeOfDay;
    }

    public void advanceTo(long timeOfDay) {
        now = Math.max(now, Math.min(timeOfDay + lead, now + MAX_STEP));
        lead = now - timeOfDay;
    }

    public long now() {
        return now;
    }

    /** Converts a time for the wire or the host. */
    public long toTimeOfDay(long time) {
        return time == 0 ? 0 : Math.max(1, time - lead);
    }

    /** Converts a time from the wire or the host. */
    public long fromTimeOfDay(long timeOfDay) {
        return timeOfDay == 0 ? 0 : timeOfDay + lead;
    }
}

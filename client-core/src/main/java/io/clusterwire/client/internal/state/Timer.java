package io.clusterwire.client.internal.state;

/** Something that is due at a time, once. Scheduled in {@link Timers}. */
public abstract class Timer {
    /** Milliseconds on the clock of the host. */
    long dueAt;

    /** Index in the heap of {@link Timers}; negative if not scheduled. */
    int position = -1;

    /** A timer that acts by itself. Re-entry is impossible: the engine runs timers while no part is running. */
    public interface Action {
        /** The time has come. The timer is no longer scheduled. */
        void due();
    }

    /** {@return when the timer is due; {@link Timers#NEVER} if it is not scheduled} */
    public final long dueAt() {
        return isScheduled() ? dueAt : Timers.NEVER;
    }

    public final boolean isScheduled() {
        return position >= 0;
    }
}

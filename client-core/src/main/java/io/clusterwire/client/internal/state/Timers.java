package io.clusterwire.client.internal.state;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The current time and everything that is due later: a binary heap, the earliest first. */
public final class Timers {
    /** The time of what is never due. */
    public static final long NEVER = Long.MAX_VALUE;

    private @Nullable Timer[] heap = new Timer[64];
    private int size;
    private long now;

    public Timers(long now) {
        this.now = now;
    }

    /** {@return the time of the last input, in milliseconds} */
    public long now() {
        return now;
    }

    /** Sets the clock. It never runs backwards: an earlier time is ignored. */
    public void setNow(long time) {
        now = Math.max(now, time);
    }

    /** {@return the time after a number of milliseconds, which may be {@link #NEVER}} */
    public long in(long millis) {
        // The clock of the host may have any origin, also a negative one.
        return millis == NEVER || now > NEVER - millis ? NEVER : now + millis;
    }

    /** {@return when the next timer is due, or {@link #NEVER}} */
    public long deadline() {
        Timer first = heap[0];
        return first == null ? NEVER : first.dueAt;
    }

    /** Removes and returns the earliest timer that is due; null if none is. */
    public @Nullable Timer takeDue() {
        Timer first = heap[0];
        if (first == null || first.dueAt > now) {
            return null;
        }
        cancel(first);
        return first;
    }

    /** Schedules a timer, or moves it to another time. At {@link #NEVER} it is only cancelled. */
    public void schedule(Timer timer, long at) {
        if (at == NEVER) {
            cancel(timer);
            return;
        }
        timer.dueAt = at;
        if (!timer.isScheduled()) {
            if (size == heap.length) {
                heap = Arrays.copyOf(heap, 2 * size);
            }
            timer.position = size++;
        }
        place(timer);
    }

    public void cancel(Timer timer) {
        int position = timer.position;
        if (position < 0) {
            return;
        }
        timer.position = -1;
        Timer last = at(--size);
        heap[size] = null;
        if (last != timer) {
            last.position = position;
            place(last);
        }
    }

    /** Moves a timer up or down from its position to where it belongs. */
    private void place(Timer timer) {
        int index = timer.position;
        while (index > 0 && at((index - 1) >> 1).dueAt > timer.dueAt) {
            index = put(at((index - 1) >> 1), index);
        }
        for (int child = 2 * index + 1; child < size; child = 2 * index + 1) {
            if (child + 1 < size && at(child + 1).dueAt < at(child).dueAt) {
                child++;
            }
            if (at(child).dueAt >= timer.dueAt) {
                break;
            }
            index = put(at(child), index);
        }
        put(timer, index);
    }

    /** Puts a timer into the heap and returns its last position. */
    private int put(Timer timer, int index) {
        int last = timer.position;
        heap[index] = timer;
        timer.position = index;
        return last;
    }

    @SuppressWarnings("NullAway") // Only positions below the size are read.
    private Timer at(int index) {
        return heap[index];
    }
}

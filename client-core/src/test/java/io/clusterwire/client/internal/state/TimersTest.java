package io.clusterwire.client.internal.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimersTest {
    private final Timers timers = new Timers(0);
    private final List<Long> due = new ArrayList<>();

    private Timer timer() {
        return new Timer() {};
    }

    private void run() {
        for (Timer timer = timers.takeDue(); timer != null; timer = timers.takeDue()) {
            due.add(timer.dueAt);
        }
    }

    /** The heap grows, and timers are moved and cancelled at all its places. */
    @Test
    void runsTimersByTime() {
        SplittableRandom random = new SplittableRandom(1);
        List<Timer> all = Stream.generate(this::timer).limit(200).toList();
        for (int i = 0; i < 1000; i++) {
            Timer timer = all.get(random.nextInt(all.size()));
            if (random.nextInt(4) == 0) {
                timers.cancel(timer);
            } else {
                timers.schedule(timer, random.nextLong(500));
            }
        }
        List<Long> expected = all.stream()
                .filter(Timer::isScheduled)
                .map(timer -> timer.dueAt)
                .sorted()
                .toList();
        while (timers.deadline() != Timers.NEVER) {
            timers.setNow(timers.deadline());
            run();
        }
        assertEquals(expected, due);
    }

    @Test
    void runsATimerAtItsTimeAndNotBefore() {
        timers.schedule(timer(), 10);
        timers.setNow(9);
        run();
        assertEquals(List.of(), due);
        timers.setNow(10);
        run();
        assertEquals(List.of(10L), due);
    }

    @Test
    void cancelsWhatIsNeverDue() {
        Timer timer = timer();
        timers.schedule(timer, 10);
        timers.schedule(timer, Timers.NEVER);
        assertFalse(timer.isScheduled());
        assertEquals(Timers.NEVER, timers.deadline());
    }

    @Test
    void addsTimesWithoutOverflow() {
        timers.setNow(5);
        timers.setNow(3);
        assertEquals(15, timers.in(10), "the clock does not run backwards");
        assertEquals(Timers.NEVER, timers.in(Timers.NEVER));
        assertEquals(Timers.NEVER, timers.in(Timers.NEVER - 4));
        assertEquals(Timers.NEVER - 1, timers.in(Timers.NEVER - 6));
    }
}

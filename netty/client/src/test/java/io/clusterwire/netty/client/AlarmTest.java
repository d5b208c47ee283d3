package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the turns of a loop in virtual time. A real loop polls its sockets once in each turn. */
class AlarmTest {
    private static final long DEADLINE = 500;

    private final EmbeddedChannel timers = new EmbeddedChannel();

    /** The added nanosecond keeps a timer from running in the turn that has set it. */
    private final EventLoop loop = new DefaultEventLoop() {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return timers.eventLoop().schedule(task, unit.toNanos(delay) + 1, TimeUnit.NANOSECONDS);
        }
    };

    private long now;
    private int rings;
    private final Alarm alarm = new Alarm(loop, () -> now, () -> rings++);

    @BeforeEach
    void setAlarm() {
        timers.freezeTime();
        alarm.set(DEADLINE);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 100, 1_999})
    void shouldRingOneTurnAfterTheDeadline(long late) {
        turns(DEADLINE - 1, 0, 0, 1 + late);
        assertRingsAfter(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000, 3_600_000})
    void shouldAllow100MillisAndOneTurnAfterAPause(long late) {
        turns(DEADLINE + late, 99, 0, 0, 1);
        assertRingsAfter(0);
    }

    @Test
    void shouldAllowOneGracePeriodIfEachTurnIsAPause() {
        turns(10_000, 10_000);
        assertRingsAfter(10_000);
    }

    @Test
    void shouldNotTakeADeadlineInThePastForAPause() {
        alarm.set(-10_000);
        turns(0);
        assertRingsAfter(0);
    }

    @Test
    void shouldNotWaitAgainForAnEarlierDeadline() {
        turns(DEADLINE);
        alarm.set(0);
        assertRingsAfter(0);
    }

    @Test
    void shouldKeepItsGracePeriodForAnEarlierDeadline() {
        turns(10_000);
        alarm.set(0);
        turns(0, 0, 100);
        assertRingsAfter(0);
    }

    @Test
    void shouldRingOnlyForTheEarliestDeadlineUntilItIsSetAgain() {
        alarm.set(100);
        alarm.set(200);
        turns(100);
        assertRingsAfter(0);

        turns(DEADLINE, 0, 0);
        alarm.set(now + 100);
        turns(100);
        assertRingsAfter(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, DEADLINE, 10_000})
    void shouldNotRingAfterItIsCancelled(long cancelledAt) {
        turns(cancelledAt);
        alarm.cancel();
        turns(10_000, 10_000, 10_000);
        assertThat(rings).isZero();
    }

    /** Runs one turn for each duration in milliseconds. */
    private void turns(long... durations) {
        for (long millis : durations) {
            now += millis;
            timers.advanceTimeBy(TimeUnit.MILLISECONDS.toNanos(millis) + 1, TimeUnit.NANOSECONDS);
            timers.runScheduledPendingTasks();
        }
    }

    private void assertRingsAfter(long lastTurn) {
        assertThat(rings).as("rings before the last turn").isZero();
        turns(lastTurn);
        assertThat(rings).isOne();
        rings = 0;
    }
}

package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.node.internal.state.CheckSchedule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first tick is at 1000 ms, others follow every 100 ms. */
class CheckScheduleTest {
    private final CheckSchedule schedule = new CheckSchedule(1000);

    @ParameterizedTest
    @CsvSource({"0, 1000", "1000, 1000", "1001, 1100", "1100, 1100", "1101, 1200", "1750, 1800"})
    void shouldCheckANodeAtTheFirstTickThatIsNotEarlier(long wanted, long tick) {
        schedule.check(3, wanted);
        assertThat(schedule.deadline(false)).isEqualTo(tick);
        for (long now = 1000; now < tick; now += 100) {
            schedule.advance(now);
            assertThat(schedule.takeDue(0)).isEqualTo(-1);
        }
        assertThat(schedule.isTickDue(tick - 1)).isFalse();
        assertThat(schedule.isTickDue(tick)).isTrue();
        schedule.advance(tick);
        assertThat(schedule.takeDue(0)).isEqualTo(3);
        assertThat(schedule.takeDue(4)).isEqualTo(-1);
    }

    @Test
    void shouldPingARandomNodeEveryTenTicks() {
        StringBuilder pings = new StringBuilder();
        for (int tick = 1; tick <= 30; tick++) {
            assertThat(schedule.deadline(true)).isEqualTo(900 + 100 * tick);
            schedule.advance(900 + 100 * tick);
            pings.append(schedule.takeRandomPing() ? tick + " " : "");
        }
        assertThat(pings).hasToString("10 20 30 ");
    }
}

package io.clusterwire.client.internal.state;

import static io.clusterwire.client.internal.state.Purpose.KEYS;
import static io.clusterwire.client.internal.state.Purpose.MESSAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.internal.state.Circuit.Speed;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What opens and closes a breaker. A number among the events lets milliseconds pass. */
class CircuitBreakerTest {
    private static final Trouble TROUBLE = Trouble.temporary("trouble");
    private static final long TIMEOUT = 500;

    private final NodeHealth health = new NodeHealth();
    private final CircuitBreaker<String> breaker = new CircuitBreaker<>(health);
    private long now;

    private void report(String events) {
        for (String event : events.split(" ", -1)) {
            switch (event) {
                case "error" -> breaker.refused(KEYS, false, TROUBLE, now);
                case "write-error" -> breaker.refused(KEYS, true, TROUBLE, now);
                case "late" -> breaker.answeredLate(KEYS, true, 2 * TIMEOUT, now);
                case "slow" -> breaker.served(KEYS, true, 2 * TIMEOUT, Speed.SLOW, now);
                case "fast" -> breaker.served(KEYS, true, 1, Speed.FAST, now);
                case "published" -> breaker.served(MESSAGES, false, 1, Speed.FAST, now);
                case "lost", "lost-one" -> {
                    health.connectionFailed(TROUBLE, false, false, now, new SplittableRandom(1));
                    breaker.connectionFailed(TROUBLE, event.equals("lost-one"), now);
                }
                case "loading", "tryagain" -> {
                    health.refused(TROUBLE, now);
                    breaker.repliedWithError(event.equals("tryagain"));
                }
                case "given-up" -> breaker.stayedSilent(TROUBLE, false, now - 1_000, now);
                case "reconnected" -> breaker.connectionOpened(true, false);
                case "opened-second" -> breaker.connectionOpened(true, true);
                case "opened-exclusive" -> breaker.connectionOpened(false, false);
                case "silent" -> {
                    health.countOverdue(1);
                    breaker.fellSilent();
                }
                default -> now += Long.parseLong(event);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        error 999 error,                    KEYS,     false
        error 1000 error 1500,              KEYS,     true
        error 1000 error 1501,              KEYS,     false
        error 1000 error reconnected,       KEYS,     false
        error 1000 error opened-second,     KEYS,     true
        error 1000 error opened-exclusive,  KEYS,     true
        late,                               KEYS,     false
        late 1000 late,                     KEYS,     true
        late 1000 fast late,                KEYS,     false
        late 1000 slow,                     KEYS,     true
        slow 1000 late,                     KEYS,     false
        error 1000 late,                    KEYS,     true
        write-error 1000 late,              KEYS,     false
        lost-one 1000 lost-one,             KEYS,     false
        given-up,                           KEYS,     true
        lost 1000 lost,                     KEYS,     true
        lost 1000 lost,                     MESSAGES, true
        lost 1000 lost published,           MESSAGES, false
        lost 1000 lost published,           OTHER,    true
        lost 1000 lost fast,                MESSAGES, false
        lost 1000 lost fast,                OTHER,    false
        """)
    void judgesARead(String events, Purpose purpose, boolean isOpen) {
        report(events);
        Circuit<String> circuit = breaker.circuit(purpose);

        assertThat(circuit.fails(true, now + TIMEOUT, now, now) && circuit.hasCurrentFailure(now))
                .isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # events,        connected, cut off, keeps failing, fails all calls
        lost,                false,   false,         false, false
        lost lost,           false,   true,          false, false
        lost 1000 lost,      true,    false,         true,  false
        lost 1000 lost 1501, false,   true,          true,  true
        lost 1000 lost 1501, true,    false,         false, false
        silent,              false,   true,          false, true
        silent fast,         true,    false,         false, false
        """)
    void judgesTheNode(String events, boolean isConnected, boolean isCutOff, boolean keepsFailing, boolean failsAll) {
        report(events);

        assertThat(breaker.isCutOff(isConnected, now)).isEqualTo(isCutOff);
        assertThat(breaker.keepsFailing(isConnected, now)).isEqualTo(keepsFailing);
        assertThat(breaker.failsAllCalls(isConnected, now)).isEqualTo(failsAll);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        loading 1000 loading,                        true
        loading 1000 loading opened-second,          false
        loading 1000 loading opened-second loading,  true
        tryagain 1000 tryagain,                      false
        tryagain 1000 tryagain loading,              true
        tryagain 1000 tryagain lost-one,             true
        """)
    void judgesAnOutageByItsLastEvent(String events, boolean keepsFailing) {
        report(events);

        assertThat(breaker.keepsFailing(true, now)).isEqualTo(keepsFailing);
    }

    @Test
    void givesTheConnectionThatWasGivenUpAsTheCause() {
        report("late given-up");

        assertThat(breaker.cause()).isSameAs(TROUBLE);
    }

    @Test
    void givesNoOldErrorAsTheCauseOfASilence() {
        report("error");
        assertThat(breaker.cause()).isSameAs(TROUBLE);

        report("silent");
        assertThat(breaker.cause()).isNull();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # events,       first,    second,   served,   recovers
        0,              MESSAGES, MESSAGES, MESSAGES, true
        0,              MESSAGES, MESSAGES, KEYS,     true
        0,              MESSAGES, MESSAGES, OTHER,    false
        0,              KEYS,     MESSAGES, MESSAGES, false
        late 1000 late, KEYS,     KEYS,     KEYS,     false
        """)
    void logsTheRecoveryOfWhatHasFailedFast(
            String events, Purpose first, Purpose second, Purpose served, boolean recovers) {
        report(events);

        assertThat(breaker.markOpen(first)).isTrue();
        assertThat(breaker.markOpen(second)).isFalse();
        assertThat(breaker.markClosed(served, now)).isEqualTo(recovers);
    }
}

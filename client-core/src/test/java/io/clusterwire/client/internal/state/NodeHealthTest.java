package io.clusterwire.client.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts of a node's health and circuit breaker. A number among the events lets milliseconds pass. */
class NodeHealthTest {
    private static final Trouble TROUBLE = Trouble.temporary("trouble");

    private final NodeHealth health = new NodeHealth();
    private final Silence silence = new Silence(health);
    private final CircuitBreaker<String> breaker = new CircuitBreaker<>(health);
    private long now;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        reply,                     mayConnect isUsable isPreferred
        error 999,                 mayConnect isUsable isPreferred
        error 1000 error reply,    mayConnect isUsable isPreferred
        error 1000 error 6001,     mayConnect isUsable isPreferred
        lost,                      ''
        lost 50,                   mayConnect isUsable
        lost lost,                 isUnreachable
        lost lost 999,             mayConnect isUnreachable isUsable
        lost lost 1000,            mayConnect isUnreachable isUsable isUnavailable keepsFailing
        lost lost 1000 opened,     mayConnect isUnreachable isUsable isUnavailable
        error 1000,                mayConnect isUsable isPreferred isUnavailable
        tryagain 1000 tryagain,    mayConnect isUsable isPreferred isUnavailable
        error 1000 error 1500,     mayConnect isUsable isPreferred isUnavailable keepsFailing
        error 1000 error 1501,     mayConnect isUsable isPreferred isUnavailable
        error 1000 error 6000,     mayConnect isUsable isPreferred isUnavailable
        loading 999,               mayConnect
        1000 overdue,              mayConnect isSilent hangs isUnavailable
        error 1000 error overdue,  mayConnect isSilent hangs isUnavailable
        1000 overdue closed 4999,  mayConnect hangs isUnavailable keepsFailing
        1000 overdue closed 5000,  mayConnect isUsable isPreferred isUnavailable keepsFailing
        """)
    void judgesTheEvents(String events, String expected) {
        for (String event : events.split(" ", -1)) {
            switch (event) {
                case "reply" -> health.answered(true, false, now);
                case "error", "tryagain" -> {
                    health.refused(TROUBLE, now);
                    breaker.repliedWithError(event.equals("tryagain"));
                }
                case "lost" -> {
                    health.connectionFailed(TROUBLE, false, false, now, new SplittableRandom(1));
                    breaker.connectionFailed(TROUBLE, false, now);
                }
                case "opened" -> breaker.connectionOpened(true, false);
                case "loading" -> health.servesNoReads(now);
                case "overdue" -> silence.setOverdue(true);
                case "closed" -> {
                    breaker.stayedSilent(TROUBLE, false, silence.since(), now);
                    silence.end(now);
                }
                default -> now += Long.parseLong(event);
            }
        }

        Map<String, Boolean> predicates = Map.of(
                "mayConnect", health.mayConnect(now),
                "isUsable", health.isUsable(now),
                "isPreferred", health.isPreferred(now),
                "isUnreachable", health.isUnreachable(),
                "isSilent", health.isSilent(),
                "hangs", breaker.hangs(now),
                "isUnavailable", health.isUnavailable(now),
                "keepsFailing", breaker.keepsFailing(false, now));
        assertThat(predicates.keySet().stream().filter(predicates::get))
                .containsExactlyInAnyOrder(expected.isEmpty() ? new String[0] : expected.split(" ", -1));
    }
}

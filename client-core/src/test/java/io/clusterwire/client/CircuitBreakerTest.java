package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One scenario for each rule of the circuit breaker that steady traffic does not show. The slots a and d belong to A. A
 * node is silent unless it is given an answer.
 */
class CircuitBreakerTest {
    private static final ClientOptions OPTIONS =
            ClientOptions.DEFAULT.withFailFast(true).withTimeout(Duration.ofMillis(500));
    private static final CallOptions USUAL = CallOptions.DEFAULT;
    private static final CallOptions LONG_WAIT = USUAL.withTimeout(Duration.ofMinutes(1));
    private static final CallOptions AT_A = USUAL.withNode(InetSocketAddress.createUnresolved("A", 1));
    private static final String DOWN = "-CLUSTERDOWN The cluster is down";
    private static final String LOADING = "-LOADING data";

    private Scenario scenario = new Scenario(OPTIONS).run();

    private void answer(String reply, String... commands) {
        Stream.of(commands).forEach(command -> scenario.nodes.answerWith(command, reply));
    }

    private boolean failsFast(String command, CallOptions options) {
        scenario.takeDecisions();
        return scenario.call(command, options).takeDecisions().contains(command + " failed: fast");
    }

    private void assertRefused(String command, CallOptions options) {
        assertThat(failsFast(command, options)).as("%s fails fast", command).isTrue();
    }

    private void assertAccepted(String command, CallOptions options) {
        assertThat(failsFast(command, options)).as("%s fails fast", command).isFalse();
    }

    private CallOptions inSession(String slot) {
        return LONG_WAIT.withSession(scenario.core.openSession(SlotHash.slot(slot)));
    }

    private void cancel(String command) {
        scenario.core.cancel(command, scenario.now);
        scenario.run();
    }

    private void crash(String... nodes) {
        scenario.refusing.addAll(List.of(nodes));
        Stream.of(nodes).forEach(scenario::disconnect);
    }

    /** Lets a command get an error for two seconds. It is the probe then. */
    private void keepRefusing(String command, String error) {
        answer(error, command);
        scenario.call(command, LONG_WAIT).after(2_000);
    }

    /** Lets three replies of A take 800 ms each. No call is left. */
    private void answerLate() {
        answer("+x", "GET a1", "GET d1");
        scenario.delayReplies("A", 800);
        repeat(3, "GET a1", USUAL);
    }

    private void repeat(int times, String command, CallOptions options) {
        for (int i = 0; i < times; i++) {
            scenario.call(command, options).after(800);
        }
    }

    @Test
    void refusesDbsizeAtASilentNodeAfterTheTimeoutOfTheProbe() {
        scenario.call("SET a1 x", USUAL).after(1_100);

        assertRefused("DBSIZE", USUAL);
    }

    @Test
    void refusesDbsizeAtASlowNodeOnlyWhileTheProbeWaits() {
        answerLate();
        scenario.call("SET a1 x", USUAL);
        assertRefused("DBSIZE", USUAL);

        scenario.after(600);
        assertAccepted("DBSIZE", USUAL);
    }

    @Test
    void acceptsASubscriptionWhileNoNodeIsReachable() {
        crash("A", "A2", "B", "C");
        Stream.of("GET a1", "GET b1", "GET c1").forEach(command -> scenario.call(command, LONG_WAIT));
        scenario.after(3_000);

        assertRefused("EVAL x 0", USUAL);
        assertAccepted("SUBSCRIBE news", USUAL);
    }

    @Test
    void refusesACommandWithoutKeysAtANodeThatRefusesKeys() {
        keepRefusing("GET a1", LOADING);

        assertRefused("EVAL x 0", AT_A);
        assertAccepted("INFO", AT_A);
        assertAccepted("SCRIPT KILL", AT_A);
    }

    @Test
    void takesARefusedWatchAsTheProbeForKeys() {
        answer(DOWN, "WATCH d1");
        scenario.call("WATCH d1", inSession("d")).after(2_000);

        assertRefused("GET a1", USUAL);
    }

    @Test
    void takesAnUnansweredWatchAsTheProbeOnlyForWatch() {
        answerLate();
        scenario.call("WATCH d1", inSession("d").withTimeout(OPTIONS.timeout()));

        assertRefused("WATCH a1", inSession("a").withTimeout(OPTIONS.timeout()));
        assertAccepted("GET a1", USUAL);
    }

    @Test
    void takesAnyCallOnASilentConnectionAsTheProbe() {
        scenario.call("GET a1", USUAL);
        scenario.blocksOutput = true;
        scenario.call("GET d1", USUAL).after(1_100);

        assertRefused("GET d2", USUAL);
    }

    @Test
    void needsANewProbeAfterTheOldOneWasRedirected() {
        keepRefusing("GET a1", LOADING);
        answer("later", "GET a1");
        scenario.after(450);
        assertRefused("GET d1", USUAL);

        scenario.nodes.own("a", "B");
        scenario.nodes.reply("A", "-MOVED a B");
        assertAccepted("GET d1", USUAL);
    }

    /** The late replies are two seconds apart, and those to INFO keep the connection from being silent. */
    @Test
    void staysOpenWhileTheNextLateReplyIsOnItsWay() {
        answer("+x", "GET a1", "INFO");
        scenario.delayReplies("A", 2_500);
        int accepted = 0;
        for (; scenario.now < 20_000; scenario.after(100)) {
            scenario.call("INFO", AT_A);
            boolean isRefused = failsFast("GET a1", USUAL.withTimeout(Duration.ofSeconds(2)));
            accepted += scenario.now >= 10_000 && !isRefused ? 1 : 0;
        }

        assertThat(accepted).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"GET d1, true", "BLPOP d1 5, false"})
    void staysOpenWhileCallsWithLongTimeoutsAreSlowUnlessTheyBlock(String command, boolean isOpen) {
        answer("+x", command, "PING");
        answerLate();
        for (int i = 0; i < 8; i++) {
            scenario.call(command, LONG_WAIT).after(1_000);
        }

        assertAccepted("GET a1", USUAL);
        assertThat(failsFast("GET a2", USUAL)).isEqualTo(isOpen);
    }
}

package io.clusterwire.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Refusals end after an outage, whatever becomes of the calls that wait. */
class FailFastRecoveryTest {
    enum Fault {
        CRASHED,
        LOADING,
        HALF_OPEN
    }

    enum Waiter {
        STAYS,
        TIMES_OUT,
        IS_CANCELLED
    }

    static List<Arguments> outages() {
        List<Arguments> outages = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (Waiter waiter : Waiter.values()) {
                outages.add(Arguments.of(fault, waiter, false));
                if (fault != Fault.LOADING) {
                    outages.add(Arguments.of(fault, waiter, true));
                }
            }
        }
        return outages;
    }

    @ParameterizedTest
    @MethodSource("outages")
    void servesConcurrentCallsAgain(Fault fault, Waiter waiter, boolean hasSuccessor) {
        Duration timeout = Duration.ofMillis(waiter == Waiter.TIMES_OUT ? 20 : 60_000);
        Scenario scenario =
                new Scenario(ClientOptions.DEFAULT.withFailFast(true).withTimeout(timeout)).run();
        if (fault == Fault.CRASHED) {
            scenario.refusing.add("A");
            scenario.disconnect("A");
        } else if (fault == Fault.LOADING) {
            scenario.nodes.answerWith("GET a1", "-LOADING data");
        }
        keepCalling(scenario, waiter, 4_000);
        scenario.call("GET a1", CallOptions.DEFAULT).call("GET d1", CallOptions.DEFAULT);
        scenario.expect(List.of("also GET d1 failed: fast"));
        letWait(scenario, waiter);

        scenario.nodes.answerWith("GET a1", "+x");
        scenario.nodes.answerWith("PING", "+PONG");
        if (hasSuccessor) {
            scenario.nodes.own("a", "A2");
            scenario.nodes.own("d", "A2");
        } else {
            scenario.refusing.clear();
        }
        keepCalling(scenario, waiter, hasSuccessor ? 3_000 : 7_000);
        scenario.expect(List.of("also GET a1 = x"));

        String owner = hasSuccessor ? "A2" : "A";
        scenario.call("GET d1", CallOptions.DEFAULT).call("GET d2", CallOptions.DEFAULT);
        scenario.expect(List.of(owner + ": GET d1", owner + ": GET d2"));
    }

    @Test
    void acceptsAllMessagesAsSoonAsARestartedNodeIsConnected() {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT.withFailFast(true)).run();
        scenario.nodes.answerWith("PUBLISH a x", ":0");
        scenario.refusing.add("A");
        scenario.disconnect("A");
        scenario.call("GET d1", CallOptions.DEFAULT).after(2_000);
        scenario.refusing.clear();
        while (!scenario.takeDecisions().contains("A: GET d1")) {
            scenario.after(10);
        }

        scenario.nodes.answerWith("PUBLISH a x", "later");
        scenario.call("PUBLISH a x", CallOptions.DEFAULT).call("PUBLISH a x", CallOptions.DEFAULT);
        scenario.expect(List.of("A: PUBLISH a x", "A: PUBLISH a x"));
    }

    private static void keepCalling(Scenario scenario, Waiter waiter, long millis) {
        for (long end = scenario.now + millis; scenario.now < end; ) {
            scenario.call("GET a1", CallOptions.DEFAULT);
            letWait(scenario, waiter);
        }
    }

    private static void letWait(Scenario scenario, Waiter waiter) {
        if (waiter == Waiter.IS_CANCELLED) {
            scenario.core.cancel("GET a1", scenario.now);
        }
        scenario.run().after(100);
    }
}

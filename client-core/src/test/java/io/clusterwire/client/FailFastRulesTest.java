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
class FailFastRulesTest {
    private static final ClientOptions OPTIONS =
            ClientOptions.DEFAULT.withFailFast(true).withTimeout(Duration.ofMillis(500));
    private static final CallOptions USUAL = CallOptions.DEFAULT;
    private static final CallOptions LONG_WAIT = USUAL.withTimeout(Duration.ofMinutes(1));
    private static final CallOptions AT_A = USUAL.withNode(InetSocketAddress.createUnresolved("A", 1));
    private static final CallOptions AT_B = USUAL.withNode(InetSocketAddress.createUnresolved("B", 1));
    private static final String DOWN = "-CLUSTERDOWN The cluster is down";
    private static final String LOADING = "-LOADING data";

    private Scenario scenario = new Scenario(OPTIONS).run();

    private void answer(String reply, String... commands) {
        Stream.of(commands).forEach(command -> scenario.nodes.answerWith(command, reply));
    }

    private boolean failsFast(String command, CallOptions options) {
        return failsFast(command, options, 0);
    }

    private boolean failsFast(String command, CallOptions options, int session) {
        scenario.takeDecisions();
        return scenario.call(command, options, session).takeDecisions().contains(command + " failed: fast");
    }

    private void assertRefused(String command, CallOptions options) {
        assertThat(failsFast(command, options)).as("%s fails fast", command).isTrue();
    }

    private void assertAccepted(String command, CallOptions options) {
        assertThat(failsFast(command, options)).as("%s fails fast", command).isFalse();
    }

    private int session(String slot) {
        return scenario.core.openSession(SlotHash.slot(slot));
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

    @ParameterizedTest
    @ValueSource(strings = {"SET a1 x", "BLPOP a1 0", "FLUSHALL"})
    void refusesAScanBehindAWriteAtASilentNodeUnlessItNamesAnotherNode(String write) {
        answer("+OK", "B: FLUSHALL", "C: FLUSHALL");
        answer("later", "PING");
        scenario.call(write, LONG_WAIT).after(1_100);

        assertRefused("SCAN 0", USUAL);
        assertRefused("SCAN 0", AT_A);
        assertAccepted("SCAN 0", AT_B);
    }

    @Test
    void acceptsAScanThatWaitsForNoWriteAtTheFailingNode() {
        keepRefusing("GET a1", LOADING);
        scenario.call("SET b1 x", USUAL);

        assertAccepted("SCAN 0", USUAL);
        scenario.nodes.reply("B", "+OK");
        scenario.expect(List.of("also B: SCAN 0"));
    }

    @Test
    void acceptsTheNextPageOfAScan() {
        answer("*2|$1|7|*0", "SCAN 0");
        String page = scenario.call("SCAN 0", USUAL).takeDecisions().get(0);
        keepRefusing("SET a1 x", LOADING);

        assertRefused("SCAN 0", USUAL);
        scenario.call("SCAN " + page.substring(page.indexOf('[') + 1, page.indexOf(", [")), USUAL);
        scenario.expect(List.of("B: SCAN 7"));
    }

    @Test
    void takesTheAwaitedWriteAsTheProbeForAScan() {
        crash("A");
        scenario.call("SET a1 x", LONG_WAIT).call("GET d1", USUAL).after(3_000);

        assertRefused("SCAN 0", USUAL);
    }

    @Test
    void refusesAScanBehindALateWriteOnlyWhileAProbeWaitsAndItsTimeIsTooShort() {
        answerLate();
        scenario.call("SET a1 x", USUAL).after(600);
        assertAccepted("SCAN 0", USUAL);

        scenario.call("GET d1", USUAL);
        assertRefused("SCAN 0", USUAL);
        assertAccepted("SCAN 0", LONG_WAIT);
    }

    @Test
    void refusesAScanOfAFailingReplicaBehindAWriteAtItsPrimary() {
        CallOptions atReplica = LONG_WAIT.withNode(InetSocketAddress.createUnresolved("A2", 1));
        crash("A", "A2");
        scenario.call("SET a1 x", LONG_WAIT).call("ECHO x", atReplica).after(3_000);

        assertRefused("SCAN 0", atReplica);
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
        scenario.call("WATCH d1", LONG_WAIT, session("d")).after(2_000);

        assertRefused("GET a1", USUAL);
    }

    @Test
    void takesAnUnansweredWatchAsTheProbeOnlyForWatch() {
        answerLate();
        scenario.call("WATCH d1", LONG_WAIT.withTimeout(OPTIONS.timeout()), session("d"));

        assertThat(failsFast("WATCH a1", LONG_WAIT.withTimeout(OPTIONS.timeout()), session("a")))
                .isTrue();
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

    @Test
    void acceptsADbsizeThatHasTheTimeForASlowNode() {
        answerLate();
        scenario.call("SET a1 x", USUAL);

        assertAccepted("DBSIZE", LONG_WAIT);
    }

    @Test
    void acceptsDbsizeAfterAPause() {
        answerLate();
        scenario.after(1_600).call("SET a1 x", USUAL);

        assertAccepted("DBSIZE", USUAL);
    }

    @ParameterizedTest
    @CsvSource({"A B, EVAL x 0", "A B, EVAL_RO x 0", "A B C, ECHO x"})
    void acceptsACommandWithoutKeysWhileOneNodeCanServeIt(String crashed, String command) {
        answer("+x", "GET c1");
        crash(crashed.split(" ", -1));
        Stream.of("GET a1", "GET b1", "GET c1").forEach(probe -> scenario.call(probe, LONG_WAIT));
        scenario.after(3_000);

        assertAccepted(command, USUAL);
    }

    @Test
    void acceptsAllCallsUntilTheTopologyIsKnown() {
        scenario = new Scenario(OPTIONS);
        crash("A");
        scenario.after(3_000).call("EVAL x 0", LONG_WAIT);

        assertAccepted("EVAL y 0", USUAL);
    }

    @Test
    void takesAWriteAsTheProbeForReplicaReads() {
        scenario = new Scenario(OPTIONS.withReadRule(ReadRule.REPLICA_PREFERRED)).run();
        crash("A", "A2");
        scenario.call("GET a1", LONG_WAIT).call("SET d1 x", LONG_WAIT).after(3_000);
        cancel("GET a1");

        assertRefused("GET a2", USUAL);
    }

    @Test
    void refusesReplicaReadsIfAllNodesOfTheShardAreSlow() {
        scenario = new Scenario(OPTIONS.withReadRule(ReadRule.REPLICA_PREFERRED)).run();
        answer("+x", "GET a1");
        scenario.call("GET a1", USUAL);
        scenario.delayReplies("A", 600);
        scenario.delayReplies("A2", 600);
        repeat(10, "GET a1", USUAL);

        assertAccepted("GET a1", USUAL);
        assertRefused("GET d1", USUAL);
    }

    @Test
    void refusesACallForANamedReplica() {
        CallOptions atReplica = LONG_WAIT.withNode(InetSocketAddress.createUnresolved("A2", 1));
        crash("A2");
        scenario.call("ECHO x", atReplica).after(2_000);

        assertRefused("ECHO y", atReplica);
    }

    @Test
    void refusesPublishAtTheBusyNodeThatReplacesASilentOne() {
        scenario.call("SET d1 x", LONG_WAIT).after(6_000);
        keepRefusing("PUBLISH a x", "-BUSY script");

        assertThat(scenario.takeDecisions()).doesNotContain("PUBLISH a x failed: fast");
        assertRefused("PUBLISH a y", USUAL);
    }

    @Test
    void refusesPublishThatWouldWaitForASilentPrimary() {
        scenario.call("MSET a1 x a2 x", LONG_WAIT).after(6_000);

        assertRefused("PUBLISH a x", USUAL);
    }

    @Test
    void acceptsPublishBehindACommandThatALoadingNodeRefuses() {
        keepRefusing("GET a1", LOADING);

        assertAccepted("PUBLISH a x", USUAL);
    }

    private void leaveSpareConnection() {
        answer("+x", "BLPOP d9 1");
        scenario.call("BLPOP d9 1", USUAL);
    }

    @Test
    void trustsNoSpareConnectionOfASilentNode() {
        leaveSpareConnection();
        scenario.call("GET a1", USUAL).after(1_100);

        assertRefused("BLPOP d1 1", USUAL);
    }

    @Test
    void givesASessionTheSpareConnectionOfANodeWithErrors() {
        leaveSpareConnection();
        keepRefusing("GET a1", "-CLUSTERDOWN Hash slot not served");

        assertThat(failsFast("GET d1", LONG_WAIT, session("d"))).isFalse();
    }

    @Test
    void opensConnectionsToANodeThatServesKeysBesideASilentConnection() {
        answer("+x", "GET a1");
        scenario.call("INCR d1", LONG_WAIT, session("d")).after(1_100);
        scenario.call("GET a1", USUAL).after(1_000).call("BLPOP a2 1", USUAL);

        assertAccepted("BLPOP a3 1", USUAL);
    }

    @Test
    void refusesACallThatWouldWaitForAnotherOnesConnection() {
        answer("-ERR max number of clients reached", "A: HELLO 3");
        scenario.call("BLPOP d1 0", USUAL).after(2_000);

        assertRefused("GET d2", USUAL);
    }

    @Test
    void acceptsAllPartsOfTheProbeAtASilentNode() {
        answer("later", "INFO");
        scenario.call("INFO", AT_A).after(1_100);

        assertAccepted("MGET a1 d1", USUAL);
        assertRefused("GET a2", USUAL);
    }

    @Test
    void ignoresTheErrorsOfItsOwnCommands() {
        scenario.call("BLPOP a1 0", USUAL);
        answer("-BUSY script", "PING");
        scenario.after(10_100).call("GET d1", USUAL).call("ECHO x", AT_A);

        assertAccepted("ECHO y", AT_A);
    }

    @Test
    void ignoresUnknownScripts() {
        answer("-NOSCRIPT No matching script.", "EVALSHA 0 1 a1");
        repeat(3, "EVALSHA 0 1 a1", USUAL);
        scenario.call("GET d1", USUAL);

        assertAccepted("GET d2", USUAL);
    }

    @Test
    void staysOpenAfterAReport() {
        answer(LOADING, "ECHO x");
        answer("+text", "INFO");
        scenario.call("ECHO x", AT_A.withTimeout(Duration.ofMinutes(1))).after(2_000);
        scenario.call("INFO", AT_A);

        assertRefused("ECHO y", AT_A);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shortensTheBackoffOnlyIfItIsTurnedOn(boolean isOn) {
        scenario = new Scenario(OPTIONS.withFailFast(isOn)).run();
        keepRefusing("GET a1", LOADING);
        scenario.nodes.showsGreetings = true;
        int pauses = 0;
        for (int i = 0; i < 50; i++) {
            pauses += scenario.after(410).takeDecisions().contains("A: GET a1") ? 0 : 1;
        }

        assertThat(pauses == 0).isEqualTo(isOn);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shortensTheBackoffOfConnectionsOnlyIfItIsTurnedOn(boolean isOn) {
        scenario = new Scenario(OPTIONS.withFailFast(isOn)).run();
        scenario.refusing.add("A");
        scenario.call("BLPOP a1 0", LONG_WAIT);
        int pauses = 0;
        for (int i = 0; i < 30; i++) {
            pauses += scenario.after(1_010).takeDecisions().contains("open A") ? 0 : 1;
        }

        assertThat(pauses == 0).isEqualTo(isOn);
    }

    @Test
    void staysOpenAfterTheReplyToItsOwnCommand() {
        answer("+OK", "WATCH d1", "UNWATCH");
        int session = scenario.core.openSession(SlotHash.slot("d"));
        scenario.call("WATCH d1", USUAL, session);
        answer(LOADING, "ECHO x");
        scenario.call("ECHO x", AT_A.withTimeout(Duration.ofMinutes(1))).after(2_000);
        scenario.core.closeSession(session);
        scenario.run();

        assertRefused("ECHO y", AT_A);
    }

    @Test
    void closesForMessagesAfterAnyFinalReply() {
        keepRefusing("PUBLISH a x", "-BUSY script");
        answer("-NOPERM no permissions to access a channel", "PUBLISH a x");
        scenario.after(450).call("PUBLISH a y", USUAL);

        assertAccepted("PUBLISH a z", USUAL);
    }

    @Test
    void staysOpenAfterALateErrorThatNeededNoKey() {
        keepRefusing("GET a1", LOADING);
        cancel("GET a1");
        answer("-OOM command not allowed", "SET d1 x");
        scenario.delayReplies("A", 600);
        scenario.call("SET d1 x", USUAL).after(600).call("GET d2", LONG_WAIT);

        assertRefused("GET d3", LONG_WAIT);
    }

    @Test
    void logsNoRecoveryWhileRepliesTakeASecond() {
        scenario.call("GET a1", LONG_WAIT).after(1_100);
        assertRefused("GET a2", USUAL);
        scenario.nodes.reply("A", "+x");

        List<String> log = new ArrayList<>();
        scenario.core.reportFaults(log::add, log::add);
        assertThat(log).containsExactly("commands for A:1 fail fast: it is silent");
    }
}

package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Only a timely reply that shows that a node serves keys ends its failing state, and a node that serves keys in time is
 * not refused. The replies are those of Valkey 9.1 and Redis 8.8 in each state.
 */
class FailFastEvidenceTest {
    private static final ClientOptions OPTIONS =
            ClientOptions.DEFAULT.withFailFast(true).withTimeout(Duration.ofMillis(500));
    private static final CallOptions USUAL = CallOptions.DEFAULT;
    private static final CallOptions LONG_WAIT = USUAL.withTimeout(Duration.ofMinutes(1));
    private static final CallOptions SHORT_WAIT = USUAL.withTimeout(Duration.ofMillis(1));
    private static final int SLOT_D = SlotHash.slot("d");
    private static final String DOWN = "-CLUSTERDOWN The cluster is down";

    private Scenario scenario = new Scenario(OPTIONS).run();

    private void answer(String reply, String... commands) {
        Stream.of(commands).forEach(command -> scenario.nodes.answerWith(command, reply));
    }

    /** Runs a step every 50 ms, and forgets the earlier decisions. */
    private void repeat(long millis, Runnable step) {
        scenario.takeDecisions();
        for (long end = scenario.now + millis; scenario.now < end; scenario.after(50)) {
            step.run();
        }
    }

    /** Runs a step for four seconds, and returns the decisions of the next ten seconds, which have 200 steps. */
    private List<String> lasting(Runnable step) {
        repeat(4_000, step);
        repeat(10_000, step);
        return scenario.takeDecisions();
    }

    private static void assertMostlyRefused(List<String> decisions, String command) {
        assertThat(Collections.frequency(decisions, command + " failed: fast"))
                .as(summary(decisions))
                .isGreaterThan(150);
    }

    private static void assertAllAnswered(List<String> decisions, String command) {
        assertThat(decisions.stream()
                        .filter(line -> line.startsWith(command + " = "))
                        .count())
                .as(summary(decisions))
                .isEqualTo(200);
    }

    private static String summary(List<String> decisions) {
        return decisions.stream()
                .collect(Collectors.groupingBy(line -> line, Collectors.counting()))
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '/', textBlock = """
        -CLUSTERDOWN The cluster is down / PUBLISH d x   / :0
        -CLUSTERDOWN The cluster is down / SPUBLISH d1 x / :0
        -LOADING data                    / PUBLISH d x   / :0
        -LOADING data                    / SPUBLISH d1 x / :0
        """)
    void publishesWhileItRefusesKeys(String error, String command, String reply) {
        answer(error, "GET a1");
        answer(reply, command);

        List<String> decisions = lasting(() -> scenario.call(command, USUAL).call("GET a1", USUAL));

        assertMostlyRefused(decisions, "GET a1");
        assertAllAnswered(decisions, command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '/', textBlock = """
        PING                         / +PONG
        INFO                         / +text
        DBSIZE                       / :0
        EVAL x 0                     / :1
        MULTI; SPUBLISH d1 x; EXEC   / *1|:0
        GET d1                       / -NOPERM no permissions to access a key
        GET d1                       / -ERR wrong number of arguments
        GET d1                       / -ERR unknown command 'GET'
        EVAL x 1 d1                  / -ERR Can not execute the command on a stale replica
        SET d1 x                     / -OOM command not allowed
        SET d1 x                     / -NOREPLICAS Not enough good replicas to write.
        FCALL f 1 d1                 / -BUSY Valkey is busy running a module command
        """)
    void isNotMisledByOtherReplies(String command, String reply) {
        answer(DOWN, "GET a1");
        answer("+OK", "MULTI", "SPUBLISH d1 x");
        answer(reply, command.endsWith("EXEC") ? "EXEC" : command);
        CallOptions atTheNode = USUAL.withSlot(SLOT_D);

        assertMostlyRefused(lasting(() -> scenario.call(command, atTheNode).call("GET a1", USUAL)), "GET a1");
    }

    @Test
    void isNotMisledByWatch() {
        answer("-LOADING data", "GET a1");
        answer("+OK", "WATCH d1", "UNWATCH");

        List<String> decisions = lasting(() -> {
            scenario.core.closeSession(watch());
            scenario.call("GET a1", USUAL);
        });

        assertMostlyRefused(decisions, "GET a1");
    }

    private int watch() {
        int session = scenario.core.openSession(SLOT_D);
        scenario.call("WATCH d1", USUAL, session);
        return session;
    }

    @Test
    void refusesSessionsWhileTheClusterIsDown() {
        answer(DOWN, "WATCH d1");
        answer("+OK", "UNWATCH");

        assertMostlyRefused(lasting(() -> scenario.core.closeSession(watch())), "WATCH d1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+x",
                "-WRONGTYPE wrong kind of value",
                "-LIMITED by a script",
                "-ERR no such key",
                "-NOGROUP no such group",
                "-BUSYGROUP the group exists",
                "-BUSYKEY the key exists"
            })
    void endsWithAReplyThatNeededTheKey(String reply) {
        answer(DOWN, "GET a1");
        assertMostlyRefused(lasting(() -> scenario.call("GET a1", USUAL)), "GET a1");
        scenario.after(500);

        answer(reply, "GET a1");
        scenario.call("GET a1", USUAL).takeDecisions();
        scenario.call("GET d1", USUAL).call("GET d2", USUAL).expect(List.of("A: GET d1", "A: GET d2"));
    }

    @Test
    void refusesOnlyWritesWhileTheClusterAcceptsReads() {
        answer(DOWN + " and only accepts read commands", "SET a1 x");
        answer("+x", "GET d1");
        repeat(3_000, () -> scenario.call("SET a1 x", USUAL));

        List<String> decisions = lasting(() -> scenario.call("SET a1 x", USUAL).call("GET d1", USUAL));

        assertMostlyRefused(decisions, "SET a1 x");
        assertAllAnswered(decisions, "GET d1");
    }

    @Test
    void servesOtherSlotsWhileOneIsNotServed() {
        answer("-CLUSTERDOWN Hash slot not served", "GET a1");
        answer("+x", "GET d1");
        scenario.call("GET a1", LONG_WAIT).after(3_000);

        assertAllAnswered(lasting(() -> scenario.call("GET d1", USUAL)), "GET d1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET a1", "SET a1 x", "MGET a1 d1", "MULTI; INCR a1; EXEC", "PUBLISH a x"})
    void refusesCallsWhoseRepliesComeTooLate(String command) {
        answer("+OK", "GET a1", "SET a1 x", "MULTI", "INCR a1", "EXEC", "PUBLISH a x");
        answer("*1|+x", "MGET a1", "MGET d1");
        answer("+PONG", "PING");
        scenario.delayReplies("A", 800);
        assertMostlyRefused(lasting(() -> scenario.call(command, USUAL)), command);

        scenario.delayReplies("A", 0);
        assertAllAnswered(lasting(() -> scenario.call(command, USUAL)), command);
    }

    @Test
    void servesCallsThatHaveTheTimeForASlowNode() {
        answer("+x", "GET a1", "GET d1");
        scenario.delayReplies("A", 800);

        List<String> decisions = lasting(() -> scenario.call("GET a1", USUAL).call("GET d1", LONG_WAIT));

        assertMostlyRefused(decisions, "GET a1");
        assertAllAnswered(decisions, "GET d1");
    }

    @Test
    void servesCallsAsSoonAsASlowNodeIsFastEnoughForThem() {
        CallOptions patient = USUAL.withTimeout(Duration.ofMillis(800));
        answer("+x", "GET a1");
        answer("+PONG", "PING");
        scenario.delayReplies("A", 900);
        assertMostlyRefused(lasting(() -> scenario.call("GET a1", patient)), "GET a1");

        scenario.delayReplies("A", 600);
        repeat(2_500, () -> scenario.call("GET a1", patient));
        repeat(10_000, () -> scenario.call("GET a1", patient));

        assertAllAnswered(scenario.takeDecisions(), "GET a1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-OOM command not allowed", "-MISCONF Errors writing to the AOF file"})
    void refusesCallsWhoseErrorsComeTooLate(String error) {
        answer(error, "SET a1 x");
        answer("+PONG", "PING");
        scenario.delayReplies("A", 800);
        assertMostlyRefused(lasting(() -> scenario.call("SET a1 x", USUAL)), "SET a1 x");

        scenario.delayReplies("A", 20);
        assertAllAnswered(lasting(() -> scenario.call("SET a1 x", USUAL)), "SET a1 x");
    }

    @Test
    void letsNoShortTimeoutLockOutOtherCalls() {
        answer("+x", "GET a1", "GET d1", "GET d2");
        scenario.delayReplies("A", 20);
        repeat(3_000, () -> scenario.call("GET a1", SHORT_WAIT));

        List<String> decisions = lasting(
                () -> scenario.call("GET a1", SHORT_WAIT).call("GET d1", USUAL).call("GET d2", USUAL));

        assertThat(decisions).noneMatch(line -> line.endsWith("fast"));
        assertAllAnswered(decisions, "GET d2");
    }

    @Test
    void letsNoShortTimeoutProlongAnOutage() {
        answer(DOWN, "GET a1");
        lasting(() -> scenario.call("GET a1", USUAL));
        scenario.after(500);

        answer("+x", "GET a1", "GET d1");
        scenario.delayReplies("A", 20);
        scenario.call("GET a1", SHORT_WAIT).after(50);
        repeat(10_000, () -> scenario.call("GET a1", SHORT_WAIT).call("GET d1", USUAL));

        assertAllAnswered(scenario.takeDecisions(), "GET d1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP d1 0", "SSUBSCRIBE d1", "WATCH d1"})
    void usesTheSharedConnectionWhileNewOnesAreRefused(String command) {
        answer("+x", "GET a1");
        answer("-ERR max number of clients reached", "A: HELLO 3");
        int session = scenario.core.openSession(SLOT_D);
        scenario.call(command, LONG_WAIT, command.startsWith("WATCH") ? session : 0);
        scenario.call("GET d1", LONG_WAIT).after(3_000);
        scenario.call("BLPOP a2 0", USUAL).expect(List.of("also BLPOP a2 0 failed: fast"));

        repeat(10_000, () -> scenario.call("GET a1", USUAL));

        assertAllAnswered(scenario.takeDecisions(), "GET a1");
    }

    @Test
    void usesTheSharedConnectionWhileAnotherOneIsSilent() {
        answer("+x", "GET a1");
        int session = scenario.core.openSession(SLOT_D);
        scenario.call("INCR d1", LONG_WAIT, session).after(1_000);
        scenario.call("GET d1", USUAL).expect(List.of("also GET d1 failed: fast"));

        scenario.call("GET a1", USUAL).expect(List.of("GET a1 = x"));
        scenario.call("GET a2", USUAL).call("GET a3", USUAL).expect(List.of("A: GET a2", "A: GET a3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUBLISH a x", "SPUBLISH a1 x", "ECHO x", "EVAL x 0"})
    void refusesWhatAnyNodeCouldServeIfNoneIsReachable(String command) {
        answer(":0", command);
        for (String node : List.of("A", "A2", "B", "C")) {
            scenario.refusing.add(node);
            scenario.disconnect(node);
        }
        assertMostlyRefused(lasting(() -> scenario.call(command, USUAL)), command);

        scenario.refusing.clear();
        scenario.after(5_000);
        assertAllAnswered(lasting(() -> scenario.call(command, USUAL)), command);
    }

    @Test
    void publishesAtTheLastReachableNode() {
        answer(":0", "PUBLISH a x");
        for (String node : List.of("A", "B", "C")) {
            scenario.refusing.add(node);
            scenario.disconnect(node);
        }

        assertThat(lasting(() -> scenario.call("PUBLISH a x", USUAL)))
                .contains("PUBLISH a x = :0")
                .doesNotContain("PUBLISH a x failed: fast");
    }

    @Test
    void refusesPublishAtABusyNode() {
        answer("-BUSY script", "PUBLISH a x");

        assertMostlyRefused(lasting(() -> scenario.call("PUBLISH a x", USUAL)), "PUBLISH a x");
    }

    @Test
    void refusesReplicaReadsWhileTheClusterIsDown() {
        scenario = new Scenario(OPTIONS.withReadRule(ReadRule.REPLICA_PREFERRED)).run();
        answer(DOWN, "GET a1");

        assertMostlyRefused(lasting(() -> scenario.call("GET a1", USUAL)), "GET a1");
    }

    @Test
    void readsFromThePrimaryOfASlowReplica() {
        scenario = new Scenario(OPTIONS.withReadRule(ReadRule.REPLICA_PREFERRED)).run();
        answer("+x", "GET a1");
        scenario.delayReplies("A2", 800);

        assertThat(lasting(() -> scenario.call("GET a1", USUAL)))
                .doesNotContain("GET a1 failed: fast")
                .filteredOn("GET a1 = x"::equals)
                .hasSizeGreaterThan(150);
    }
}

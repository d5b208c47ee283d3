package io.clusterwire.client;

import static io.clusterwire.client.CallOptions.DEFAULT;

import io.clusterwire.slot.SlotHash;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Conversations in which one missing condition would lose, repeat or reorder a write. See {@link Scenario}. */
class WriteOrderTest {
    private static final CallOptions ALWAYS = DEFAULT.withResendRule(ResendRule.ALWAYS);
    private static final String KILL = "A: CLIENT KILL ID 1 ADDR me:1";

    private Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();

    private void expect(String... decisions) {
        scenario.expect(List.of(decisions));
    }

    private void send(String node, String command, CallOptions options) {
        scenario.call(command, options);
        expect(node + ": " + command);
    }

    private void hold(String command) {
        scenario.call(command, DEFAULT);
        expect();
    }

    private void reply(String node, String reply, String... decisions) {
        scenario.nodes.reply(node, reply);
        expect(decisions);
    }

    @Test
    void sendsNoLaterWriteBeforeALostOneIsRepeated() {
        send("A", "SET a1 1", DEFAULT);
        scenario.disconnect("A");
        expect(KILL);
        hold("SET a1 2");
        reply("A", ":1", "A: SET a1 1", "A: SET a1 2");
    }

    @Test
    void doesNotRepeatAWriteAfterALaterOneThatMayHaveRun() {
        send("A", "SET a1 1", DEFAULT);
        send("A", "INCR a1", DEFAULT);
        scenario.disconnect("A");
        expect("INCR a1 failed: CONNECTION_LOST?", KILL);
        hold("SET a1 2");
        reply("A", ":1", "SET a1 1 failed: overtaken?", "A: SET a1 2");
    }

    @Test
    void repeatsWithoutAKillIfTheCallerAlwaysAllowsIt() {
        send("A", "INCR a1", ALWAYS);
        scenario.disconnect("A");
        expect(KILL);
        reply("A", "-NOPERM x", "A: INCR a1");
    }

    @Test
    void repeatsWhatABlockedCommandMayHaveTakenIfTheCallerAlwaysAllowsIt() {
        send("A", "BZPOPMIN a1 0", DEFAULT);
        send("A", "ZUNIONSTORE a1 1 a2", ALWAYS);
        reply("A", "*1|+x", "BZPOPMIN a1 0 = [x]");
        scenario.disconnect("A");
        expect(KILL);
        reply("A", ":1", "A: ZUNIONSTORE a1 1 a2");
    }

    @Test
    void failsALostWriteAtOnceIfTheConnectionForTheKillIsRefused() {
        send("A", "SET a1 1", DEFAULT);
        scenario.nodes.answerWith("A: HELLO 3", "-WRONGPASS x");
        scenario.disconnect("A");
        expect("also SET a1 1 failed: CONNECTION_LOST?");
    }

    @Test
    void doesNotRepeatAWriteAtTheNewOwnerWhileTheOldOneMayStillExecuteIt() {
        scenario.after(6_000);
        send("A", "SET a1 1", DEFAULT);
        scenario.nodes.own("a", "B");
        scenario.disconnect("A").after(9_999);
        expect("no B: SET a1 1");
        scenario.after(1);
        expect("also SET a1 1 failed: CONNECTION_LOST?");
    }

    @Test
    void waitsASecondBeforeItRepeatsAWriteAtTheSuccessor() {
        scenario.after(6_000);
        send("A", "SET a1 1", DEFAULT);
        scenario.nodes.own("a", "A2");
        scenario.nodes.own("d", "A2");
        scenario.refusing.add("A");
        scenario.disconnect("A").after(999);
        expect("no A2: SET a1 1");
        scenario.after(101);
        expect("also A2: SET a1 1");
    }

    @Test
    void movesAWrittenReadOnlyOnce() {
        scenario = new Scenario(ClientOptions.DEFAULT.withReadRule(ReadRule.REPLICA_PREFERRED));
        scenario.nodes.own("b", "B B2 B3");
        scenario.run();
        send("B2", "GET b1", DEFAULT);
        scenario.after(4_000);
        expect("B3: GET b1");
    }

    @Test
    void keepsAWaitingCommandUntilAllEarlierOnesAreAnswered() {
        send("A", "SET a1 1", DEFAULT);
        send("A", "SET a2 2", DEFAULT);
        hold("BLPOP a3 0");
        reply("A", "+OK", "SET a1 1 = OK");
        reply("A", "+OK", "SET a2 2 = OK", "A: BLPOP a3 0");
    }

    @Test
    void remembersAWriteAndAReadWithSeveralKeysWhenAnotherCommandEnds() {
        send("A", "SET a5 x", DEFAULT);
        send("A", "MSET a1 1 a2 1", DEFAULT);
        send("A", "MGET a3 a4", DEFAULT);
        reply("A", "+OK", "SET a5 x = OK");
        hold("SET a1 2");
        reply("A", "+OK", "MSET a1 1 a2 1 = OK", "A: SET a1 2");
    }

    private void flushWhileCIsSilent() {
        scenario.nodes.answerWith("FLUSHALL", "+OK");
        scenario.nodes.answerWith("C: FLUSHALL", "later");
        send("C", "FLUSHALL", DEFAULT);
        hold("SET a1 x");
        scenario.after(1_000);
        expect("C: PING", "A: SET a1 x");
    }

    @Test
    void letsNoWritePassAFlushAtANodeThatMayImportFromTheSilentOne() {
        flushWhileCIsSilent();
        scenario.nodes.answerWith("ASKING", "+OK");
        reply("A", "-ASK a N");
        reply("C.1", "+OK", "FLUSHALL = OK", "N: SET a1 x");
    }

    @Test
    void letsAWritePassAFlushAtAnotherPrimary() {
        flushWhileCIsSilent();
        scenario.nodes.answerWith("ASKING", "+OK");
        reply("A", "-ASK a B", "B: SET a1 x");
    }

    @Test
    void letsNoWritePassAFlushAtTheSilentNodeThatImportsItsSlot() {
        flushWhileCIsSilent();
        scenario.nodes.answerWith("ASKING", "+OK");
        reply("A", "-ASK a C");
    }

    @Test
    void letsNoWriteOfASessionPassAFlushAtTheSilentNode() {
        flushWhileCIsSilent();
        scenario.call("SET c1 x", DEFAULT, scenario.core.openSession(SlotHash.slot("c")));
        expect();
        reply("C.1", "+OK", "FLUSHALL = OK", "C: SET c1 x");
    }
}

package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node closes the connection each time that it gets one command, as a server does at its buffer limits. */
class OversizedCommandTest {
    private final List<String> decisions = new ArrayList<>();
    private Scenario client;

    private void start(ClientOptions options) {
        client = new Scenario(options).run();
        client.showsMessages = true;
        client.nodes.answerWith("GET d1", "+x");
        client.nodes.answerWith("SET d1 x", "+OK");
    }

    /** Lets time pass, while the nodes close their connections a millisecond after they get the command. */
    private void closeAt(String command, long millis) {
        for (long end = client.now + millis; client.now < end; ) {
            List<String> latest = client.takeDecisions();
            decisions.addAll(latest);
            client.after(1);
            latest.stream()
                    .filter(decision -> decision.endsWith(": " + command))
                    .forEach(decision -> client.disconnect(decision.split(":", 2)[0]));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET a1, PRIMARY, false",
        "GET a1, PRIMARY, true",
        "GET a1, REPLICA_PREFERRED, true",
        "GET a1, REPLICA_ONLY, true",
        "XREAD BLOCK 1 STREAMS a1 0, PRIMARY, true"
    })
    void servesRareCallsAtOnceAndRetriesWithBackoff(String command, ReadRule reads, boolean failsFast) {
        start(ClientOptions.DEFAULT.withReadRule(reads).withFailFast(failsFast));
        client.call(command, CallOptions.DEFAULT);
        for (int i = 1; i <= 7; i++) {
            closeAt(command, 4_001);
            client.call("GET d1", CallOptions.DEFAULT);
            closeAt(command, 10);
            assertThat(Collections.frequency(decisions, "GET d1 = x")).isEqualTo(i);
        }
        closeAt(command, 3_000);
        assertThat(decisions)
                .filteredOn(decision -> decision.endsWith(": " + command))
                .hasSizeBetween(10, 100);
        assertThat(decisions)
                .filteredOn(decision -> decision.contains(" failed: "))
                .singleElement()
                .asString()
                .contains(command + " failed: TIMEOUT", "client-output-buffer-limit");
    }

    @Test
    void letsWritesOvertakeACommandForAllKeys() {
        start(ClientOptions.DEFAULT);
        client.nodes.answerWith("KEYS *", "*0");
        client.nodes.answerWith("A: KEYS *", "later");
        client.call("KEYS *", CallOptions.DEFAULT);
        for (int i = 0; i < 40; i++) {
            client.call(i == 10 ? "SET d1 x" : "GET d1", CallOptions.DEFAULT);
            closeAt("KEYS *", 50);
        }
        assertThat(decisions)
                .contains("SET d1 x = OK")
                .anyMatch(decision -> decision.startsWith("KEYS * failed: overtaken"));
    }

    @Test
    void followsAFailoverIfTheNodeWasAtFault() {
        start(ClientOptions.DEFAULT);
        client.nodes.answerWith("A2: GET a1", "+x");
        client.call("GET a1", CallOptions.DEFAULT);
        closeAt("GET a1", 1_000);
        client.call("GET d1", CallOptions.DEFAULT);
        closeAt("GET a1", 12_000);
        client.nodes.own("a", "A2");
        client.nodes.own("d", "A2");
        closeAt("GET a1", 7_000);
        assertThat(decisions).contains("GET d1 = x", "GET a1 = x");
    }

    @Test
    void sendsALaterPipelineAtFullSpeed() {
        start(ClientOptions.DEFAULT);
        client.call("GET a1", CallOptions.DEFAULT).disconnect("A").disconnect("A");
        client.after(100).nodes.reply("A", "+x");
        client.after(10_000).takeDecisions();
        for (int i = 0; i < 100; i++) {
            client.call("GET a" + i, CallOptions.DEFAULT);
        }
        assertThat(client.takeDecisions()).hasSize(100);
    }

    @Test
    void retriesACommandAtOnceThatHadBlockedForLong() {
        start(ClientOptions.DEFAULT);
        client.nodes.answerWith("PING", "+PONG");
        client.call("XREAD BLOCK 0 STREAMS a1 0", CallOptions.DEFAULT);
        for (int i = 0; i < 10; i++) {
            client.after(60_000).takeDecisions();
            assertThat(client.disconnect("A").takeDecisions()).contains("A: XREAD BLOCK 0 STREAMS a1 0");
        }
    }
}

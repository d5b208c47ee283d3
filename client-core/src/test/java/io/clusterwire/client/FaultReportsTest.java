package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultReportsTest {
    private static final String SUBSCRIBED = ">3|+subscribe|+news|:1";

    private final Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();
    private final List<String> failures = new ArrayList<>();
    private final List<String> recoveries = new ArrayList<>();

    private void await() {
        scenario.after(70_000).core.reportFaults(failures::add, recoveries::add);
    }

    @ParameterizedTest
    @CsvSource({
        "HELLO 3, -WRONGPASS x, usual, resubscribing",
        "SUBSCRIBE news, -NOPERM x, " + SUBSCRIBED + ", resubscribing",
        "CLUSTER SLOTS, -NOPERM x, usual, reading the topology"
    })
    void reportsTheCauseOnceAndTheRecovery(String command, String error, String reply, String task) {
        scenario.nodes.answerWith("PING", "+PONG");
        scenario.nodes.answerWith("SUBSCRIBE news", SUBSCRIBED);
        scenario.call("SUBSCRIBE news", CallOptions.DEFAULT);
        await();
        assertThat(failures).isEmpty();
        scenario.nodes.answerWith(command, error);
        List.of("A", "A2", "B", "C").forEach(scenario::disconnect);
        await();
        assertThat(failures)
                .doesNotHaveDuplicates()
                .anyMatch(text -> text.startsWith(task) && text.endsWith(error.substring(1)));
        assertThat(recoveries).isEmpty();
        scenario.nodes.answerWith(command, reply);
        await();
        assertThat(recoveries).doesNotHaveDuplicates().anyMatch(text -> text.startsWith(task));
    }

    @ParameterizedTest
    @CsvSource({"denied", "wrong password", "frozen", "unreachable"})
    void neitherAwaitsNorReportsAReplicaThatLacksASubscriptionToExpiries(String fault) {
        String channel = "__keyevent@0__:expired";
        String command = "SUBSCRIBE " + channel;
        scenario.nodes.answerWith("PING", "+PONG");
        scenario.nodes.answerWith(command, ">3|+subscribe|+" + channel + "|:1");
        switch (fault) {
            case "denied" -> scenario.nodes.answerWith("A2: " + command, "-NOPERM x");
            case "wrong password" -> scenario.nodes.answerWith("A2: HELLO 3", "-WRONGPASS x");
            case "frozen" -> scenario.nodes.answerWith("A2: HELLO 3", "later");
            default -> scenario.refusing.add("A2");
        }
        scenario.call(command, CallOptions.DEFAULT);
        assertThat(scenario.takeDecisions()).contains(command + " = [subscribe, " + channel + ", :1]");
        await();
        assertThat(scenario.takeDecisions()).noneMatch(decision -> decision.startsWith("push"));
        // Queries for the topology report their own faults, for any client.
        assertThat(failures).noneMatch(text -> text.contains("subscri"));
    }

    @Test
    void reportsRefusedCredentialsWithoutThePassword() {
        scenario.nodes.answerWith("AUTH app secret", "-ERR unknown command, with args beginning with: secret");
        scenario.core.authenticate("app", "secret", 0);
        scenario.run();
        await();
        scenario.nodes.answerWith("AUTH app secret", "+OK");
        await();
        assertThat(failures).containsExactly("changing the credentials at A:1 has failed: ERR unknown command");
        assertThat(recoveries).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '/', textBlock = """
        +x                                           / 800  / its replies come after the timeout
        +x                                           / 3000 / it is silent
        -LOADING data                                / 1    / A:1 replied LOADING data
        -CLUSTERDOWN and only accepts read commands  / 1    / A:1 replied CLUSTERDOWN and only accepts read commands
        """)
    void reportsOnceThatCommandsFailFastAndOnceThatTheyDoNot(String reply, long delay, String cause) {
        Scenario cache = new Scenario(ClientOptions.DEFAULT.withFailFast(true).withTimeout(Duration.ofMillis(500)));
        cache.run().nodes.answerWith("SET a1 x", reply);
        cache.nodes.answerWith("GET d1", reply.contains("read commands") ? "+x" : reply);
        cache.nodes.answerWith("PUBLISH i x", ":0");
        cache.nodes.answerWith("PING", "+PONG");
        cache.delayReplies("A", delay);
        useFor12Seconds(cache);
        assertThat(failures).containsExactly("commands for A:1 fail fast: " + cause);
        assertThat(recoveries).isEmpty();

        List.of("SET a1 x", "GET d1").forEach(command -> cache.nodes.answerWith(command, "+x"));
        cache.delayReplies("A", 1);
        useFor12Seconds(cache);
        assertThat(failures).hasSize(1);
        assertThat(recoveries).containsExactly("commands for A:1 no longer fail fast");
    }

    private void useFor12Seconds(Scenario cache) {
        for (int i = 0; i < 240; i++) {
            List.of("SET a1 x", "GET d1", "PUBLISH i x").forEach(command -> cache.call(command, CallOptions.DEFAULT));
            cache.after(50).core.reportFaults(failures::add, recoveries::add);
        }
    }

    @ParameterizedTest
    @CsvSource({"A2 B C, 1", "A2 C, 0"})
    void reportsOnceThatItAdoptsTheClusterOfASeed(String gone, int warnings) {
        String id = "f".repeat(40);
        List.of("A", "N").forEach(node -> scenario.nodes.see(node, "*1|*3|:0|:16383|*3|+N|:1|+" + id));
        scenario.nodes.answerWith("A: CLUSTER MYID", "+" + "e".repeat(40));
        scenario.nodes.answerWith("N: CLUSTER MYID", "+" + id);
        scenario.nodes.answerWith("GET a1", "+new");
        scenario.refusing.addAll(List.of(gone.split(" ", -1)));
        scenario.disconnect("A").call("GET a1", CallOptions.DEFAULT);
        await();
        await();

        assertThat(scenario.takeDecisions()).filteredOn("GET a1 = new"::equals).hasSize(warnings);
        assertThat(failures)
                .filteredOn(text -> text.startsWith("A:1 belongs to another cluster, which the client uses"))
                .hasSize(warnings);
    }

    @Test
    void reportsAFrozenPrimaryThatIsGivenUp() {
        scenario.call("SET a1 x", CallOptions.DEFAULT);
        scenario.nodes.own("a", "A2");
        scenario.nodes.own("d", "A2");
        await();
        assertThat(failures)
                .containsOnlyOnce("the connection to A:1 has failed: A:1 is silent and no primary any more");
    }
}

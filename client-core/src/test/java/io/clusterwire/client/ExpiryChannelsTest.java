package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpiryChannelsTest {
    @ParameterizedTest
    @CsvSource({
        "subscribe, __keyevent@0__:expired, true",
        "subscribe, __keyevent@3__:hexpired, true",
        "subscribe, __subkeyevent@0__:hexpired, true",
        "psubscribe, __keyevent@*__:expired, true",
        "psubscribe, __keyevent*expired, true",
        "subscribe, __keyevent@0__:expire, false",
        "subscribe, __keyspace@0__:expired, false",
        "psubscribe, __keyevent@0__:expire*, false",
        "psubscribe, __key*__:expired, false"
    })
    void subscribesAtAReplicaOnlyIfItRepeatsNoEvent(String kind, String name, boolean isAtReplica) {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();
        String command = kind.toUpperCase(Locale.ROOT) + " " + name;
        scenario.nodes.answerWith(command, ">3|+" + kind + "|+" + name + "|:1");
        scenario.nodes.answerWith("A2: " + command, "later");
        scenario.call(command, CallOptions.DEFAULT);
        assertThat(scenario.takeDecisions().contains("A2: " + command)).isEqualTo(isAtReplica);
    }
}

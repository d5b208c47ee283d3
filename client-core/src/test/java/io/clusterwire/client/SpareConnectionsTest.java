package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Idle connections of sessions and blocking commands count against the {@code maxclients} of their node. */
class SpareConnectionsTest {
    @ParameterizedTest
    @CsvSource({"32, 0", "33, 1", "100, 68"})
    void closesThoseBeyondTheUsualNumberSooner(int connections, int surplus) {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();
        for (int i = 0; i < connections; i++) {
            scenario.call("BLPOP a1 1", CallOptions.DEFAULT);
        }
        for (int i = 0; i < connections; i++) {
            scenario.nodes.reply("A", "_");
        }

        assertThat(closedWithin(2_999, scenario)).isZero();
        assertThat(closedWithin(1, scenario)).isEqualTo(surplus);
        assertThat(closedWithin(26_999, scenario)).isZero();
        assertThat(closedWithin(1, scenario)).isEqualTo(connections - surplus);
    }

    private static int closedWithin(long millis, Scenario scenario) {
        return Collections.frequency(scenario.after(millis).takeDecisions(), "close A");
    }
}

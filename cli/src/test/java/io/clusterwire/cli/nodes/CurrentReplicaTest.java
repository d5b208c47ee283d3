package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static io.clusterwire.cli.nodes.SixNodes.replication;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose link broke with the crash of its primary has the newest copy. The crash was 120 seconds ago. */
class CurrentReplicaTest {
    private static final String FAILOVER = "redis-cli -h 192.0.2.5 -p 6379 CLUSTER FAILOVER FORCE";
    private static final String WARNING = "replica-not-synced";

    private static String dump(int secondsWithoutLink) {
        return listing(5, 120, "fail", "2") + replication(5, secondsWithoutLink);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 119, 123})
    void shouldNotWarnOfTheCurrentReplica(int seconds) {
        for (String format : new String[] {"text", "json"}) {
            assertThat(nodes(dump(seconds), "check", "--format", format).out())
                    .contains(FAILOVER)
                    .doesNotContain(WARNING, "would lose keys", "not synchronised");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {124, 3720, -1})
    void shouldWarnOfALinkThatBrokeEarlierOrWasNeverUp(int seconds) {
        assertThat(nodes(dump(seconds), "check").out())
                .contains(FAILOVER, WARNING, "would lose keys", "This replica is not synchronised.");
    }

    @ParameterizedTest
    @CsvSource({"1700000008500, false", "1700000008501, true"})
    void shouldWarnIfOtherNodesHeardThePrimaryMuchLater(String pong, boolean warns) {
        String other = listing(1, 120, "fail", "2").replace("1700000000000", pong);

        assertThat(nodes(dump(5) + other, "check").out().contains(WARNING)).isEqualTo(warns);
    }

    /** The primary has not replied to the collect script, but it runs. */
    @Test
    void shouldWarnIfOtherNodesStillHearThePrimary() {
        String cutOff = listing(5, 120, "fail?", "2") + replication(5, 119);

        assertThat(nodes(cutOff, "check").out()).doesNotContain(WARNING);
        assertThat(nodes(cutOff + listing(1, 120, "", ""), "check").out()).contains(WARNING);
    }

    @Test
    void shouldWarnOfAnEmptyReplica() {
        assertThat(nodes(dump(119) + "192.0.2.5:6379> DBSIZE\n(integer) 0\n", "check")
                        .out())
                .contains(WARNING, "has no keys");
    }

    @Test
    void shouldWarnIfThePrimaryRuns() {
        String cutOff = dump(119) + listing(2, 120, "fail?", "13456") + replication(2, 0);
        String healthy = listing(5, 120, "", "") + replication(5, 1);

        assertThat(nodes(cutOff, "check").out()).contains(WARNING);
        assertThat(nodes(healthy, "check").out()).contains(WARNING);
    }
}

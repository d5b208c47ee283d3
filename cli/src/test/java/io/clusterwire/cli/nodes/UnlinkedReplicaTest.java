package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static io.clusterwire.cli.nodes.SixNodes.replication;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times in a dump cannot show that a replica without a link has all writes. The crash was 120 seconds ago. */
class UnlinkedReplicaTest {
    private static final String FAILOVER = "redis-cli -h 192.0.2.5 -p 6379 CLUSTER FAILOVER FORCE";
    private static final String WARNING = "replica-not-synced";

    private static String dump(int secondsWithoutLink) {
        return listing(5, 120, "fail", "2") + replication(5, secondsWithoutLink);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 119, 123, 124, 3720, -1})
    void shouldWarnWheneverTheLinkIsDownButClaimNoLoss(int seconds) {
        for (String format : new String[] {"text", "json"}) {
            assertThat(nodes(dump(seconds), "check", "--format", format).out())
                    .contains(FAILOVER, WARNING, "may lack writes")
                    .doesNotContain("would lose keys", "not synchronised", "no current copy");
        }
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

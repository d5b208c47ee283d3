package io.clusterwire.nodes.check;

import static io.clusterwire.nodes.check.SavedFormats.check;
import static io.clusterwire.nodes.check.SavedFormats.repairs;
import static io.clusterwire.nodes.check.SavedFormats.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.check.CheckReport.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Output that lists one node, beside the view of a cluster that does not know it. The texts are from Redis 8.8. */
class LoneNodeTest {
    private static final String REDIS = "redis-8.8.0";
    private static final String REPLICA_OF_DEAD_PRIMARY = """
            *** WARNING: 127.0.0.1:26132 claims to be slave of unknown node ID \
            0fad352d3513763555ce94eefd1a5f627940b198.
            [OK] 0 keys in 0 masters.
            0.00 keys per slot on average.
            >>> Performing Cluster Check (using node 127.0.0.1:26132)
            S: 53c4bce1051d25a4e9aa4021cdd49cfe672b1764 127.0.0.1:26132
               slots: (0 slots) slave
               replicates 0fad352d3513763555ce94eefd1a5f627940b198
            [OK] All nodes agree about slots configuration.
            >>> Check for open slots...
            >>> Check slots coverage...
            [ERR] Not all 16384 slots are covered by nodes.
            """;
    private static final String EMPTY_NODE = """
            6d324b7e8f76275025f9f5fb730e2f13977d4de4 127.0.0.1:26115@26615 myself,master - 0 0 0 connected
            """;

    @ParameterizedTest
    @ValueSource(strings = {"nodes", "conf", "collected", "shards-json"})
    void shouldNotMeetTheReplicaOfAnotherClusterOrHideItsOutage(String format) {
        CheckReport report = check(text(REDIS, "first", format), REPLICA_OF_DEAD_PRIMARY);

        assertThat(repairs(report)).isEmpty();
        assertThat(report.state()).isEqualTo(State.DOWN);
    }

    @Test
    void shouldNotTakeAnEmptyNodeBesideASummaryForAnOutage() {
        CheckReport report = check(text(REDIS, "second", "summary"), EMPTY_NODE, text(REDIS, "first", "slots-raw"));

        assertThat(report.state()).isNotEqualTo(State.DOWN);
    }
}

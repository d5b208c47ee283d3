package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.REPLICA_NOT_SYNCED;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static io.clusterwire.nodes.check.guards.Remarks.replication;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The primary had a key when it was counted, and its replica had none a moment later. */
class EmptyReplicaTest {
    private static final String STREAM = "master_replid:" + "a".repeat(40);

    private static List<String> codes(String ofPrimary, String link, String ofReplica) {
        return Checks.codes(
                HEALTHY.at(1) + replication(1, "role:master", ofPrimary) + keys(1, 1),
                HEALTHY.at(4) + replication(4, "role:slave", "master_link_status:" + link, ofReplica) + keys(4, 0));
    }

    @Test
    void shouldTrustAReplicaThatFollowsTheStreamOfItsPrimary() {
        assertThat(codes(STREAM, "up", STREAM)).doesNotContain(REPLICA_NOT_SYNCED);
    }

    @Test
    void shouldDoubtAReplicaWithoutALink() {
        assertThat(codes(STREAM, "down", STREAM)).contains(REPLICA_NOT_SYNCED);
    }

    @Test
    void shouldDoubtAReplicaWithAnotherOrAnUnknownStream() {
        assertThat(codes(STREAM, "up", "master_replid:" + "b".repeat(40))).contains(REPLICA_NOT_SYNCED);
        assertThat(codes("", "up", "")).contains(REPLICA_NOT_SYNCED);
    }
}

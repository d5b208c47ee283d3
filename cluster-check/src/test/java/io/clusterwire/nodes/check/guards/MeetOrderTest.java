package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Listing.EMPTY;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Remarks.NOT_ASKED_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A replica that reaches a majority before its primary does can be elected with old data. So primaries meet before
 * replicas.
 */
class MeetOrderTest {
    /** The replicas have the lowest ids. */
    private static final Listing CLUSTER = EMPTY.primary(4, "0-99")
            .primary(5, "100-199")
            .primary(6, "200-16383")
            .replica(1, 4)
            .replica(2, 5)
            .replica(3, 6);

    /** The view of a node that has a new address, and suspects all others at their old ones. */
    private static String moved(Listing listing, int node) {
        for (int other = 1; other <= 6; other++) {
            listing = other == node ? listing.host(node, "10.0.9." + node) : listing.suspected(other);
        }
        return listing.at(node).replace("10.0.0." + node + ":", "10.0.9." + node + ":") + NOT_ASKED_AGAIN;
    }

    private static String[] allMoved() {
        return IntStream.rangeClosed(1, 6)
                .mapToObj(node -> moved(CLUSTER, node))
                .toArray(String[]::new);
    }

    @Test
    void shouldLetPrimariesMeetFirstAndThenEachReplicaAPrimary() {
        assertThat(actions(allMoved()))
                .containsExactly(
                        "meet_if_there 5 4",
                        "meet_if_there 4 5",
                        "meet_if_there 4 6",
                        "meet_if_there 4 1",
                        "meet_if_there 4 2",
                        "meet_if_there 4 3");
    }

    @Test
    void shouldLetAReplicaWaitThatHasLostAnAddress() {
        String[] views = allMoved();
        views[2] = moved(CLUSTER.noAddress(4), 3);

        assertThat(actions(views))
                .startsWith("meet_if_there 5 4", "meet_if_there 4 5", "meet_if_there 4 6")
                .contains("meet 3 4");
    }

    @Test
    void shouldLetAForgottenReplicaWait() {
        String[] views = allMoved();
        views[3] = moved(CLUSTER, 4).replaceAll("(?m)^" + Listing.id(3) + ".*\n", "");

        assertThat(actions(views))
                .startsWith("meet_if_there 5 4", "meet_if_there 4 5", "meet_if_there 4 6")
                .contains("meet 4 3");
    }

    @Test
    void shouldIntroduceAMissingMemberToAPrimary() {
        Listing joined = HEALTHY.primary(7, "");

        assertThat(actions(
                        HEALTHY.at(4) + NOT_ASKED_AGAIN,
                        HEALTHY.at(2) + NOT_ASKED_AGAIN,
                        joined.at(1) + NOT_ASKED_AGAIN))
                .containsExactly("meet 2 7");
    }

    @Test
    void shouldLetAPrimaryWaitThatHasMissedItsReplacement() {
        String[] views = allMoved();
        views[2] = moved(CLUSTER.primary(3, "200-16383").epoch(3, 1).replica(6, 3), 3);

        assertThat(actions(views)).startsWith("meet_if_there 5 4", "meet_if_there 4 5", "meet_if_there 4 6");
    }
}

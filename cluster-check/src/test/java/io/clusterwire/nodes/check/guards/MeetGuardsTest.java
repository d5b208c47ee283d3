package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.MEMBER_MISSING;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static io.clusterwire.nodes.check.guards.Listing.alone;
import static io.clusterwire.nodes.check.guards.Remarks.GONE;
import static io.clusterwire.nodes.check.guards.Remarks.NOT_ASKED_AGAIN;
import static io.clusterwire.nodes.check.guards.Remarks.UNCHANGED;
import static io.clusterwire.nodes.check.guards.Remarks.keys;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** MEET at a wrong address merges two clusters. */
class MeetGuardsTest {
    private static final Listing JOINED = HEALTHY.primary(7, "");

    @Test
    void shouldNotLetAMemberMeetABlankNodeThatCanSendMeetItself() {
        assertThat(actions(HEALTHY.at(1), alone(7, "") + keys(7, 0) + UNCHANGED))
                .isNotEmpty()
                .allMatch(action -> action.startsWith("meet 7 "));
    }

    @Test
    void shouldNotMeetANodeThatIsAlreadyJoining() {
        assertThat(actions(HEALTHY.at(1) + NOT_ASKED_AGAIN, JOINED.at(2) + NOT_ASKED_AGAIN))
                .containsExactly("meet 1 7");
        assertThat(repairs(MEMBER_MISSING, HEALTHY.at(1) + UNCHANGED, JOINED.at(2) + UNCHANGED))
                .isEmpty();
    }

    @Test
    void shouldNotSendMeetToANodeThatIsAlreadyJoining() {
        assertThat(repairs(
                        MEMBER_MISSING,
                        JOINED.at(1) + UNCHANGED,
                        JOINED.without(3, 6).at(7) + UNCHANGED))
                .isEmpty();
    }

    @Test
    void shouldNotSendMeetToANodeThatKnowsTheMember() {
        assertThat(actions(JOINED.at(1) + NOT_ASKED_AGAIN, HEALTHY.at(2) + NOT_ASKED_AGAIN))
                .containsExactly("meet 2 7");
    }

    @Test
    void shouldNotMeetANodeThatIsDown() {
        assertThat(repairs(
                        MEMBER_MISSING,
                        HEALTHY.at(1) + NOT_ASKED_AGAIN,
                        JOINED.suspected(7).at(2) + NOT_ASKED_AGAIN))
                .isEmpty();
        assertThat(repairs(
                        MEMBER_MISSING,
                        HEALTHY.at(1) + NOT_ASKED_AGAIN,
                        JOINED.at(2) + NOT_ASKED_AGAIN,
                        JOINED.at(7) + GONE))
                .isEmpty();
    }

    @Test
    void shouldNotDeposeAPrimaryWhoseAddressAnotherViewHas() {
        assertThat(actions(HEALTHY.noAddress(2).at(1), HEALTHY.at(3))).containsExactly("meet 1 2");
    }

    @Test
    void shouldNotLetANodeMeetItselfOrAnAddressThatItHas() {
        assertThat(actions(HEALTHY.at(2), HEALTHY.host(2, "10.0.9.2").at(1))).containsExactly("meet_if_there 1 2");
    }
}

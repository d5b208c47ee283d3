package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A frame that waits for the disk says what was decided, or is not sent. */
class WaitingFramesTest extends TestNode {
    WaitingFramesTest() {
        super(0);
    }

    @Test
    void shouldSendEachVoteWithTheEpochInWhichItWasGiven() {
        connect(4);
        connect(5);
        assertThat(requestVote(4)).isTrue();
        assertThat(requestVote(5)).isTrue();
        pong(1, pong -> pong.currentEpoch = 9);

        assertThat(sent().currentEpoch).isEqualTo(4);
        assertThat(core.state().peer(core.link())).isEqualTo(id(4));
        assertThat(sent().currentEpoch).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"again, 1", "replicate, 0", "timeout, 0"})
    void shouldRequestNoVotesForAnElectionThatHasEnded(String cause, int requests) {
        start(3, LargeCluster.OPTIONS);
        connect(1);
        core.commands().failover(Failover.FORCE, now);
        switch (cause) {
            case "again" -> core.commands().failover(Failover.FORCE, now);
            case "replicate" -> core.commands().replicate(id(2), now);
            default -> advanceTo(5100);
        }
        assertThat(events()).filteredOn("FAILOVER_AUTH_REQUEST"::equals).hasSize(requests);
    }

    @Test
    void shouldNotPauseThePrimaryForAFailoverThatHasEnded() {
        start(3, LargeCluster.OPTIONS);
        connect(0);
        core.commands().failover(Failover.PLAIN, now);
        advanceTo(5100);
        assertThat(events()).doesNotContain("MFSTART");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotReportTheFailureOfANodeThatIsBack(boolean isBack) {
        connect(1);
        advanceTo(15_100);
        advanceTo(16_000);
        report(1, 4);
        assertThat(core.state().hasFailed(id(4))).isTrue();
        if (isBack) {
            answer(4);
        }
        assertThat(events().contains("FAIL")).isEqualTo(!isBack);
    }

    @Test
    void shouldSendNoUpdateAboutAnOwnerThatHasBecomeAReplica() {
        connect(1);
        pong(1, pong -> pong.slots = pong.slots.union(SlotSet.of(16_000)));
        follow(2, 5);
        assertThat(events()).doesNotContain("UPDATE");
    }

    @Test
    void shouldPublishToTheShardOfTheTimeOfPublishing() {
        start(3, LargeCluster.OPTIONS);
        connect(1);
        core.publish(BusMessageType.PUBLISHSHARD, new byte[1], new byte[1]);
        core.commands().replicate(id(1), now);
        assertThat(events()).doesNotContain("PUBLISHSHARD");
    }

    @Test
    void shouldAnnounceManyChangesOnce() {
        start(3, LargeCluster.OPTIONS);
        connect(1);
        for (int i = 0; i < 10; i++) {
            core.commands().replicate(id(i % 3), now);
        }
        assertThat(events()).containsOnlyOnce("PONG");
    }

    @ParameterizedTest
    @CsvSource({"false, 40, 0", "true, 16, 2"})
    void shouldLimitTheMessagesThatWaitForTheDisk(boolean isSaving, int sent, int notices) {
        connect(1);
        byte[] content = new byte[1 << 20];
        for (int round = 0; round < 2; round++) {
            if (isSaving) {
                core.commands().saveConfig(now);
            }
            for (int i = 0; i < 40; i++) {
                core.publish(BusMessageType.PUBLISH, new byte[1], content);
            }
            assertThat(events()).filteredOn("PUBLISH"::equals).hasSize(sent);
            assertThat(notices()).hasSize(notices);
        }
    }
}

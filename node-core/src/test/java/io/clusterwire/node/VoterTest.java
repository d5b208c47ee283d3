package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gives a vote, and to whom. The core is primary 0, or its replica 3. */
class VoterTest extends TestNode {
    private static final long NODE_TIMEOUT = 15_000;

    VoterTest() {
        super(0);
    }

    private void replaceItsPrimary() {
        assertThat(core.commands().failover(Failover.TAKEOVER, now)).isNull();
    }

    @Test
    void shouldNotVoteAsAReplica() {
        start(3, LargeCluster.OPTIONS);
        assertThat(requestVote(4)).isFalse();
    }

    @Test
    void shouldSendNoVoteUntilItIsOnDisk() {
        connect(4);
        assertThat(requestVote(4)).isTrue();
        assertThat(core.next()).isEqualTo(Event.SAVE);
        assertThat(requestVote(5)).isTrue();
        assertThat(core.next()).as("during the first save").isEqualTo(Event.NONE);
        core.saved(now);
        assertThat(core.next()).isEqualTo(Event.SAVE);
        assertThat(core.next()).as("during the second save").isEqualTo(Event.NONE);
        core.saved(now);
        assertThat(core.next()).isEqualTo(Event.SEND);
    }

    @Test
    void shouldNotVoteWithoutSlots() {
        core.slotCommands().flush(now);
        assertThat(requestVote(4)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldVoteForItsOwnReplicaOnlyIfThatCanHaveItsData(boolean replicates) {
        start(0, LargeCluster.OPTIONS.replicates(replicates));
        assertThat(requestVote(3)).isEqualTo(replicates);
        assertThat(requestVote(4)).as("for the replica of another node").isTrue();
    }

    @Test
    void shouldVoteForAReplicaThatClaimsSlotsWhichNobodyElseClaims() {
        core.slotCommands().delete(SlotSet.of(16_001), now);
        claim(2, 3, at(2).slots().minus(SlotSet.of(16_000)));
        receive(BusMessageType.FAILOVER_AUTH_REQUEST, 4, request -> {
            request.currentEpoch++;
            request.messageFlags = MessageFlags.FORCEACK;
            request.slots = request.slots.union(SlotSet.ofRange(16_000, 16_001));
        });
        assertThat(core.nextNotice()).endsWith("granted");
    }

    @Test
    void shouldLeaveTheVoteOfTheShardToItsPredecessorForANodeTimeout() {
        start(3, LargeCluster.OPTIONS);
        connect(0);
        replaceItsPrimary();
        now += NODE_TIMEOUT;
        assertThat(requestVote(4)).isFalse();
        assertThat(requestVote(4)).isFalse();
        now++;
        assertThat(requestVote(4)).as("in the epoch in which the wait ends").isFalse();
        assertThat(requestVote(4)).isTrue();
    }

    @Test
    void shouldNotWaitForAPredecessorThatHasFailed() {
        start(3, LargeCluster.OPTIONS);
        connect(0);
        replaceItsPrimary();
        fail(0);
        assertThat(requestVote(4)).isTrue();
    }

    @Test
    void shouldNotWaitForAPredecessorThatIsNotConnected() {
        start(3, LargeCluster.OPTIONS);
        replaceItsPrimary();
        assertThat(requestVote(4)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotVoteInTheLastEpochOfAPredecessorThatIsStillAMember(boolean isForgotten) {
        start(3, LargeCluster.OPTIONS);
        replaceItsPrimary();
        if (isForgotten) {
            forget(0);
        }
        receive(BusMessageType.FAILOVER_AUTH_REQUEST, 4, request -> request.messageFlags = MessageFlags.FORCEACK);
        assertThat(core.state().lastVoteEpoch()).isEqualTo(isForgotten ? 4 : 0);
    }

    @Test
    void shouldNotVoteForASavedPrimaryThatStillNamesAPrimary() {
        ClusterView saved = new LargeCluster(6).view(0);
        ClusterNode requester = saved.nodes().get(4).toBuilder()
                .flags(List.of(ClusterNode.MASTER))
                .build();
        start(saved.withNode(requester), LargeCluster.OPTIONS, 5000);
        assertThat(requestVote(4)).isFalse();
    }
}

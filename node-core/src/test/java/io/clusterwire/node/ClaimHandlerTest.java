package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node does when others claim slots. The node is the first primary. Slot 5 belongs to it, 6000 to node 1, and 16000 to node 2. */
class ClaimHandlerTest extends TestNode {
    ClaimHandlerTest() {
        super(0);
    }

    @Test
    void shouldCorrectANodeThatClaimsASlotOfANewerOwner() {
        connect(1);
        SlotSet slots = at(2).slots();
        claim(1, 2, at(1).slots().union(SlotSet.of(16_000)));
        Frame update = sent();
        assertThat(update.type).isEqualTo(BusMessageType.UPDATE);
        assertThat(update.subject).isEqualTo(at(2).id());
        assertThat(update.subjectEpoch).isEqualTo(3);
        assertThat(update.subjectSlots).isEqualTo(slots);
        assertThat(core.state().owner(16_000)).isEqualTo(at(2).id());
    }

    @Test
    void shouldGiveASlotThatItsOwnerReleasedToAnOlderClaim() {
        connect(1);
        claim(2, 3, at(2).slots().minus(SlotSet.of(16_000)));
        assertThat(core.state().owner(16_000))
                .as("until another node claims it")
                .isEqualTo(at(2).id());
        claim(1, 2, at(1).slots().union(SlotSet.of(16_000)));
        assertThat(core.state().owner(16_000)).isEqualTo(at(1).id());
        assertThat(sent()).isNull();
    }

    @Test
    void shouldKeepASlotThatItsOwnerClaimsAgain() {
        SlotSet slots = at(2).slots();
        claim(2, 3, slots.minus(SlotSet.ofRange(16_000, 16_001)));
        claim(2, 3, slots.minus(SlotSet.of(16_001)));
        claim(1, 2, at(1).slots().union(SlotSet.ofRange(16_000, 16_001)));
        assertThat(core.state().owner(16_000)).isEqualTo(at(2).id());
        assertThat(core.state().owner(16_001)).isEqualTo(at(1).id());
    }

    @Test
    void shouldReplicateTheNodeThatTookItsLastSlot() {
        SlotSet slots = at(1).slots().union(at(0).slots());
        claim(1, 4, slots.minus(SlotSet.of(5)));
        assertThat(core.state().primary()).isNull();
        claim(1, 4, slots);
        assertThat(core.state().primary()).isEqualTo(at(1).id());
    }

    /** A failover in a shard without slots: only a newer primary of the same shard is followed, and only if it has no slots either. */
    @ParameterizedTest
    @CsvSource({"3, 4, false, true", "3, 1, false, false", "4, 4, false, false", "3, 4, true, false"})
    void shouldFollowANewerPrimaryOfItsShardWithoutSlots(int claimant, long epoch, boolean hasSlots, boolean follows) {
        core.slotCommands().flush(NOW);
        claim(claimant, epoch, hasSlots ? SlotSet.of(5) : SlotSet.EMPTY);
        assertThat(core.state().primary()).isEqualTo(follows ? at(claimant).id() : null);
    }

    @Test
    void shouldCloseTheOpenSlotsThatAThirdNodeTook() {
        NodeId other = at(1).id();
        core.slotCommands().setMigrating(5, other, NOW);
        core.slotCommands().setMigrating(6, other, NOW);
        core.slotCommands().setImporting(6000, other, NOW);
        core.slotCommands().setImporting(6001, other, NOW);
        claim(2, 4, at(2).slots().union(SlotSet.of(5)).union(SlotSet.of(6000)));
        assertThat(core.state().migratingTo(5)).isNull();
        assertThat(core.state().migratingTo(6)).isEqualTo(other);
        assertThat(core.state().importingFrom(6000)).isNull();
        assertThat(core.state().importingFrom(6001)).isEqualTo(other);
    }

    /** The replica of node 1 has taken over; the node may also know that its old primary is a replica now. */
    @ParameterizedTest
    @CsvSource({"false, 4, true", "false, 2, false", "true, 2, true"})
    void shouldMigrateASlotToTheSuccessorOfItsTarget(boolean oldIsReplica, long epoch, boolean moves) {
        NodeId target = at(1).id();
        core.slotCommands().setMigrating(5, target, NOW);
        if (oldIsReplica) {
            Frame pong = frame(BusMessageType.PONG, 1);
            pong.primary = NodeId.parse("f".repeat(40)); // unknown
            receive(pong);
        }
        claim(4, epoch, SlotSet.of(6000));
        assertThat(core.state().migratingTo(5)).isEqualTo(moves ? at(4).id() : target);
    }

    /** After a failover back, the keys that have moved already are still found. */
    @Test
    void shouldKeepOpenSlotsWhenItsReplicaTakesOver() {
        core.slotCommands().setMigrating(5, at(1).id(), NOW);
        claim(3, 4, at(0).slots());
        assertThat(core.state().primary()).isEqualTo(at(3).id());
        assertThat(core.state().migratingTo(5)).isEqualTo(at(1).id());
    }

    @ParameterizedTest
    @CsvSource({"8.8.0, true", "valkey-9.1.0, false"})
    void shouldHaveNoOpenSlotsAsAReplicaThatDoesNotHearOfTheirEnd(String release, boolean replicatesOpenSlots) {
        NodeOptions options = options(release, 15_000).replicatesOpenSlots(replicatesOpenSlots);
        start(0, options);
        core.slotCommands().setMigrating(5, at(1).id(), NOW);
        core.slotCommands().setImporting(6000, at(1).id(), NOW);
        claim(3, 4, at(0).slots());
        assertThat(core.state().primary()).isEqualTo(at(3).id());
        assertThat(core.state().migratingTo(5)).isNull();
        assertThat(core.state().importingFrom(6000)).isNull();

        core.replicatedSlotCommands().setMigrating(5, at(1).id(), NOW); // As earlier releases have saved it.
        start(core.state().view(), options, 5000);
        assertThat(core.state().migratingTo(5)).isNull();
    }

    @Test
    void shouldCloseOpenSlotsWhenItJoinsAnotherShard() {
        core.slotCommands().setImporting(16_000, at(2).id(), NOW);
        claim(1, 4, at(1).slots().union(at(0).slots()));
        assertThat(core.state().primary()).isEqualTo(at(1).id());
        assertThat(core.state().importingFrom(16_000)).isNull();
    }
}

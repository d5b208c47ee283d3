package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;

/** The node is the first of three primaries and owns the slots up to 5460. Node 3 is its replica. */
class SlotCommandsTest {
    private static final long NOW = TestCluster.START;
    private static final NodeId UNKNOWN = NodeId.parse("f".repeat(40));

    private final LargeCluster cluster = new LargeCluster(6);
    private final NodeCore core = cluster.restore(0, NOW);
    private final SlotCommands commands = core.slotCommands();

    @Test
    void shouldAddOnlySlotsWithoutOwner() {
        assertThat(commands.add(SlotSet.of(5), NOW)).isEqualTo("Slot 5 is already busy");
        assertThat(commands.delete(SlotSet.of(5), NOW)).isNull();
        assertThat(core.state().owner(5)).isNull();
        assertThat(commands.delete(SlotSet.of(5), NOW)).isEqualTo("Slot 5 is already unassigned");
        assertThat(commands.setImporting(5, cluster.id(1), NOW)).isNull();
        assertThat(commands.add(SlotSet.of(5), NOW)).isNull();
        assertThat(core.state().owner(5)).isEqualTo(cluster.id(0));
        assertThat(core.state().importingFrom(5)).isNull();
    }

    @Test
    void shouldFlushSlotsOnlyWithoutKeys() {
        core.filled(5, true);
        assertThat(commands.flush(NOW)).isEqualTo("DB must be empty to perform CLUSTER FLUSHSLOTS.");
        core.filled(5, false);
        assertThat(commands.flush(NOW)).isNull();
        assertThat(core.state().slots()).isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void shouldRefuseToOpenSlots() {
        assertThat(commands.setMigrating(5461, cluster.id(1), NOW)).isEqualTo("I'm not the owner of hash slot 5461");
        assertThat(commands.setImporting(5460, cluster.id(1), NOW))
                .isEqualTo("I'm already the owner of hash slot 5460");
        assertThat(commands.setMigrating(5, UNKNOWN, NOW)).isEqualTo("I don't know about node " + UNKNOWN);
        assertThat(commands.setMigrating(5, cluster.id(0), NOW)).isEqualTo("Target node is myself");
        assertThat(commands.setMigrating(5, cluster.id(4), NOW)).isEqualTo("Target node is not a master");
        assertThat(commands.setMigrating(-1, cluster.id(1), NOW)).isEqualTo("Invalid or out of range slot");
        assertThat(commands.setStable(16_384, NOW)).isEqualTo("Invalid or out of range slot");
        assertThat(core.replicatedSlotCommands().setStable(5, NOW)).contains("only with masters");
        assertThat(core.state().migratingTo(5)).isNull();
    }

    @Test
    void shouldCloseOpenSlots() {
        assertThat(commands.setMigrating(5, cluster.id(1), NOW)).isNull();
        assertThat(commands.setImporting(6000, cluster.id(1), NOW)).isNull();
        assertThat(core.state().migratingTo(5)).isEqualTo(cluster.id(1));
        assertThat(core.state().importingFrom(6000)).isEqualTo(cluster.id(1));
        assertThat(commands.setStable(5, NOW)).isNull();
        assertThat(commands.setStable(6000, NOW)).isNull();
        assertThat(core.state().migratingTo(5)).isNull();
        assertThat(core.state().importingFrom(6000)).isNull();
    }

    @Test
    void shouldKeepASlotWithKeys() {
        core.filled(5, true);
        assertThat(commands.setOwner(5, UNKNOWN, NOW)).isEqualTo("Unknown node " + UNKNOWN);
        assertThat(commands.setOwner(5, cluster.id(4), NOW)).isEqualTo("Target node is not a master");
        assertThat(commands.setOwner(5, cluster.id(1), NOW)).startsWith("Can't assign hashslot 5 to a different node");
        core.filled(5, false);
        commands.setMigrating(5, cluster.id(1), NOW);
        assertThat(commands.setOwner(5, cluster.id(1), NOW)).isNull();
        assertThat(core.state().owner(5)).isEqualTo(cluster.id(1));
        assertThat(core.state().migratingTo(5)).isNull();
    }

    @Test
    void shouldTakeANewEpochWithAnImportedSlot() {
        commands.setImporting(6000, cluster.id(1), NOW);
        assertThat(commands.setOwner(6000, cluster.id(0), NOW)).isNull();
        assertThat(core.state().slots().contains(6000)).isTrue();
        assertThat(core.state().importingFrom(6000)).isNull();
        assertThat(core.state().configEpoch())
                .as("greater than those of the others")
                .isEqualTo(4);
    }

    @Test
    void shouldListOnlyItsOwnOpenSlots() {
        commands.setMigrating(5, cluster.id(1), NOW);
        commands.setImporting(6000, cluster.id(1), NOW);
        for (ClusterNode line : core.state().view().nodes()) {
            assertThat(line.migrating()).hasSize(line.isMyself() ? 1 : 0);
            assertThat(line.importing()).hasSize(line.isMyself() ? 1 : 0);
        }
    }
}

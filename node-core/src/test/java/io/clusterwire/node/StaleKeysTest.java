package io.clusterwire.node;

import static io.clusterwire.node.RequestFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kept keys return only if an operator asks. Node 1 owns the slot of c, 7365, and node 2 that of a, 15495. */
class StaleKeysTest {
    private static final SlotSet C = SlotSet.of(7365);
    private static final SlotSet A = SlotSet.of(15_495);
    private static final SlotSet BOTH = C.union(A);

    private RequestFixture node = new RequestFixture(0, "valkey 9.1.0");

    private void addKeys() {
        node.stored.add("c");
        node.stored.add("a");
        BOTH.stream().forEach(slot -> node.core.filled(slot, true));
    }

    private void keepKeys() {
        addKeys();
        node.core.loaded(BOTH, NOW);
    }

    private SlotSet dropped() {
        SlotSet dropped = SlotSet.EMPTY;
        for (var event = node.core.next(); event != NodeCore.Event.NONE; event = node.core.next()) {
            dropped = event == NodeCore.Event.DROP ? dropped.union(node.core.slots()) : dropped;
        }
        return dropped;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETSLOT 7365 IMPORTING #1", "SETSLOT 7365 NODE #0", "ADDSLOTS 7365"})
    void shouldRefuseEachWayBackUntilTheKeysAreAccepted(String command) {
        keepKeys();
        if (command.startsWith("ADDSLOTS")) {
            node.cluster("DELSLOTS 7365");
        }
        node.cluster("SETSLOT 7365 STABLE");
        node.cluster("KEPTKEYS ACCEPT 15495");
        assertThat(node.cluster(command)).contains("CLUSTER KEPTKEYS ACCEPT", "CLUSTER KEPTKEYS DROP");
        assertThat(node.core.state().staleSlots()).isEqualTo(C);

        assertThat(node.cluster("KEPTKEYS ACCEPT")).isEqualTo("+OK");
        assertThat(node.cluster(command)).isEqualTo("+OK");
        assertThat(dropped()).isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void shouldAcceptNoKeysInAdvance() {
        node.cluster("KEPTKEYS ACCEPT");
        addKeys();
        assertThat(node.core.state().staleSlots()).isEqualTo(BOTH);
    }

    @Test
    void shouldDropOnlyTheNamedKeptSlots() {
        keepKeys();
        assertThat(node.cluster("KEPTKEYS DROP 3300 7365")).isEqualTo("+OK");
        assertThat(dropped()).isEqualTo(C);
        assertThat(node.core.state().keptSlots()).isEqualTo(A);
    }

    @Test
    void shouldNotDropASlotThatItImports() {
        keepKeys();
        node.cluster("KEPTKEYS ACCEPT");
        node.cluster("SETSLOT 7365 IMPORTING #1");
        node.cluster("KEPTKEYS DROP");
        assertThat(dropped()).isEqualTo(A);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEPTKEYS", "KEPTKEYS ALL", "KEPTKEYS DROP 7365 16384", "KEPTKEYS ACCEPT 7365 x"})
    void shouldChangeNothingForAnInvalidCommand(String command) {
        keepKeys();
        assertThat(node.cluster(command)).startsWith("-ERR");
        assertThat(node.core.state().staleSlots()).isEqualTo(BOTH);
    }

    @Test
    void shouldRepeatACancelledImportWithoutAnOperator() {
        node.cluster("SETSLOT 7365 IMPORTING #1");
        node.stored.add("c");
        node.cluster("SETSLOT 7365 STABLE");
        assertThat(node.core.state().keptSlots()).isEqualTo(C);
        assertThat(node.core.state().staleSlots()).isEqualTo(SlotSet.EMPTY);
        assertThat(node.cluster("SETSLOT 7365 IMPORTING #1")).isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAsASuccessorToo(boolean reportsKeysLate) {
        node = new RequestFixture(3, "valkey 9.1.0");
        if (!reportsKeysLate) {
            addKeys();
        }
        assertThat(node.core.state().keptSlots()).isEqualTo(SlotSet.EMPTY);
        node.cluster("FAILOVER TAKEOVER");
        if (reportsKeysLate) {
            addKeys();
        }
        assertThat(node.core.state().staleSlots()).isEqualTo(BOTH);
    }

    @Test
    void shouldNotTakeAKeptSlotWithoutAnOwnerAtItsStart() {
        node.cluster("DELSLOTS 7365 15495");
        addKeys();
        node.core.loaded(C, NOW);
        assertThat(node.core.state().slots().intersect(BOTH)).isEqualTo(A);
        assertThat(node.core.state().staleSlots()).isEqualTo(C);
    }

    @Test
    void shouldTakeASlotThatHasHadNoOwnerSinceItsLoad() {
        node.cluster("DELSLOTS 7365 15495");
        node.core.loading(true, NOW);
        node.core.loaded(SlotSet.EMPTY, NOW);
        addKeys();
        node.core.loading(false, NOW);
        node.cluster("SETSLOT 15495 NODE #2");
        assertThat(node.core.state().staleSlots()).isEqualTo(A);
        assertThat(node.cluster("ADDSLOTS 7365")).isEqualTo("+OK");
    }
}

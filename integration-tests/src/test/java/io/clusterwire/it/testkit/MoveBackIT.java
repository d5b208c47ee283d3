package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If slots move back while a message of their former move is under way on the bus, Valkey deletes their keys. */
@Tag("long")
@Tag("valkey-only")
class MoveBackIT {
    private static final int SLOTS = 6;

    /** Valkey logs this line if the bus, and not SETSLOT, ends a move. */
    @Test
    void theSourceHasTheLastMessageOfItsTarget() {
        try (TestCluster cluster = LiveServers.builder().start()) {
            TestNode source = cluster.node(0);
            assumeTrue(source.version().isValkey(9, 0), "Valkey 9");

            for (int first = 0; first < 10 * SLOTS; first += SLOTS) {
                cluster.moveSlots(SlotSet.ofRange(first, first + SLOTS - 1), cluster.node(1));

                String[] lines = IntStream.range(first, first + SLOTS)
                        .mapToObj(slot -> "Slot " + slot + " is no longer being migrated")
                        .toArray(String[]::new);
                assertThat(String.join("\n", source.log())).contains(lines);
            }
        }
    }
}

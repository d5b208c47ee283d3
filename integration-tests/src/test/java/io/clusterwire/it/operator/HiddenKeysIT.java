package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.Await;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis does not count the keys of a slot that a node neither owns nor imports. Repairs must find them nevertheless. */
@Tag("long")
@Tag("release-only")
class HiddenKeysIT {
    private static final String SLOT = "3300"; // of b
    private static final String OTHER_SLOT = "15495"; // of a
    private static final String DATA_LOSS = "--allow=data-loss";

    @TempDir
    private Path folder;

    private static void setSlot(TestNode at, String state, TestNode other) {
        at.text("CLUSTER", "SETSLOT", SLOT, state, other.id().toString());
    }

    /** Writes two keys at the first node, and moves one to the second. */
    private static void moveHalf(Operator operator) throws Exception {
        TestNode source = operator.node(0);
        TestNode target = operator.node(1);
        operator.write(Stream.of("{b}1", "{b}2"));
        setSlot(target, "IMPORTING", source);
        setSlot(source, "MIGRATING", target);
        source.text("MIGRATE", target.host(), "" + target.port(), "{b}1", "0", "60000");
    }

    @Test
    void aHalfDoneMoveIsFinishedAfterTheTargetFailedOver() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 1), false)) {
            moveHalf(operator);
            operator.node(1).failOver();
            operator.awaitReport("open-slot");
            operator.repair("--allow=outage");
            operator.assertWhole();
        }
    }

    @Test
    void aMoveIsNotFinishedWhileASourceWithoutTheSlotHasKeys() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 0), false)) {
            moveHalf(operator);
            operator.awaitReport("open-slot");
            String script = operator.nodes("check --repair");
            // A Valkey target that still imports takes the slot by itself at the next ping.
            operator.node(1).text("CLUSTER", "SETSLOT", SLOT, "STABLE");
            operator.node(0).text("CLUSTER", "DELSLOTS", SLOT);
            assertThatThrownBy(() -> operator.run(script, DATA_LOSS)).hasMessageContaining("but has keys in it");
            assertThat(operator.node(0).text("CLUSTER", "NODES")).contains("[" + SLOT + "->-");
        }
    }

    @Test
    void slotsThatBothNodesDenyReturnToTheirKeys() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 0), false)) {
            operator.write(Stream.of("a", "b"));
            for (int i = 0; i < 2; i++) {
                String slot = i == 0 ? SLOT : OTHER_SLOT;
                operator.node(i).text("CLUSTER", "DELSLOTS", slot);
                operator.node(i)
                        .text(
                                "CLUSTER",
                                "SETSLOT",
                                slot,
                                "NODE",
                                operator.node(1 - i).id().toString());
            }
            operator.awaitReport("slot-owner-differs");
            operator.repair(DATA_LOSS);
            operator.assertWhole("no-replica");
        }
    }

    /** Takes one slot with a key from each of two shards, in all views, and collects. */
    private static void dropSlots(Operator operator) throws Exception {
        operator.write(Stream.of("a", "b"));
        Await.until("no node has an owner left to remove", Operator.LIMIT, () -> {
            boolean gone = true;
            for (int i = 0; i < 4; i++) {
                gone &= operator.node(i).call("CLUSTER", "DELSLOTS", SLOT).isError();
                gone &= operator.node(i).call("CLUSTER", "DELSLOTS", OTHER_SLOT).isError();
            }
            return gone;
        });
        operator.awaitReport("uncovered-slots");
    }

    @Test
    void slotsWithoutAnOwnerReturnToTheirKeys() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 1), false)) {
            dropSlots(operator);
            operator.repair(DATA_LOSS);
            operator.assertWhole();
        }
    }

    @Test
    void aSlotIsNotGivenAwayWhileOnlyAReplicaHasItsKeys() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(2), false)) {
            dropSlots(operator);
            String script = operator.nodes("check --repair");
            int notNamed = script.contains("assign " + operator.node(0).id()) ? 1 : 0;
            operator.awaitPongs();
            operator.node(notNamed).kill();
            assertThatThrownBy(() -> operator.run(script, DATA_LOSS, "--gone")).hasMessageContaining("promote it");
        }
    }
}

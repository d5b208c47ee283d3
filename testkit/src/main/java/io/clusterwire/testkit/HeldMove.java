package io.clusterwire.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.control.Cluster;
import io.clusterwire.testkit.internal.control.SlotMover;
import java.util.List;
import java.util.stream.Stream;

/**
 * A slot that stays half moved. Its source serves the keys that it still has, replies ASK for all others, and TRYAGAIN to a command with keys of both kinds.
 * Errors and thread safety are those of {@link TestCluster}.
 *
 * <p>Redis forgets the move when its source or target fails over, and clients then miss the moved keys. {@link #moveKeys} opens the move again, and
 * {@link #finish} completes it. Both have no effect if the kit has ended the move, by a reset or before
 * {@code @AfterAll}.
 */
public final class HeldMove {
    private final TestCluster cluster;
    private final int slot;
    private final TestNode source;
    private final TestNode target;
    private volatile boolean isFinished;

    HeldMove(TestCluster cluster, int slot, TestNode target, String... keys) {
        this.cluster = cluster;
        this.slot = slot;
        this.target = target;
        source = cluster.handle(
                cluster.cluster.call(control -> new SlotMover(control, target.node).hold(slot, bytes(keys))));
    }

    /** {@return the owner of the slot when the move began} */
    public TestNode source() {
        return source;
    }

    /** {@return the primary that began to import the slot} */
    public TestNode target() {
        return target;
    }

    /**
     * Moves some more keys, if they exist.
     *
     * @param keys keys of this slot, in database 0
     * @throws IllegalArgumentException if one has another slot
     */
    public void moveKeys(String... keys) {
        List<byte[]> moved = bytes(keys);
        proceed(control -> SlotMover.continuing(control, slot).hold(slot, moved));
    }

    /**
     * Moves the remaining keys and the slot, once. After a failover at either end, the new primary takes that place; a former target must be reachable or removed.
     *
     * <p>A Valkey 9.1 target that returned only afterwards could take its shard back with old data.
     */
    public void finish() {
        proceed(control -> {
            SlotMover.continuing(control, slot).move(SlotSet.of(slot));
            isFinished = true;
        });
    }

    /** After this object has finished the move, the step throws. */
    private void proceed(Cluster.Action step) {
        cluster.cluster.run(isFinished || cluster.cluster.heldMoves.containsKey(slot) ? step : control -> {});
    }

    private List<byte[]> bytes(String... keys) {
        for (String key : keys) {
            if (SlotHash.slot(key) != slot) {
                throw new IllegalArgumentException(
                        "key " + key + " has slot " + SlotHash.slot(key) + " (expected: " + slot + "): use a hash tag");
            }
        }
        return Stream.of(keys).map(key -> key.getBytes(UTF_8)).toList();
    }
}

package io.clusterwire.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.control.SlotMover;
import java.util.List;
import java.util.stream.Stream;

/**
 * A slot that stays half moved. Its source serves the keys that it still has, replies ASK for all others, and TRYAGAIN to a command with keys of both kinds.
 * Errors and thread safety are those of {@link TestCluster}.
 */
public final class HeldMove {
    private final TestCluster cluster;
    private final int slot;
    private final TestNode source;
    private final TestNode target;
    private final List<TestNode> replicasOfTarget;

    HeldMove(TestCluster cluster, int slot, TestNode target, String... keys) {
        this.cluster = cluster;
        this.slot = slot;
        this.target = target;
        source = hold(target, keys);
        replicasOfTarget = target.replicas();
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
        hold(currentTarget(), keys);
    }

    /** Moves the remaining keys and the slot. After a failover at either end, the new primary takes that place. */
    public void finish() {
        cluster.moveSlots(SlotSet.of(slot), currentTarget());
    }

    private TestNode hold(TestNode to, String... keys) {
        for (String key : keys) {
            if (SlotHash.slot(key) != slot) {
                throw new IllegalArgumentException(
                        "key " + key + " has slot " + SlotHash.slot(key) + " (expected: " + slot + "): use a hash tag");
            }
        }
        List<byte[]> bytes = Stream.of(keys).map(key -> key.getBytes(UTF_8)).toList();
        return cluster.handle(cluster.cluster.call(control -> new SlotMover(control, to.node).hold(slot, bytes)));
    }

    private TestNode currentTarget() {
        List<TestNode> primaries = cluster.primaries();
        return Stream.concat(Stream.of(target), replicasOfTarget.stream())
                .filter(primaries::contains)
                .findFirst()
                .orElse(target);
    }
}

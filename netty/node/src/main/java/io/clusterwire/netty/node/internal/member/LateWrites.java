package io.clusterwire.netty.node.internal.member;

import io.clusterwire.node.SlotKeys;
import io.clusterwire.slot.SlotHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of the store, together with those of writes that it has not answered yet. Such a write may still create its keys. */
public final class LateWrites implements SlotKeys {
    /** An outstanding write. */
    public static final class Write {
        private final int slot;
        private final List<ByteBuffer> keys;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private boolean isLost;
        private boolean wasDropped;

        private Write(int slot, List<byte[]> keys) {
            this.slot = slot;
            this.keys = keys.stream().map(ByteBuffer::wrap).toList();
        }

        public int slot() {
            return slot;
        }

        /** Whether the slot has left the shard meanwhile, so that the write must not be confirmed. */
        public boolean isLost() {
            return isLost;
        }

        boolean wasDropped() {
            return wasDropped;
        }
    }

    private final SlotKeys store;
    private final Map<Integer, Set<Write>> bySlot = new HashMap<>();

    LateWrites(SlotKeys store) {
        this.store = store;
    }

    Write begin(int slot, List<byte[]> keys) {
        Write write = new Write(slot, keys);
        bySlot.computeIfAbsent(slot, none -> new HashSet<>()).add(write);
        return write;
    }

    void end(Write write) {
        bySlot.computeIfPresent(write.slot, (slot, writes) -> writes.remove(write) && writes.isEmpty() ? null : writes);
        write.ended.complete(true);
    }

    void markLost(IntPredicate hasLeft) {
        bySlot.forEach((slot, writes) -> {
            if (hasLeft.test(slot)) {
                writes.forEach(write -> write.isLost = true);
            }
        });
    }

    void markDropped(int slot) {
        in(slot).forEach(write -> write.wasDropped = true);
    }

    /** Completes when the present writes to some keys of a slot have ended. */
    public CompletionStage<?> settled(int slot, List<byte[]> keys) {
        Set<ByteBuffer> wanted = keys.stream().map(ByteBuffer::wrap).collect(Collectors.toSet());
        return CompletableFuture.allOf(in(slot).stream()
                .filter(write -> write.keys.stream().anyMatch(wanted::contains))
                .map(write -> write.ended)
                .toArray(CompletableFuture<?>[]::new));
    }

    private Set<Write> in(int slot) {
        return bySlot.isEmpty() ? Set.of() : bySlot.getOrDefault(slot, Set.of());
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    private Stream<byte[]> pending(int slot) {
        return in(slot).stream()
                .flatMap(write -> write.keys.stream())
                .distinct()
                .map(ByteBuffer::array);
    }

    /** Whether a slot has keys, without a look at each write. */
    boolean isFilled(int slot) {
        return !in(slot).isEmpty() || store.count(slot) > 0;
    }

    @Override
    public boolean exists(byte[] key) {
        return store.exists(key) || pending(SlotHash.slot(key)).anyMatch(other -> Arrays.equals(key, other));
    }

    @Override
    public long count(int slot) {
        return store.count(slot)
                + (in(slot).isEmpty()
                        ? 0
                        : pending(slot).filter(key -> !store.exists(key)).count());
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return Stream.concat(store.keys(slot, limit).stream(), pending(slot).filter(key -> !store.exists(key)))
                .limit(limit)
                .toList();
    }
}

package io.clusterwire.netty.node.internal.member;

import io.clusterwire.node.SlotKeys;
import io.clusterwire.slot.SlotHash;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests with keys that the store has not answered yet. The keys of a write count as keys of the store, because
 * it may still create them.
 */
public final class LateRequests implements SlotKeys {
    /** What a request may do to its keys. */
    public enum Kind {
        READ,
        WRITE,
        /** A command such as BLPOP. It takes an element as soon as one of its keys has one. */
        POP
    }

    /** An outstanding request. */
    public static final class Entry {
        private final Kind kind;
        private final int slot;
        private final Set<byte[]> keys;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private boolean isLost;
        private boolean isReplaced;
        private boolean wasDropped;

        private Entry(Kind kind, int slot, List<byte[]> keys) {
            this.kind = kind;
            this.slot = slot;
            this.keys = sorted(keys);
        }

        /** Whether the slot has left the shard meanwhile, so that the reply must not be sent. */
        public boolean isLost() {
            return isLost;
        }

        /** Whether a replica has taken over meanwhile, without waiting for this request. */
        public boolean isReplaced() {
            return isReplaced;
        }

        boolean wasDropped() {
            return wasDropped;
        }
    }

    private final SlotKeys store;
    private final Map<Integer, Set<Entry>> bySlot = new HashMap<>();

    LateRequests(SlotKeys store) {
        this.store = store;
    }

    /** Not a hash table: clients can choose keys that all have one hash code. */
    private static Set<byte[]> sorted(Collection<byte[]> keys) {
        Set<byte[]> set = new TreeSet<>(Arrays::compare);
        set.addAll(keys);
        return set;
    }

    Entry begin(Kind kind, int slot, List<byte[]> keys) {
        Entry entry = new Entry(kind, slot, keys);
        bySlot.computeIfAbsent(slot, none -> new HashSet<>()).add(entry);
        return entry;
    }

    void end(Entry entry) {
        bySlot.computeIfPresent(entry.slot, (slot, all) -> all.remove(entry) && all.isEmpty() ? null : all);
        entry.ended.complete(true);
    }

    void markLost(IntPredicate hasLeft) {
        bySlot.forEach((slot, all) -> {
            if (hasLeft.test(slot)) {
                all.forEach(entry -> entry.isLost = true);
            }
        });
    }

    void markReplaced() {
        bySlot.values().forEach(all -> all.forEach(entry -> entry.isReplaced = true));
    }

    void markDropped(int slot) {
        writes(slot).forEach(write -> write.wasDropped = true);
    }

    /**
     * Runs a task when the present reads and writes of some keys of a slot have ended, and no pop is about to take an
     * element from them.
     *
     * @param hasElements whether a key has something to pop
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The task reports its own failure.
    public void whenSettled(int slot, List<byte[]> keys, Predicate<byte[]> hasElements, Runnable task) {
        Set<byte[]> wanted = sorted(keys);
        CompletableFuture.allOf(ends(slot, entry -> entry.kind != Kind.POP, wanted::contains))
                .thenRun(() -> afterPops(slot, key -> wanted.contains(key) && hasElements.test(key), task));
    }

    /** Each pop can take the last element, and the others then wait without limit. */
    @SuppressWarnings("FutureReturnValueIgnored") // The task reports its own failure.
    private void afterPops(int slot, Predicate<byte[]> isReady, Runnable task) {
        CompletableFuture<?>[] pops = ends(slot, entry -> entry.kind == Kind.POP, isReady);
        if (pops.length == 0) {
            task.run();
        } else {
            CompletableFuture.anyOf(pops).thenRun(() -> afterPops(slot, isReady, task));
        }
    }

    private CompletableFuture<?>[] ends(int slot, Predicate<Entry> which, Predicate<byte[]> withKey) {
        return in(slot).stream()
                .filter(entry -> which.test(entry) && entry.keys.stream().anyMatch(withKey))
                .map(entry -> entry.ended)
                .toArray(CompletableFuture<?>[]::new);
    }

    private Set<Entry> in(int slot) {
        return bySlot.isEmpty() ? Set.of() : bySlot.getOrDefault(slot, Set.of());
    }

    private Stream<Entry> writes(int slot) {
        return in(slot).stream().filter(entry -> entry.kind == Kind.WRITE);
    }

    /** The keys that only outstanding writes have. */
    private Stream<byte[]> pending(int slot) {
        return sorted(writes(slot).flatMap(write -> write.keys.stream()).toList()).stream()
                .filter(key -> !store.exists(key));
    }

    /** Whether a slot has keys, without a look at each key. */
    boolean isFilled(int slot) {
        return (!in(slot).isEmpty() && writes(slot).findAny().isPresent()) || store.count(slot) > 0;
    }

    @Override
    public boolean exists(byte[] key) {
        return store.exists(key) || writes(SlotHash.slot(key)).anyMatch(write -> write.keys.contains(key));
    }

    @Override
    public long count(int slot) {
        return store.count(slot) + (in(slot).isEmpty() ? 0 : pending(slot).count());
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return Stream.concat(store.keys(slot, limit).stream(), pending(slot))
                .limit(limit)
                .toList();
    }
}

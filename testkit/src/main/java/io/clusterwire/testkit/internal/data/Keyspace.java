package io.clusterwire.testkit.internal.data;

import io.clusterwire.slot.SlotHash;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a node, with one hash table per hash slot: counting, listing and deleting the keys of a slot does not touch the others.
 *
 * <p>The keyspace has no clock: it returns expired keys until they are removed. Not thread-safe.
 */
public final class Keyspace {
    /** Receives which slots have keys. */
    @FunctionalInterface
    public interface SlotListener {
        /**
         * A slot has got its first key, or lost its last one.
         *
         * @param slot 0..16383
         * @param hasKeys whether it has keys now
         */
        void changed(int slot, boolean hasKeys);
    }

    /** A key in {@link #absences}. */
    private static final class Name {
        private final byte[] key;

        Name(byte[] key) {
            this.key = key;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Name that && Arrays.equals(key, that.key);
        }

        @Override
        public int hashCode() {
            return hash(key);
        }
    }

    private static final Entry[] NO_BUCKETS = {};
    private static final long SEED = ThreadLocalRandom.current().nextLong();

    private final SlotListener listener;

    /** The buckets of each slot; their number is a power of two, or 0. */
    private final @Nullable Entry[][] slots = new Entry[SlotHash.SLOT_COUNT][];

    private final int[] counts = new int[SlotHash.SLOT_COUNT];
    /** The results of {@link #absence} that somebody still holds; each refers to its key in this map. */
    private final Map<Name, WeakReference<Object>> absences = new WeakHashMap<>();

    private int size;
    private int expiring;

    /** Creates an empty keyspace without a listener. */
    public Keyspace() {
        this((slot, hasKeys) -> {});
    }

    /**
     * Creates an empty keyspace.
     *
     * @param listener called during changes
     */
    public Keyspace(SlotListener listener) {
        this.listener = listener;
        Arrays.fill(slots, NO_BUCKETS);
    }

    /** {@return the number of keys} */
    public int size() {
        return size;
    }

    /** {@return the number of keys with an expiry} */
    public int expiring() {
        return expiring;
    }

    /**
     * {@return the number of keys in a slot}
     *
     * @param slot 0..16383
     */
    public int size(int slot) {
        return counts[slot];
    }

    /**
     * {@return some keys of a slot}
     *
     * @param slot 0..16383
     * @param limit the most keys to return
     */
    public List<byte[]> keys(int slot, int limit) {
        List<byte[]> keys = new ArrayList<>(Math.min(limit, counts[slot]));
        for (Entry bucket : slots[slot]) {
            for (Entry entry = bucket; entry != null && keys.size() < limit; entry = entry.next) {
                keys.add(entry.key());
            }
        }
        return keys;
    }

    /**
     * {@return the entry of a key, null if there is none}
     *
     * @param key the key
     */
    public @Nullable Entry get(byte[] key) {
        @Nullable Entry[] buckets = slots[SlotHash.slot(key)];
        if (buckets.length == 0) {
            return null;
        }
        Entry entry = buckets[bucket(key, buckets.length)];
        while (entry != null && !Arrays.equals(entry.key(), key)) {
            entry = entry.next;
        }
        return entry;
    }

    /** {@return an object that stays the same until a key is written, for WATCH of a missing key} */
    public Object absence(byte[] key) {
        Name name = new Name(key);
        WeakReference<Object> known = absences.get(name);
        Object mark = known == null ? null : known.get();
        if (mark == null) {
            mark = new Name[] {name};
            absences.remove(name);
            absences.put(name, new WeakReference<>(mark));
        }
        return mark;
    }

    /**
     * Adds an entry, or replaces the one with the same key.
     *
     * @param entry an entry that is in no keyspace
     */
    public void put(Entry entry) {
        if (!absences.isEmpty()) {
            absences.remove(new Name(entry.key()));
        }
        int slot = SlotHash.slot(entry.key());
        Entry old = unlink(slots[slot], entry.key());
        if (old == null) {
            if (counts[slot] == slots[slot].length) {
                grow(slot);
            }
            size++;
            if (counts[slot]++ == 0) {
                listener.changed(slot, true);
            }
        }
        expiring += (entry.expires() ? 1 : 0) - (old != null && old.expires() ? 1 : 0);
        link(slots[slot], entry);
    }

    /**
     * Removes a key.
     *
     * @param key the key
     * @return the entry that it had, or null
     */
    public @Nullable Entry remove(byte[] key) {
        int slot = SlotHash.slot(key);
        Entry old = unlink(slots[slot], key);
        if (old != null) {
            size--;
            expiring -= old.expires() ? 1 : 0;
            if (--counts[slot] == 0) {
                slots[slot] = NO_BUCKETS;
                listener.changed(slot, false);
            }
        }
        return old;
    }

    /**
     * Visits the keys of some buckets. A walk that starts with cursor 0 and ends when 0 is returned visits every key that exists all the time, even if
     * others are added and removed between the calls.
     *
     * @param cursor 0, or what the last call returned
     * @param limit number of keys after which the call ends, at the end of a bucket
     * @param visitor called for each key; must not change the keyspace
     * @return the cursor for the next call, 0 at the end
     */
    public long scan(long cursor, int limit, Consumer<Entry> visitor) {
        int slot = (int) cursor & SlotHash.SLOT_COUNT - 1;
        // The bits of the position are counted from the highest to the lowest: in a table that has doubled, the visited
        // buckets are still the first ones.
        int position = (int) (cursor >>> 14);
        int visited = 0;
        while (visited < limit) {
            @Nullable Entry[] buckets = slots[slot];
            if (buckets.length > 0) {
                int mask = buckets.length - 1;
                for (Entry entry = buckets[position & mask]; entry != null; entry = entry.next) {
                    visitor.accept(entry);
                    visited++;
                }
                position = Integer.reverse(Integer.reverse(position | ~mask) + 1);
            }
            if (buckets.length == 0 || position == 0) {
                position = 0;
                if (++slot == SlotHash.SLOT_COUNT) {
                    return 0;
                }
            }
        }
        return (long) position << 14 | slot;
    }

    /** {@return all entries, as they are now; later writes do not change them} */
    public Entry[] snapshot() {
        Entry[] all = new Entry[size];
        int count = 0;
        for (@Nullable Entry[] buckets : slots) {
            for (Entry bucket : buckets) {
                for (Entry entry = bucket; entry != null; entry = entry.next) {
                    all[count++] = entry;
                }
            }
        }
        return all;
    }

    /** Removes all keys. */
    public void clear() {
        Arrays.fill(slots, NO_BUCKETS);
        for (int slot = 0; slot < counts.length; slot++) {
            if (counts[slot] > 0) {
                counts[slot] = 0;
                listener.changed(slot, false);
            }
        }
        size = 0;
        expiring = 0;
    }

    /**
     * Replaces all keys by those of another keyspace, which is empty afterwards.
     *
     * @param other a keyspace
     */
    public void takeFrom(Keyspace other) {
        clear();
        System.arraycopy(other.slots, 0, slots, 0, slots.length);
        for (int slot = 0; slot < counts.length; slot++) {
            counts[slot] = other.counts[slot];
            if (counts[slot] > 0) {
                listener.changed(slot, true);
            }
        }
        size = other.size;
        expiring = other.expiring;
        other.clear();
    }

    private static @Nullable Entry unlink(@Nullable Entry[] buckets, byte[] key) {
        if (buckets.length == 0) {
            return null;
        }
        int bucket = bucket(key, buckets.length);
        Entry before = null;
        Entry entry = buckets[bucket];
        while (entry != null && !Arrays.equals(entry.key(), key)) {
            before = entry;
            entry = entry.next;
        }
        if (entry == null) {
            return null;
        }
        if (before == null) {
            buckets[bucket] = entry.next;
        } else {
            before.next = entry.next;
        }
        return entry;
    }

    private void grow(int slot) {
        Entry[] grown = new Entry[Math.max(1, 2 * slots[slot].length)];
        for (Entry bucket : slots[slot]) {
            Entry entry = bucket;
            while (entry != null) {
                Entry next = entry.next;
                link(grown, entry);
                entry = next;
            }
        }
        slots[slot] = grown;
    }

    private static void link(@Nullable Entry[] buckets, Entry entry) {
        int bucket = bucket(entry.key(), buckets.length);
        entry.next = buckets[bucket];
        buckets[bucket] = entry;
    }

    private static int bucket(byte[] key, int buckets) {
        return hash(key) & buckets - 1;
    }

    /** Depends on a random seed, so that clients cannot choose keys that all fall into one bucket. */
    private static int hash(byte[] key) {
        long hash = SEED;
        for (byte next : key) {
            hash = (hash ^ (next & 0xff)) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> 32;
        }
        return (int) hash;
    }
}

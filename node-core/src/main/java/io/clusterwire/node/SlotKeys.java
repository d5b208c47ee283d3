package io.clusterwire.node;

import java.util.List;

/** The keys that a driver stores, by hash slot. Called in the thread that owns the {@link NodeCore}. */
public interface SlotKeys {
    /**
     * {@return whether a key exists and has not expired} Called while its slot moves, and for the commands that move keys.
     *
     * @param key the key; not to be changed
     */
    boolean exists(byte[] key);

    /**
     * {@return the number of keys in a slot} Some commands call it for all 16384 slots, so it should not walk over the keys.
     *
     * @param slot 0..16383
     */
    long count(int slot);

    /**
     * {@return keys of a slot, in any order}
     *
     * @param slot 0..16383
     * @param limit the most keys to return, 0 or more
     */
    List<byte[]> keys(int slot, int limit);
}

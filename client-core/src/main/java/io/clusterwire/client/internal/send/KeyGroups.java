package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.command.KeyHashes;
import io.clusterwire.client.internal.state.CoreCall;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;

/**
 * The keys of the unanswered commands that have several. It finds out whether a new command names only a part of the
 * keys of such a command, in a time that does not depend on the number of commands.
 *
 * <p>Each command gives its keys pseudo-random weights that add up to zero, and each key has the sum of its weights.
 * In the total over the keys of a new command, an earlier one therefore counts zero if the new one names all of its
 * keys or none. A collision of 64 bits can delay a command, or let one fail as overtaken. It cannot break the order.
 */
final class KeyGroups {
    /** Bounds the memory. A command whose keys have no room is a barrier. */
    private static final int MOST_KEYS = 1 << 16;

    /** A table that has had more keys is not kept when it is empty. */
    private static final int KEPT_KEYS = 1 << 13;

    private static final class Sums {
        long ofReads;
        long ofWrites;
    }

    private LongObjectHashMap<Sums> byKey = new LongObjectHashMap<>();
    private final ArrayDeque<Sums> spare = new ArrayDeque<>();

    boolean hasRoom(KeyHashes keys) {
        return byKey.size() + keys.count() <= MOST_KEYS;
    }

    /** Adds the keys of a command with the sign 1, and removes them with -1. */
    void count(CoreCall call, KeyHashes keys, int sign) {
        long total = 0;
        for (int i = 0; i < keys.count(); i++) {
            long weight = i == keys.count() - 1 ? -total : mix(mix(call.sequence()) + i);
            total += weight;
            Sums sums = byKey.get(keys.get(i));
            if (sums == null) {
                sums = spare.isEmpty() ? new Sums() : spare.pop();
                byKey.put(keys.get(i), sums);
            }
            if (call.traits().isRead()) {
                sums.ofReads += sign * weight;
            } else {
                sums.ofWrites += sign * weight;
            }
            if (sums.ofReads == 0 && sums.ofWrites == 0) {
                spare.push(byKey.remove(keys.get(i)));
            }
        }
        if (byKey.isEmpty() && spare.size() > KEPT_KEYS) {
            byKey = new LongObjectHashMap<>();
            spare.clear();
        }
    }

    /** {@return whether a command names some keys of an earlier one but not all, and one of the two writes} */
    boolean splits(CoreCall call, KeyHashes keys) {
        long total = 0;
        for (int i = 0; i < keys.count(); i++) {
            Sums sums = byKey.get(keys.get(i));
            if (sums != null) {
                total += sums.ofWrites + (call.traits().isRead() ? 0 : sums.ofReads);
            }
        }
        return total != 0;
    }

    /** The output function of SplitMix64. */
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}

package io.clusterwire.routing;

import java.util.Arrays;
import java.util.Objects;

/** The keys of a command, grouped by slot. It does not refer to the command, so a merge keeps none of its bytes. */
final class KeyParts {
    /** The keys, ordered by slot: the slot in the upper half, the position of the key in the lower one. */
    private final long[] keys;
    /** For each part, the index of its first key in {@link #keys}; then the number of keys. */
    private final int[] starts;

    KeyParts(CommandRouting routing) {
        keys = new long[routing.command().keyCount()];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = (long) routing.slotOfKey(i) << Integer.SIZE | i;
        }
        Arrays.sort(keys);
        int parts = 1;
        for (int i = 1; i < keys.length; i++) {
            parts += slotAt(i) == slotAt(i - 1) ? 0 : 1;
        }
        starts = new int[parts + 1];
        for (int i = 1, part = 1; i < keys.length; i++) {
            if (slotAt(i) != slotAt(i - 1)) {
                starts[part++] = i;
            }
        }
        starts[parts] = keys.length;
    }

    private int slotAt(int index) {
        return (int) (keys[index] >> Integer.SIZE);
    }

    int size() {
        return starts.length - 1;
    }

    int slot(int part) {
        return slotAt(starts[Objects.checkIndex(part, size())]);
    }

    /** The number of keys of the whole command. */
    int keyCount() {
        return keys.length;
    }

    int keyCount(int part) {
        return starts[Objects.checkIndex(part, size()) + 1] - starts[part];
    }

    /** The position of a part's key among the keys of the whole command. */
    int position(int part, int key) {
        return (int) keys[starts[part] + key];
    }
}

package io.clusterwire.benchmarks;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Parameters of the benchmarks that hash a key: its length and the position of the tag, with several keys in rotation. */
@State(Scope.Thread)
public abstract class SlotState extends HashTiming {
    /** Bytes of the key. */
    @Param({"7", "16", "32", "64", "256", "4096"})
    public int length;

    /** Position of the hash tag. */
    @Param({"none", "front", "middle"})
    public String tag;

    private int turn;

    /** The index of the next key. */
    final int next() {
        return turn++ & HashedKeys.COUNT - 1;
    }

    final byte[][] keys() {
        return HashedKeys.make(length, tag);
    }
}

package io.clusterwire.node.internal.host;

import io.clusterwire.slot.NodeId;

/** Random numbers that the seed determines, the same with every JDK (SplitMix64). */
public final class Randomness {
    private static final String DIGITS = "0123456789abcdef";

    private long state;

    public Randomness(long seed) {
        state = seed;
    }

    public long next() {
        state += 0x9e3779b97f4a7c15L;
        long mixed = (state ^ state >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    /** A number of 0..bound-1. */
    public int below(int bound) {
        return (int) (((next() >>> 32) * bound) >>> 32);
    }

    /** An id as servers make them: 40 hexadecimal digits. */
    public NodeId id() {
        StringBuilder text = new StringBuilder(40);
        while (text.length() < 40) {
            long bits = next();
            for (int i = 0; i < 8; i++) {
                text.append(DIGITS.charAt((int) (bits >>> (4 * i)) & 15));
            }
        }
        return NodeId.parse(text);
    }
}

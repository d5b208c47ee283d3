package io.clusterwire.bus;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The slot bitmap of a {@link BusFrame}, read in place: 2048 bytes, slot s is bit s mod 8 of byte s div 8, bit 0 the
 * least significant. Valid as long as the frame is. Only {@link #toSlotSet} allocates. Not thread-safe.
 */
public final class SlotBitmap {
    private final BusFrame frame;
    private int start;

    SlotBitmap(BusFrame frame) {
        this.frame = frame;
    }

    SlotBitmap point(int start) {
        this.start = start;
        return this;
    }

    /**
     * Returns whether a slot is in the set.
     *
     * @param slot 0..16383
     * @return true if its bit is set
     * @throws IndexOutOfBoundsException if {@code slot} is out of range
     */
    public boolean contains(int slot) {
        return (word(slot >> 6) >>> slot & 1) != 0;
    }

    /**
     * Returns 64 slots at once, in the form of {@link SlotSet#word}.
     *
     * @param i 0..255
     * @return slots 64 · i (bit 0) to 64 · i + 63 (bit 63)
     * @throws IndexOutOfBoundsException if {@code i} is out of range
     */
    public long word(int i) {
        return Bytes.word(frame.bytes, start + Objects.checkIndex(i, SlotSet.WORDS) * Long.BYTES);
    }

    /** {@return the number of slots in the set, 0..16384} */
    public int size() {
        byte[] bytes = frame.bytes;
        int size = 0;
        for (int at = start, end = at + SlotSet.BITMAP_LENGTH; at < end; at += Long.BYTES) {
            size += Long.bitCount(Bytes.word(bytes, at));
        }
        return size;
    }

    /** {@return whether the set contains no slot} */
    public boolean isEmpty() {
        return matches(SlotSet.EMPTY);
    }

    /**
     * Compares with a set in place.
     *
     * @param set the set
     * @return true if both contain the same slots
     */
    public boolean matches(SlotSet set) {
        return set.equalsBitmap(frame.bytes, start);
    }

    /**
     * Finds the next slot that is in one of two sets only, for example to apply what changed since the previous frame.
     *
     * @param set the set to compare with
     * @param from the first slot to look at, 0..16384
     * @return the slot, or 16384 if there is none
     * @throws IllegalArgumentException if {@code from} is out of range
     */
    public int nextDifference(SlotSet set, int from) {
        Bytes.requireRange("from", from, SlotHash.SLOT_COUNT);
        return set.nextDifference(from, frame.bytes, start);
    }

    /** {@return a copy of the set} */
    public SlotSet toSlotSet() {
        return SlotSet.ofBitmap(frame.bytes, start);
    }

    /** {@return the slots as ranges, for example {@code 0-5460 5462}; empty for none} */
    @Override
    public String toString() {
        return toSlotSet().toString();
    }

    /**
     * Not supported, because the next frame changes this view. Use {@code matches}, or copy the value with {@link #toSlotSet}.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public boolean equals(@Nullable Object other) {
        throw notAValue();
    }

    /**
     * Not supported, like {@link #equals}.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public int hashCode() {
        throw notAValue();
    }

    private static UnsupportedOperationException notAValue() {
        return new UnsupportedOperationException("A SlotBitmap changes with the next frame."
                + " Compare it with matches(), or copy it with toSlotSet().");
    }
}

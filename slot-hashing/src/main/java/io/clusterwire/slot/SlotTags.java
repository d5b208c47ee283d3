package io.clusterwire.slot;

import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest text of letters and digits that hashes to a slot. The CRC of a text is the CRC of all characters
 * but the last, advanced by one byte, XOR the CRC of the last one. So the last character is computed, and only the ones
 * before it are tried.
 */
final class SlotTags {
    private static final String ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private static final int MAX_LENGTH = 3;
    private static final int SLOT_MASK = SlotHash.SLOT_COUNT - 1;

    private SlotTags() {}

    static String find(int slot) {
        for (int length = 1; length <= MAX_LENGTH; length++) {
            String tag = find(slot, "", 0, length);
            if (tag != null) {
                return tag;
            }
        }
        throw new AssertionError("slot: " + slot + " (expected: a tag of at most three characters)");
    }

    private static @Nullable String find(int slot, String start, int crc, int length) {
        if (start.length() == length - 1) {
            int last = lastByte(slot, crc);
            return ALPHABET.indexOf(last) >= 0 ? start + (char) last : null;
        }
        for (int i = 0; i < ALPHABET.length(); i++) {
            char next = ALPHABET.charAt(i);
            String tag = find(slot, start + next, Crc16.append(crc, next), length);
            if (tag != null) {
                return tag;
            }
        }
        return null;
    }

    /** Returns the byte after which the slot is {@code slot}, given the CRC before it; -1 if there is none. */
    private static int lastByte(int slot, int crc) {
        int target = (slot ^ crc << 8) & SLOT_MASK;
        // The CRC of one byte b is f << 12 ^ f << 5 ^ f, where f = b ^ b >>> 4: the lowest eight bits determine f.
        int fold = (target ^ target << 5) & 0xff;
        int b = fold ^ fold >>> 4;
        return (Crc16.of(b) & SLOT_MASK) == target ? b ^ crc >>> 8 : -1;
    }
}

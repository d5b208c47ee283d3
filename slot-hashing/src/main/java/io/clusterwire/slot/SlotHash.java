package io.clusterwire.slot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Computes the hash slot of a key: the CRC-16 of its hash tag, or of the whole key if it has none (see
 * {@link HashTag}), modulo 16384.
 *
 * <p>Any bytes are a valid key, and the empty key has slot 0. Channels of sharded pub/sub (SSUBSCRIBE, SPUBLISH) are
 * hashed like keys.
 *
 * <p>All methods are pure functions and safe for use by several threads. Computing a slot or a CRC allocates nothing.
 * For Netty's {@code ByteBuf} see {@link ByteBufSlotHash}.
 *
 * <p>Source: Redis cluster specification, "Hash tags", and {@code keyHashSlot} of all Redis and Valkey releases from
 * 3.0 on.
 */
public final class SlotHash {
    /** The number of hash slots of a cluster. */
    public static final int SLOT_COUNT = 16384;

    /** The result of {@code patternSlot} if the keys that match a pattern can be in different slots. */
    public static final int ANY_SLOT = -1;

    private static final int SLOT_MASK = SLOT_COUNT - 1;

    private SlotHash() {}

    /**
     * {@return the slot of a key, 0..16383}
     *
     * @param key the key
     */
    public static int slot(byte[] key) {
        return slot(key, 0, key.length);
    }

    /**
     * {@return the slot of a key in a part of an array, 0..16383}
     *
     * @param array the array
     * @param offset index of the first byte of the key
     * @param length length of the key in bytes
     * @throws IndexOutOfBoundsException if the key is not within the array
     */
    public static int slot(byte[] array, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, array.length);
        return KeyBytes.crc(array, offset, offset + length, true) & SLOT_MASK;
    }

    /**
     * {@return the slot of the key between the position and the limit of a buffer, 0..16383} Both remain unchanged.
     *
     * @param key the buffer, of any kind and byte order
     */
    public static int slot(ByteBuffer key) {
        return crc(key, true) & SLOT_MASK;
    }

    /**
     * {@return the slot of a key that is the UTF-8 encoding of a text, 0..16383} As in {@code String.getBytes}, an
     * unpaired surrogate is encoded as a question mark.
     *
     * @param key the key as text
     */
    public static int slot(CharSequence key) {
        return TextBytes.crcOfKey(key) & SLOT_MASK;
    }

    /**
     * {@return the CRC-16/XMODEM of some bytes, 0..0xffff} Braces have no meaning here.
     *
     * @param bytes the bytes
     */
    public static int crc16(byte[] bytes) {
        return KeyBytes.crc(bytes, 0, bytes.length, false);
    }

    /**
     * {@return the CRC-16/XMODEM of a part of an array, 0..0xffff}
     *
     * @param array the array
     * @param offset index of the first byte
     * @param length number of bytes
     * @throws IndexOutOfBoundsException if the part is not within the array
     */
    public static int crc16(byte[] array, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, array.length);
        return KeyBytes.crc(array, offset, offset + length, false);
    }

    /**
     * {@return the CRC-16/XMODEM of the bytes between the position and the limit of a buffer, 0..0xffff} Both remain
     * unchanged.
     *
     * @param bytes the buffer, of any kind and byte order
     */
    public static int crc16(ByteBuffer bytes) {
        return crc(bytes, false);
    }

    /**
     * {@return the CRC-16/XMODEM of the UTF-8 encoding of a text, 0..0xffff}
     *
     * @param text the text
     */
    public static int crc16(CharSequence text) {
        return TextBytes.crc(text);
    }

    /**
     * {@return whether all keys are in the same slot, so that one command may contain them} True for no key and for
     * one.
     *
     * @param keys the keys
     */
    public static boolean sameSlot(byte[]... keys) {
        int first = keys.length == 0 ? 0 : slot(keys[0]);
        for (int i = 1; i < keys.length; i++) {
            if (slot(keys[i]) != first) {
                return false;
            }
        }
        return true;
    }

    /**
     * {@return whether all keys are in the same slot, so that one command may contain them} True for no key and for
     * one.
     *
     * @param keys the keys as text
     */
    public static boolean sameSlot(CharSequence... keys) {
        int first = keys.length == 0 ? 0 : slot(keys[0]);
        for (int i = 1; i < keys.length; i++) {
            if (slot(keys[i]) != first) {
                return false;
            }
        }
        return true;
    }

    /**
     * Groups keys by slot, to split a command whose keys are in several slots.
     *
     * <pre>{@code
     * SortedMap<Integer, List<byte[]>> groups = SlotHash.groupBySlot(keys, SlotHash::slot);
     * }</pre>
     *
     * @param <K> type of the keys
     * @param keys the keys; repeated keys remain repeated
     * @param slot computes the slot of a key, for example {@code SlotHash::slot}
     * @return the keys by slot in ascending order, in each slot in the given order
     */
    public static <K> SortedMap<Integer, List<K>> groupBySlot(
            Iterable<? extends K> keys, ToIntFunction<? super K> slot) {
        SortedMap<Integer, List<K>> groups = new TreeMap<>();
        for (K key : keys) {
            groups.computeIfAbsent(slot.applyAsInt(key), s -> new ArrayList<>()).add(key);
        }
        return groups;
    }

    /**
     * Returns the slot that contains all keys which match a glob pattern, by the rule of KEYS, SCAN and SORT in Redis
     * 7.4 and Valkey 8.0: the pattern contains none of {@code *}, {@code ?}, {@code [} and backslash, or has a hash tag
     * that ends before the first of them. Earlier servers search all slots.
     *
     * @param pattern the pattern
     * @return 0..16383, or {@link #ANY_SLOT}
     */
    public static int patternSlot(byte[] pattern) {
        int special = 0;
        while (special < pattern.length && !isSpecial(pattern[special])) {
            special++;
        }
        return special == pattern.length || endsBefore(special, HashTag.bounds(pattern)) ? slot(pattern) : ANY_SLOT;
    }

    /**
     * Returns the slot that contains all keys which match a glob pattern; see {@link #patternSlot(byte[])}.
     *
     * @param pattern the pattern as text
     * @return 0..16383, or {@link #ANY_SLOT}
     */
    public static int patternSlot(CharSequence pattern) {
        int special = 0;
        while (special < pattern.length() && !isSpecial(pattern.charAt(special))) {
            special++;
        }
        return special == pattern.length() || endsBefore(special, HashTag.bounds(pattern)) ? slot(pattern) : ANY_SLOT;
    }

    private static boolean isSpecial(int c) {
        return c == '*' || c == '?' || c == '[' || c == '\\';
    }

    private static boolean endsBefore(int index, long tag) {
        return tag != HashTag.NONE && HashTag.end(tag) < index;
    }

    private static int crc(ByteBuffer buffer, boolean tagged) {
        int start = buffer.position();
        int end = buffer.limit();
        if (buffer.hasArray()) {
            int offset = buffer.arrayOffset();
            return KeyBytes.crc(buffer.array(), offset + start, offset + end, tagged);
        }
        return KeyBytes.crc(buffer, start, end, tagged);
    }
}

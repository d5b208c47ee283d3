package io.clusterwire.slot;

import io.clusterwire.slot.internal.Words;
import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Hashes and searches the bytes of a key eight at a time. The bytes are in a {@code byte[]}, a {@link ByteBuffer} or a
 * {@link ByteBuf}, at absolute indexes. Callers check the bounds; {@code end} is exclusive.
 *
 * <p>The parameter is an {@code Object} so that there is one copy of each loop: testing the type costs less than a
 * virtual call for each word ({@code SlotOfByteBufBenchmark}).
 */
final class KeyBytes {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private KeyBytes() {}

    /**
     * Returns the CRC of the bytes from {@code start} to {@code end} or, if {@code tagged} is set, of the hash tag if
     * there is one. Each word is searched for an opening brace while it is hashed: searching first would slow
     * down all keys without a tag.
     */
    static int crc(Object bytes, int start, int end, boolean tagged) {
        int length = end - start;
        if (length <= 8) {
            return Crc16.ofShortKey(upToEight(bytes, start, end), length, tagged);
        }
        long first = word(bytes, start);
        if (tagged && (byte) first == '{') {
            return crcOfLeadingTag(bytes, start, end, first ^ '{');
        }
        long open = tagged ? Words.find(first, '{') : 0;
        if (open != 0) {
            return crcOfTag(bytes, start, end, start + index(open) + 1);
        }
        if (length <= 16) {
            long last = word(bytes, end - 8);
            open = tagged ? Words.find(last, '{') : 0;
            return open != 0
                    ? crcOfTag(bytes, start, end, end - 7 + index(open))
                    : Crc16.of(Long.reverseBytes(first) >>> ((16 - length) << 3), Long.reverseBytes(last));
        }
        return crcOfLongKey(bytes, start, end, first, tagged);
    }

    /**
     * Continues {@link #crc} for more than 16 bytes. One method would be too large for the compiler to inline: see the
     * short keys of SlotOfBytesBenchmark.
     */
    private static int crcOfLongKey(Object bytes, int start, int end, long first, boolean tagged) {
        int at = start + (end - start - 1 & 7) + 1;
        long a = 0;
        long b = 0;
        long c = 0;
        long d = Long.reverseBytes(first) >>> ((start - at) << 3);
        for (; at < end; at += 8) {
            long word = word(bytes, at);
            long open = tagged ? Words.find(word, '{') : 0;
            if (open != 0) {
                return crcOfTag(bytes, start, end, at + index(open) + 1);
            }
            long top = a;
            a = b ^ top;
            b = c ^ top >>> 48;
            c = d ^ top << 16;
            d = Long.reverseBytes(word) ^ top;
        }
        return Crc16.of(a, b, c, d);
    }

    /** Returns the index of the first {@code brace}, or -1. */
    static int indexOf(Object bytes, char brace, int start, int end) {
        for (int at = start; at < end; at += 8) {
            long found = Words.find(at <= end - 8 ? word(bytes, at) : upToEight(bytes, at, end), brace);
            if (found != 0) {
                return at + index(found);
            }
        }
        return -1;
    }

    /**
     * Returns the CRC of a key of more than eight bytes that starts with an opening brace. In {@code first}, its first
     * word, the brace is replaced by a zero, which does not change a CRC: the tag need not be loaded again.
     */
    private static int crcOfLeadingTag(Object bytes, int start, int end, long first) {
        int bits = Words.bitsBefore(first, '}');
        if (bits < Long.SIZE) {
            if (bits > Byte.SIZE) {
                return Crc16.of(Long.reverseBytes(first << -bits));
            }
        } else if (end - start >= 16) {
            long second = word(bytes, start + 8);
            bits = Words.bitsBefore(second, '}');
            if (bits < Long.SIZE) {
                return Crc16.of(Long.reverseBytes(first), Long.reverseBytes(second), bits);
            }
        }
        return crcOfTag(bytes, start, end, start + 1);
    }

    /** Returns the CRC of a key of more than eight bytes whose first opening brace is right before {@code tag}. */
    private static int crcOfTag(Object bytes, int start, int end, int tag) {
        int from = tag;
        if (tag <= end - 8) {
            // Fast path: most tags have at most 15 bytes, which are hashed as they are searched, not loaded twice.
            long first = word(bytes, tag);
            int length = index(Words.find(first, '}'));
            if (length > 0 && length < 8) {
                return Crc16.of(Long.reverseBytes(first << -(length << 3)));
            }
            if (length == 8 && tag <= end - 16) {
                long second = word(bytes, tag + 8);
                length = index(Words.find(second, '}'));
                if (length < 8) {
                    return Crc16.of(Long.reverseBytes(first), Long.reverseBytes(second), length << 3);
                }
                from = tag + 16;
            }
        }
        int close = indexOf(bytes, '}', from, end);
        return close > tag ? crc(bytes, tag, close, false) : crc(bytes, start, end, false);
    }

    /** Returns the index of the first byte that {@link Words#find} found; 8 if there is none. */
    private static int index(long found) {
        return Long.numberOfTrailingZeros(found) >>> 3;
    }

    /** Returns at most eight bytes as a word, with zeros after the last one. */
    private static long upToEight(Object bytes, int start, int end) {
        int length = end - start;
        if (length >= 4) {
            return (half(bytes, start) & 0xffff_ffffL) | (half(bytes, end - 4) & 0xffff_ffffL) << ((length - 4) << 3);
        }
        return length == 0
                ? 0
                : (get(bytes, start) & 0xffL)
                        | (get(bytes, start + (length >> 1)) & 0xffL) << (length >> 1 << 3)
                        | (get(bytes, end - 1) & 0xffL) << ((length - 1) << 3);
    }

    private static long word(Object bytes, int index) {
        if (bytes instanceof byte[] array) {
            return Words.get(array, index);
        }
        if (bytes instanceof ByteBuffer buffer) {
            long word = buffer.getLong(index);
            return buffer.order() == ByteOrder.LITTLE_ENDIAN ? word : Long.reverseBytes(word);
        }
        return ((ByteBuf) bytes).getLongLE(index);
    }

    private static int half(Object bytes, int index) {
        if (bytes instanceof byte[] array) {
            return (int) INT.get(array, index);
        }
        if (bytes instanceof ByteBuffer buffer) {
            int half = buffer.getInt(index);
            return buffer.order() == ByteOrder.LITTLE_ENDIAN ? half : Integer.reverseBytes(half);
        }
        return ((ByteBuf) bytes).getIntLE(index);
    }

    private static byte get(Object bytes, int index) {
        if (bytes instanceof byte[] array) {
            return array[index];
        }
        return bytes instanceof ByteBuffer buffer ? buffer.get(index) : ((ByteBuf) bytes).getByte(index);
    }
}

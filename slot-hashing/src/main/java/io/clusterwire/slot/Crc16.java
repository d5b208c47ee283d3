package io.clusterwire.slot;

import io.clusterwire.slot.internal.Utf8;
import io.clusterwire.slot.internal.Words;

/**
 * CRC-16/XMODEM (polynomial x^16 + x^12 + x^5 + 1, initial value 0, not reflected, no final XOR) of big-endian words,
 * without lookup tables.
 *
 * <p>The CRC is the message, as a polynomial over GF(2), times x^16, modulo {@code P = x^16 + x^12 + x^5 + 1}. Squaring
 * a polynomial over GF(2) doubles every exponent, so {@code P} also divides {@code x^32 + x^24 + x^10 + 1} and so on:
 * for each power of two {@code n},
 *
 * <pre>
 * x^16n = x^12n + x^5n + 1  (mod P)     n     distances in bits
 *                                       16    64, 176, 256      words of 64 bits fold into a window of four
 *                                        8    32,  88, 128      four words fold into two
 *                                        4    16,  44,  64      two into one
 *                                        1     4,  11,  16      one into the CRC
 * </pre>
 *
 * A bit may be moved down by all three distances at once. Eight bytes cost six register operations this way, and eight
 * loads with tables.
 *
 * <p>If a distance is shorter than the folded part, bits land in that part and must be folded again. All these rounds
 * together are a division by {@code 1 + s^a + s^b + …}, where s is a right shift by one bit, and over GF(2)
 * {@code 1 / (1 + q) = (1 + q)(1 + q^2)(1 + q^4)…}, which takes a few shifts.
 *
 * <p>The initial value is 0, so leading zeros do not change the CRC: the first word of a key may be padded with them.
 */
final class Crc16 {
    private Crc16() {}

    /** Returns the CRC of eight bytes. */
    static int of(long word) {
        long fold = word ^ word >>> 4 ^ word >>> 11 ^ word >>> 16;
        fold ^= fold >>> 8 ^ fold >>> 22 ^ fold >>> 32;
        fold ^= fold >>> 16 ^ fold >>> 44;
        fold ^= fold >>> 32;
        return (int) (fold << 12 ^ fold << 5 ^ fold) & 0xffff;
    }

    /** Returns the CRC of 16 bytes. */
    static int of(long high, long low) {
        return of(fold(high, low));
    }

    /** Returns eight bytes that have the same CRC as these 16, whatever follows. */
    static long fold(long high, long low) {
        long fold = high ^ high >>> 16 ^ high >>> 44;
        fold ^= fold >>> 32;
        return low ^ fold << 48 ^ fold << 20 ^ fold;
    }

    /** Returns what {@link #fold} does, for eight bytes and the UTF-8 of a character that is not a surrogate. */
    static long foldChar(long folded, char next) {
        if (next < 0x80) {
            return foldBits(folded, next, 8);
        }
        int low = twelveBits(next);
        return next < 0x800
                ? foldBits(folded, 0xc080 | low, 16)
                : foldBits(foldBits(folded, 0xe0 | next >> 12, 8), 0x8080 | low, 16);
    }

    /**
     * Returns what {@link #foldChar} does, for a surrogate. Each half of a pair adds two of the pair's four bytes. An
     * unpaired surrogate adds a question mark.
     *
     * @param partner the character at {@link Utf8#partnerIndex}
     */
    static long foldSurrogate(long folded, char surrogate, char partner) {
        if (Character.isSurrogatePair(surrogate, partner)) {
            int top = Character.toCodePoint(surrogate, partner) >> 12;
            return foldBits(folded, 0xf080 | twelveBits(top), 16);
        }
        return Character.isSurrogatePair(partner, surrogate)
                ? foldBits(folded, 0x8080 | twelveBits(Character.toCodePoint(partner, surrogate)), 16)
                : foldBits(folded, '?', 8);
    }

    /** Spreads the lowest twelve bits over two bytes, as UTF-8 does. */
    private static int twelveBits(int value) {
        return (value << 2 & 0x3f00) | (value & 0x3f);
    }

    /** Appends at most 16 bits. Those that leave the word move down by 16, 44 and 64, so all land within it. */
    private static long foldBits(long folded, long value, int bits) {
        long top = folded >>> -bits;
        return Long.rotateLeft(folded, bits) ^ value ^ (top << 48 ^ top << 20);
    }

    /** Returns the CRC of eight bytes and the first {@code bits} bits, 0 to 56, of eight more. */
    static int of(long high, long low, int bits) {
        // Two shifts, since a shift by 64 bits does nothing.
        return of(high >>> 1 >>> (63 - bits), high << bits | low >>> 1 >>> (63 - bits));
    }

    /** Returns the CRC of 32 bytes. */
    static int of(long a, long b, long c, long d) {
        long fold = a ^ a >>> 32;
        long second = b ^ fold << 32 ^ fold >>> 24;
        long third = c ^ fold << 40 ^ fold;
        fold = second ^ second >>> 32;
        return of(third ^ fold << 32 ^ fold >>> 24, d ^ fold << 40 ^ fold);
    }

    /** Returns the CRC of bytes whose CRC is {@code crc}, followed by an ASCII character. */
    static int append(int crc, char next) {
        return of(next ^ crc >>> 8) ^ (crc << 8 & 0xffff);
    }

    /**
     * Returns the CRC of a key of at most eight bytes or, if {@code tagged} is set, of its hash tag if it has one.
     *
     * @param word the bytes, little-endian, with zeros after the last one
     */
    static int ofShortKey(long word, int length, boolean tagged) {
        if (tagged && (byte) word == '{') {
            int bits = Words.bitsBefore(word, '}');
            if (bits > Byte.SIZE && bits < Long.SIZE) {
                // The brace becomes a leading zero.
                return of(Long.reverseBytes((word ^ '{') << -bits));
            }
        } else if (tagged && Words.find(word, '{') != 0) {
            // Two shifts, since a shift by 64 bits does nothing.
            long rest = word >>> Words.bitsBefore(word, '{') >>> Byte.SIZE;
            int bits = Words.bitsBefore(rest, '}');
            if (bits > 0 && bits < Long.SIZE) {
                return of(Long.reverseBytes(rest << -bits));
            }
        }
        return of(Long.reverseBytes(word << -(length << 3)));
    }
}

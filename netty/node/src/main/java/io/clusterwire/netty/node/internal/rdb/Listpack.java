package io.clusterwire.netty.node.internal.rdb;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Reads the elements of a listpack, in which servers keep small collections. Integers are returned as decimal text.
 *
 * <pre>
 * listpack = 4 bytes size, 2 bytes count (65535: unknown), *(entry back-length), FF   ; little-endian
 * entry    = 0xxxxxxx                           ; unsigned integer
 *          / 10xxxxxx bytes / 1110xxxx byte bytes / F0 4 bytes bytes   ; string with a length of 6, 12 or 32 bits
 *          / 110xxxxx byte                      ; signed integer of 13 bits
 *          / F1 / F2 / F3 / F4                  ; followed by a signed integer of 2, 3, 4 or 8 bytes
 * </pre>
 */
final class Listpack {
    private static final int HEADER_LENGTH = 6;
    private static final int UNKNOWN_COUNT = 0xffff;
    private static final int END = 0xff;
    private static final int MAX_BACK_LENGTH = 5;

    private final ByteBuf in;
    private final int count;
    private int read;

    Listpack(byte[] bytes) {
        in = Unpooled.wrappedBuffer(bytes);
        if (bytes.length <= HEADER_LENGTH
                || in.readIntLE() != bytes.length
                || in.getUnsignedByte(bytes.length - 1) != END) {
            throw new RdbException("listpack: wrong size or end");
        }
        count = in.readUnsignedShortLE();
        in.writerIndex(bytes.length - 1);
    }

    boolean hasNext() {
        if (!in.isReadable() && count != UNKNOWN_COUNT && count != read) {
            throw new RdbException("listpack: " + read + " elements (expected: " + count + ")");
        }
        return in.isReadable();
    }

    byte[] next() {
        int start = in.readerIndex();
        byte[] element = entry(require(1).readUnsignedByte());
        skipBackLength(in.readerIndex() - start);
        read++;
        return element;
    }

    private byte[] entry(int first) {
        if (first < 0x80) {
            return RdbStrings.decimal(first);
        } else if (first < 0xc0) {
            return bytes(first & 0x3f);
        } else if (first < 0xe0) {
            return RdbStrings.decimal(((first & 0x1f) << 8 | require(1).readUnsignedByte()) << 19 >> 19);
        } else if (first < 0xf0) {
            return bytes((first & 0x0f) << 8 | require(1).readUnsignedByte());
        }
        return switch (first) {
            case 0xf0 -> bytes(require(4).readUnsignedIntLE());
            case 0xf1 -> RdbStrings.decimal(require(2).readShortLE());
            case 0xf2 -> RdbStrings.decimal(require(3).readMediumLE());
            case 0xf3 -> RdbStrings.decimal(require(4).readIntLE());
            case 0xf4 -> RdbStrings.decimal(require(8).readLongLE());
            default -> throw new RdbException("listpack: an entry starts with " + first + " (expected: 0..244)");
        };
    }

    /** Seven bits a byte, the highest first. For lengths such as 16383, some releases write a leading zero and others do not. */
    private void skipBackLength(int length) {
        long value = 0;
        for (int i = 0; i < MAX_BACK_LENGTH && value < length; i++) {
            value = value << 7 | (require(1).readByte() & 0x7f);
        }
        if (value != length) {
            throw new RdbException("listpack: back length " + value + " (expected: " + length + ")");
        }
    }

    private byte[] bytes(long length) {
        require(length);
        byte[] bytes = new byte[(int) length];
        in.readBytes(bytes);
        return bytes;
    }

    private ByteBuf require(long bytes) {
        return RdbStrings.require(in, bytes);
    }
}

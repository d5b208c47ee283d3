package io.clusterwire.netty.node.internal.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;

/**
 * Lengths and strings in snapshots and DUMP payloads.
 *
 * <pre>
 * length = 00xxxxxx                       ; 6 bits
 *        / 01xxxxxx byte                  ; 14 bits
 *        / 80 4 bytes / 81 8 bytes        ; big-endian
 * string = length bytes
 *        / C0 byte / C1 2 bytes / C2 4 bytes  ; a signed little-endian integer, as decimal text
 *        / C3 length length bytes         ; packed length, plain length, LZF data
 * </pre>
 */
public final class RdbStrings {
    /** The type of a string value; the others are in {@link #TYPES}. */
    public static final int STRING = 0;

    static final int MAX_LENGTH = 512 << 20;
    private static final String[] TYPES =
            ("string,list,set,sorted set,hash,sorted set,module value,module value,,hash,list,set,"
                            + "sorted set,hash,list,stream,hash,sorted set,list,stream,set,stream")
                    .split(",", -1);

    /** Thrown if bytes are missing. Reading starts again when more have arrived. */
    public static final class Incomplete extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Incomplete() {
            super("incomplete", null, false, false);
        }
    }

    private RdbStrings() {}

    public static ByteBuf require(ByteBuf in, long bytes) {
        if (in.readableBytes() < bytes) {
            throw new Incomplete();
        }
        return in;
    }

    public static String typeName(int type) {
        return type < TYPES.length ? TYPES[type] : "value of type " + type;
    }

    public static void writeLength(ByteBuf out, int length) {
        if (length < 64) {
            out.writeByte(length);
        } else if (length < 1 << 14) {
            out.writeShort(1 << 14 | length);
        } else {
            out.writeByte(0x80).writeInt(length);
        }
    }

    public static void writeString(ByteBuf out, byte[] text) {
        writeLength(out, text.length);
        out.writeBytes(text);
    }

    /** The length of a string with the length before it. */
    public static long length(byte[] text) {
        return text.length + (text.length < 64 ? 1L : text.length < 1 << 14 ? 2 : 5);
    }

    public static long readLength(ByteBuf in) {
        int first = require(in, 1).readUnsignedByte();
        return switch (first >> 6) {
            case 0 -> first;
            case 1 -> (first & 0x3f) << 8 | require(in, 1).readUnsignedByte();
            default ->
                switch (first) {
                    case 0x80 -> require(in, 4).readUnsignedInt();
                    case 0x81 -> require(in, 8).readLong();
                    default -> throw new RdbException("length: starts with " + first + " (expected: 0..129)");
                };
        };
    }

    static byte[] decimal(long number) {
        return Long.toString(number).getBytes(ISO_8859_1);
    }

    private static int readSize(ByteBuf in, int limit) {
        long size = readLength(in);
        if (size < 0 || size > limit) {
            throw new RdbException(
                    "a string of " + Long.toUnsignedString(size) + " bytes (expected: at most " + limit + ")");
        }
        return (int) size;
    }

    public static byte[] readString(ByteBuf in) {
        return readString(in, MAX_LENGTH);
    }

    /** Reads a string of at most so many bytes, after it has been unpacked. */
    static byte[] readString(ByteBuf in, int limit) {
        int first = require(in, 1).getUnsignedByte(in.readerIndex());
        if (first < 0xc0) {
            return readBytes(in, readSize(in, limit));
        }
        in.skipBytes(1);
        return switch (first) {
            case 0xc0 -> decimal(require(in, 1).readByte());
            case 0xc1 -> decimal(require(in, 2).readShortLE());
            case 0xc2 -> decimal(require(in, 4).readIntLE());
            case 0xc3 -> {
                int packed = readSize(in, MAX_LENGTH);
                int plain = readSize(in, limit);
                yield unpack(readBytes(in, packed), plain);
            }
            default -> throw new RdbException("string: starts with " + first + " (expected: 0..195)");
        };
    }

    private static byte[] readBytes(ByteBuf in, int length) {
        require(in, length);
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    /**
     * Unpacks LZF data.
     *
     * <pre>
     * 000nnnnn                     ; n + 1 plain bytes follow
     * nnnddddd [length] distance   ; copy n + 2 bytes from d + 1 bytes before; if n is 7, another byte is added to it
     * </pre>
     */
    private static byte[] unpack(byte[] in, int length) {
        if (length > 88L * in.length) { // More than the format can express: do not allocate it.
            throw new RdbException("LZF data: " + in.length + " bytes for " + length);
        }
        byte[] out = new byte[length];
        int from = 0;
        int to = 0;
        try {
            while (from < in.length) {
                int control = in[from++] & 0xff;
                int count = control >> 5;
                if (count == 0) {
                    System.arraycopy(in, from, out, to, control + 1);
                    from += control + 1;
                    to += control + 1;
                } else {
                    count += 2 + (count == 7 ? in[from++] & 0xff : 0);
                    int source = to - ((control & 0x1f) << 8 | (in[from++] & 0xff)) - 1;
                    for (int i = 0; i < count; i++) { // The copy may overlap itself.
                        out[to++] = out[source++];
                    }
                }
            }
        } catch (IndexOutOfBoundsException e) {
            to = -1;
        }
        if (to != length) {
            throw new RdbException("LZF data: malformed (expected: " + length + " bytes)");
        }
        return out;
    }
}

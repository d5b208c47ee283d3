package io.clusterwire.resp;

import static io.clusterwire.resp.ReplicationReader.UNKNOWN_DATABASE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Keeps the start of a snapshot (RDB), to find the database that is selected in the stream after it.
 *
 * <pre>
 * snapshot = magic *(0xfa string string) ...    ; the AUX fields, each with a name and a value
 * string   = length bytes / 0xc0 int8 / 0xc1 int16 / 0xc2 int32 / 0xc3 length length lzf-bytes
 * </pre>
 */
final class SnapshotHeader {
    /** Servers write the field within the first 100 bytes. */
    private static final int MAX_KEPT = 1 << 16;

    private static final int MAGIC_LENGTH = 9;
    private static final byte AUX_FIELD = (byte) 0xfa;

    private final ByteBuf kept = Unpooled.buffer();

    /** Takes the next part of the snapshot. */
    void add(ByteBuf in, int index, int length) {
        if (kept.writerIndex() < MAX_KEPT) {
            kept.writeBytes(in, index, Math.min(length, MAX_KEPT - kept.writerIndex()));
        }
    }

    /** Returns the value of the AUX field {@code repl-stream-db}, or {@link ReplicationReader#UNKNOWN_DATABASE}. */
    int streamDatabase() {
        ByteBuffer in = kept.nioBuffer();
        try {
            if (!text(in, MAGIC_LENGTH).matches("REDIS\\d+|VALKEY\\d+")) {
                return UNKNOWN_DATABASE;
            }
            while (in.get() == AUX_FIELD) {
                String name = string(in);
                String value = string(in);
                if (name.equals("repl-stream-db")) {
                    return StreamContext.database(
                            Unpooled.wrappedBuffer(value.getBytes(ISO_8859_1)), 0, value.length());
                }
            }
            return UNKNOWN_DATABASE;
        } catch (BufferUnderflowException unreadable) {
            // Not an error: the snapshot is passed on in whatever format it has.
            return UNKNOWN_DATABASE;
        }
    }

    /** Reads a string. A compressed one is returned as empty: servers compress only strings above 20 bytes. */
    private static String string(ByteBuffer in) {
        int first = in.get() & 0xff;
        return switch (first) {
            case 0xc0 -> Integer.toString(in.get());
            case 0xc1 -> Integer.toString(Short.reverseBytes(in.getShort()));
            case 0xc2 -> Integer.toString(Integer.reverseBytes(in.getInt()));
            case 0xc3 -> {
                int compressed = length(in.get() & 0xff, in);
                length(in.get() & 0xff, in); // the length after decompression
                text(in, compressed);
                yield "";
            }
            default -> text(in, length(first, in));
        };
    }

    /** Reads the rest of a length of 6, 14 or 32 bits. Returns a negative number for any other encoding. */
    private static int length(int first, ByteBuffer in) {
        return switch (first >> 6) {
            case 0 -> first;
            case 1 -> (first & 0x3f) << 8 | (in.get() & 0xff);
            default -> first == 0x80 ? in.getInt() : -1;
        };
    }

    private static String text(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, ISO_8859_1);
    }
}

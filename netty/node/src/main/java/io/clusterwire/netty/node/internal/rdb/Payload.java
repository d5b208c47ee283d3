package io.clusterwire.netty.node.internal.rdb;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.StoredValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** The reply to DUMP, which RESTORE and MIGRATE send: type, value, two bytes of version, CRC-64, the last two little-endian. */
public final class Payload {
    /** The version that is written. All servers since Redis 5 read it. */
    public static final int VERSION = 9;

    private static final int TRAILER_LENGTH = 10;

    private Payload() {}

    /** Writes a value without its expiry, in the plain encoding of its type and without compression. */
    public static byte[] write(StoredValue value) {
        ByteBuf out = Unpooled.buffer();
        switch (value.type()) {
            case STRING -> string(out.writeByte(RdbStrings.STRING), value.asString());
            case LIST -> {
                header(out, ValueTypes.LIST, value.asList().size());
                value.asList().forEach(element -> string(out, element));
            }
            case SET -> {
                header(out, ValueTypes.SET, value.asSet().size());
                value.asSet().forEach(member -> string(out, bytes(member)));
            }
            case HASH -> {
                header(out, ValueTypes.HASH, value.asHash().size());
                value.asHash().forEach((field, content) -> string(string(out, bytes(field)), content));
            }
            case SORTED_SET -> {
                header(out, ValueTypes.SORTED_SET, value.asSortedSet().size());
                value.asSortedSet()
                        .forEach((member, score) -> string(out, bytes(member)).writeDoubleLE(score));
            }
        }
        out.writeShortLE(VERSION);
        out.writeLongLE(Crc64.update(0, out, 0, out.writerIndex()));
        return ByteBufUtil.getBytes(out);
    }

    private static void header(ByteBuf out, int type, int count) {
        RdbStrings.writeLength(out.writeByte(type), count);
    }

    /** Grows by doubling: Netty grows large buffers in steps of 4 MiB, which takes quadratic time. */
    private static ByteBuf string(ByteBuf out, byte[] bytes) {
        long needed = out.writerIndex() + RdbStrings.length(bytes) + Double.BYTES + TRAILER_LENGTH;
        if (needed > out.capacity()) {
            out.capacity(Math.toIntExact(Math.max(needed, Math.min(2L * out.capacity(), 1 << 30))));
        }
        RdbStrings.writeString(out, bytes);
        return out;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /**
     * Reads a payload of any version: the number of a type keeps its meaning in later versions.
     *
     * @param limit how much memory the value may need, in bytes
     * @param needsChecksum false to accept the checksum 0, which stands for none
     * @throws CommandException with the reply if the payload is malformed, too large, or of another type
     */
    public static StoredValue read(byte[] payload, int limit, boolean needsChecksum) {
        int end = payload.length - TRAILER_LENGTH;
        ByteBuf in = Unpooled.wrappedBuffer(payload);
        if (end < 0
                || ((needsChecksum || in.getLongLE(end + 2) != 0)
                        && in.getLongLE(end + 2) != Crc64.update(0, in, 0, end + 2))) {
            throw new CommandException("ERR DUMP payload version or checksum are wrong");
        }
        int version = in.getUnsignedShortLE(end);
        try {
            StoredValue value = new ValueReader(in.writerIndex(end), limit).read(version);
            if (in.isReadable()) {
                throw new RdbException(in.readableBytes() + " bytes after the value");
            }
            return value;
        } catch (RdbStrings.Incomplete e) {
            throw new CommandException("ERR Bad data format: the value is incomplete");
        } catch (RdbException e) {
            throw new CommandException("ERR Bad data format: " + e.getMessage());
        }
    }
}

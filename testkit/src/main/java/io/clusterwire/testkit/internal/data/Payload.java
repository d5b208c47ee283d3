package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.CommandException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** The reply to DUMP, which RESTORE and MIGRATE send: type, value, two bytes of version, CRC-64, the last two little-endian. */
public final class Payload {
    private static final int TRAILER_LENGTH = 10;

    private Payload() {}

    /**
     * {@return the payload of a string}
     *
     * @param value the string
     */
    public static byte[] dump(byte[] value) {
        ByteBuf out = Unpooled.buffer(value.length + 16).writeByte(SnapshotStrings.STRING);
        SnapshotStrings.writeString(out, value);
        out.writeShortLE(SnapshotWriter.VERSION);
        out.writeLongLE(Crc64.update(0, out, 0, out.writerIndex()));
        byte[] payload = new byte[out.readableBytes()];
        out.readBytes(payload);
        return payload;
    }

    /** Returns the string in a payload. Versions are not compared: strings are the same in all. */
    static byte[] restore(byte[] payload) {
        int end = payload.length - TRAILER_LENGTH;
        ByteBuf in = Unpooled.wrappedBuffer(payload);
        if (end < 1 || (in.getLongLE(end + 2) != 0 && in.getLongLE(end + 2) != Crc64.update(0, in, 0, end + 2))) {
            throw new CommandException("ERR DUMP payload version or checksum are wrong");
        }
        int type = in.writerIndex(end).readUnsignedByte();
        if (type != SnapshotStrings.STRING) {
            throw new CommandException(
                    "ERR Bad data format: " + SnapshotStrings.typeName(type) + " (expected: string)");
        }
        try {
            byte[] value = SnapshotStrings.readString(in);
            if (!in.isReadable()) {
                return value;
            }
        } catch (SnapshotException | SnapshotStrings.Incomplete e) {
            throw new CommandException("ERR Bad data format");
        }
        throw new CommandException("ERR Bad data format");
    }
}

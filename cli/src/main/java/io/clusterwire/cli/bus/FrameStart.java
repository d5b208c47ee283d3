package io.clusterwire.cli.bus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.netty.buffer.ByteBuf;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first fields of a frame that is not complete, and that {@link BusFrame} therefore does not read. Null: not captured, or not in this layout.
 *
 * @param type the whole type field
 * @param captured the number of bytes that are there
 */
record FrameStart(
        int length,
        int version,
        int type,
        int port,
        int captured,
        @Nullable Long currentEpoch,
        @Nullable Long configEpoch,
        @Nullable String sender) {
    /** The bytes up to the end of the type. */
    static final int LEAST_BYTES = 14;

    private static final String SIGNATURE = "RCmb";
    private static final int SENDER_AT = 40;
    private static final int SENDER_END = 80;
    private static final Pattern ID = Pattern.compile("[0-9a-z]*");

    /** Returns whether the signature is at {@code index}, as far as there are bytes. */
    static boolean hasSignature(ByteBuf in, int index) {
        for (int i = 0; i < SIGNATURE.length() && index + i < in.writerIndex(); i++) {
            if (in.getByte(index + i) != SIGNATURE.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the fields at the reader index, or null if there are too few or if no server would have sent them. */
    static @Nullable FrameStart of(ByteBuf in) {
        ByteBuf bytes = in.slice();
        int captured = bytes.readableBytes();
        if (captured < LEAST_BYTES || !hasSignature(bytes, 0)) {
            return null;
        }
        int length = bytes.getInt(4);
        int version = bytes.getUnsignedShort(8);
        int type = bytes.getUnsignedShort(12);
        if (type >= BusMessageType.LIGHT_BIT) {
            return version == 1 && fitsLightBody(bytes, type ^ BusMessageType.LIGHT_BIT, length)
                    ? new FrameStart(length, version, type, 0, captured, null, null, null)
                    : null;
        }
        String sender = captured > SENDER_AT
                ? bytes.toString(SENDER_AT, Math.min(captured, SENDER_END) - SENDER_AT, ISO_8859_1)
                : "";
        if (version > 1
                || length < BusLayout.V0.headerLength()
                || !ID.matcher(sender).matches()) {
            return null;
        }
        return new FrameStart(
                length,
                version,
                type,
                bytes.getUnsignedShort(10),
                captured,
                number(bytes, 16),
                number(bytes, 24),
                captured >= SENDER_END ? sender : null);
    }

    private static boolean fitsLightBody(ByteBuf bytes, int type, int length) {
        int body = BusLayout.LIGHT.headerLength();
        if (length < body + 8) {
            return false;
        }
        if (BusMessageType.isPublish(type)) {
            return !bytes.isReadable(body + 8)
                    || length == body + 8 + bytes.getUnsignedInt(body) + bytes.getUnsignedInt(body + 4);
        }
        return BusMessageType.canBeLight(type);
    }

    private static @Nullable Long number(ByteBuf bytes, int index) {
        return bytes.isReadable(index + Long.BYTES) ? bytes.getLong(index) : null;
    }

    String layout() {
        return type >= BusMessageType.LIGHT_BIT ? BusLayout.LIGHT.label() : "V" + version;
    }

    @Nullable
    String typeName() {
        return BusMessageType.nameOf(type & ~BusMessageType.LIGHT_BIT);
    }
}

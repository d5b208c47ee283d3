package io.clusterwire.bus;

import io.clusterwire.slot.internal.Words;
import org.jspecify.annotations.Nullable;

/**
 * The two families of servers. On the bus they differ in extension type 4, which is
 * {@link ExtensionType#INTERNAL_SECRET} in Redis and {@link ExtensionType#CLIENT_IPV4} in Valkey.
 */
public enum Family {
    /** Redis, all releases. */
    REDIS,
    /** Valkey, all releases. */
    VALKEY;

    /** Header flags that only Valkey sets. */
    private static final int VALKEY_FLAGS = NodeFlags.LIGHT_HDR_PUBLISH
            | NodeFlags.LIGHT_HDR_MODULE
            | NodeFlags.MY_PRIMARY_FAIL
            | NodeFlags.AUTH_NACK_SUPPORTED;

    private static final int TYPE_AT = WireField.EXTENSION_TYPE.offset(BusLayout.V1_7_0);
    private static final int SECRET_LENGTH = PingExtension.HEADER_LENGTH + BusLayout.NODE_ID_LENGTH;

    /**
     * Returns the family that sent a frame, or null if nothing shows it. The evidence by weight: flags of Valkey; a secret of Redis,
     * which is 40 id characters; an extension number that only Valkey uses; the last byte of extension 4, which is NUL
     * in Valkey's text.
     */
    static @Nullable Family of(BusFrame frame) {
        if (frame.layout == BusLayout.LIGHT || (frame.flags() & VALKEY_FLAGS) != 0) {
            return VALKEY;
        }
        byte[] bytes = frame.bytes;
        Family byNumber = null;
        Family byPayload = null;
        int length;
        for (int at = frame.extensionsStart(); at < frame.end(); at += length) {
            length = Bytes.i32(bytes, at);
            int type = Bytes.u16(bytes, at + TYPE_AT);
            int payload = at + PingExtension.HEADER_LENGTH;
            if (type > ExtensionType.INTERNAL_SECRET) {
                byNumber = VALKEY;
            } else if (type == ExtensionType.INTERNAL_SECRET && length > PingExtension.HEADER_LENGTH) {
                if (length == SECRET_LENGTH && Words.isNodeId(bytes, payload)) {
                    return REDIS;
                }
                byPayload = bytes[at + length - 1] == 0 ? VALKEY : REDIS;
            }
        }
        return byNumber != null ? byNumber : byPayload;
    }
}

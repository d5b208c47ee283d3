package io.clusterwire.netty.node.internal.rdb;

import io.netty.buffer.ByteBuf;

/** The checksum of snapshots and DUMP payloads: polynomial ad93d23594c935a9, bits reflected, start 0, no final xor. */
public final class Crc64 {
    private static final long REFLECTED_POLYNOMIAL = Long.reverse(0xad93d23594c935a9L);
    private static final long[] TABLE = new long[256];

    static {
        for (int i = 0; i < 256; i++) {
            long crc = i;
            for (int bit = 0; bit < 8; bit++) {
                crc = crc >>> 1 ^ ((crc & 1) == 0 ? 0 : REFLECTED_POLYNOMIAL);
            }
            TABLE[i] = crc;
        }
    }

    private Crc64() {}

    /** Continues a checksum, which is 0 at the start, with the bytes from one index to another. */
    public static long update(long crc, ByteBuf bytes, int from, int to) {
        long sum = crc;
        for (int i = from; i < to; i++) {
            sum = TABLE[(int) (sum ^ bytes.getByte(i)) & 0xff] ^ sum >>> 8;
        }
        return sum;
    }
}

package io.clusterwire.nodes.internal;

import io.netty.buffer.ByteBuf;

/** Removes what a failed write has appended to a buffer. */
public final class Rollback {
    private Rollback() {}

    /** Restores the writer index that a buffer had before the write. */
    public static void to(int writerIndex, ByteBuf out) {
        // A released buffer can reject its own index, and that exception would hide the cause.
        if (out.writerIndex() != writerIndex) {
            out.writerIndex(writerIndex);
        }
    }
}

package io.clusterwire.nodes.internal;

import io.clusterwire.slot.internal.Words;

/** The shape of ids that Redis and Valkey write. */
public final class NodeIds {
    public static final int ID_LENGTH = 40;

    private NodeIds() {}

    /** Whether {@code bytes[from..to)} is 40 characters of 0-9 and a-z, as servers require in nodes.conf. */
    public static boolean isWellFormed(byte[] bytes, int from, int to) {
        return to - from == ID_LENGTH && Words.isNodeId(bytes, from);
    }
}

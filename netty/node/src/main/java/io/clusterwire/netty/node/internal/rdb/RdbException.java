package io.clusterwire.netty.node.internal.rdb;

/** A snapshot or DUMP payload that cannot be read: it is malformed, too large, or contains a value that the reader does not support. */
public final class RdbException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public RdbException(String message) {
        super(message);
    }
}

package io.clusterwire.testkit.internal.data;

/** A snapshot or DUMP payload that cannot be read: it is malformed, or contains values other than strings. */
public final class SnapshotException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    SnapshotException(String message) {
        super(message);
    }
}

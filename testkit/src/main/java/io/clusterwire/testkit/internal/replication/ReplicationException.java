package io.clusterwire.testkit.internal.replication;

/** The primary sent something that this node cannot follow. The connection is to be closed. */
public final class ReplicationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplicationException(String message) {
        super(message);
    }
}

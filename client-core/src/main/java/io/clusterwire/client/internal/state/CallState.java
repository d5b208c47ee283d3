package io.clusterwire.client.internal.state;

/**
 * Where a {@link CoreCall} is. It passes through {@link #UNQUEUED} between any two places, except when it is written.
 */
public enum CallState {
    /** Unused, and kept for a later command. */
    FREE,
    /** In no queue: new, answered, or between two of the other states. */
    UNQUEUED,
    /** In the queue of its slot. */
    QUEUED,
    /** Its timer sends it again. */
    DELAYED,
    /** The next topology sends it again. */
    AWAITING_TOPOLOGY,
    /** On a connection, which has not written it. */
    UNWRITTEN,
    /** On a connection, which owes its reply. */
    WRITTEN,
    /** Its connection is lost, and the server may still execute it. */
    FENCING;

    boolean mayBecome(CallState next) {
        return switch (this) {
            case UNQUEUED -> next != UNQUEUED && next != WRITTEN;
            case UNWRITTEN -> next == UNQUEUED || next == WRITTEN;
            case FREE, QUEUED, DELAYED, AWAITING_TOPOLOGY, WRITTEN, FENCING -> next == UNQUEUED;
        };
    }
}

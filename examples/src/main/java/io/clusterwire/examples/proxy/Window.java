package io.clusterwire.examples.proxy;

/**
 * Limits the calls of one client, so that their replies take about {@link #BYTES}. The length of a reply is not known
 * before it arrives, so the window expects that of the client's recent requests and replies.
 */
final class Window {
    static final int BYTES = 1 << 20;

    /** Bounds the excess if replies are suddenly longer than expected. */
    private static final int MAX_CALLS = 32;

    /** A new client starts with one call at a time. */
    private int expected = BYTES;

    void requested(int length) {
        expected = Math.max(expected, length);
    }

    /** A long reply shrinks the window at once. Short replies widen it slowly. */
    void replied(int length) {
        expected = Math.max(expected - expected / 8, length);
    }

    boolean hasRoom(int calls, long heldBytes) {
        return calls < MAX_CALLS && heldBytes + (long) calls * expected < BYTES;
    }
}

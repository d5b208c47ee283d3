package io.clusterwire.client.internal.state;

/** A number of commands that the core holds, and their length. */
final class Load {
    /** About the bytes of a call with the driver's object and its failure, without its command. */
    static final int OVERHEAD = 512;

    int calls;
    long bytes;

    void add(int moreCalls, long moreBytes) {
        calls += moreCalls;
        bytes += moreBytes;
    }

    long memory() {
        return bytes + (long) OVERHEAD * calls;
    }
}

package io.clusterwire.netty.client;

import java.util.function.LongSupplier;

/**
 * Refuses calls before they fill the heap, which would end the client and perhaps the application. No fixed share of
 * the heap can do that: a pipeline may need a third of it, and an application may have only a fifth left.
 *
 * <p>A small load is always admitted. A larger one is admitted if the heap has room for a second copy of it, so the
 * application keeps about half of its free memory while nodes hang. Garbage counts as used memory. The guard therefore
 * requests one collection before it refuses, as the JDK does for direct buffers, and no other until the load has
 * fallen.
 *
 * <p>Not thread-safe: {@link InputQueue} owns it.
 */
final class HeapGuard {
    /** A small load has at most one call for this many bytes of the heap. */
    private static final int HEAP_PER_CALL = 2048;

    /** About the bytes of a call with its future and its failure, without its command. */
    private static final int OVERHEAD = 512;

    private final long heap;
    private final LongSupplier free;
    private final Runnable collect;

    /** The calls that have been admitted and have not ended, and their length. */
    private long calls;

    private long bytes;

    /** The free memory and the load together, when a measurement last admitted a call; 0 while the load is small. */
    private long available;

    private boolean hasCollected;

    HeapGuard(long heap, LongSupplier free, Runnable collect) {
        this.heap = heap;
        this.free = free;
        this.collect = collect;
    }

    static HeapGuard ofJvm() {
        Runtime jvm = Runtime.getRuntime();
        return new HeapGuard(jvm.maxMemory(), () -> jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory(), jvm::gc);
    }

    /**
     * Returns whether there is room for more calls, and counts them if so.
     *
     * @param longest the length of the longest one, which needs one more copy while it is encoded
     */
    boolean admit(int moreCalls, long moreBytes, long longest) {
        long allCalls = calls + moreCalls;
        long allBytes = bytes + moreBytes;
        if (!isSmall(allCalls, allBytes) && !hasRoom(allBytes + allCalls * OVERHEAD, longest)) {
            release(0, 0); // An idle client measures anew for the next large call.
            return false;
        }
        calls = allCalls;
        bytes = allBytes;
        return true;
    }

    /** Takes back calls that have ended. */
    void release(int fewerCalls, long fewerBytes) {
        calls -= fewerCalls;
        bytes -= fewerBytes;
        // Not already when the load is small: one that stays near that limit would cause a collection each time.
        if (isSmall(2 * calls, 2 * bytes)) {
            available = 0;
            hasCollected = false;
        }
    }

    private boolean isSmall(long someCalls, long someBytes) {
        return someCalls <= heap / HEAP_PER_CALL && someBytes <= heap / 8;
    }

    private boolean hasRoom(long load, long longest) {
        long needed = 2 * load + longest + heap / 16;
        if (needed <= available) {
            return true;
        }
        if (needed > free.getAsLong() + load && !hasCollected) {
            collect.run();
            hasCollected = true;
        }
        long measured = free.getAsLong() + load;
        if (needed <= measured) {
            available = measured;
        }
        return needed <= measured;
    }
}

package io.clusterwire.netty.client;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Refuses calls before they fill the heap, which would end the client and perhaps the application. No fixed share of
 * the heap can do that: a pipeline may need a third of it, and an application may have only a fifth left.
 *
 * <p>A small load is always admitted. A larger one is admitted if the heap has room for a second copy of the loads of
 * all clients, so the application keeps about half of its free memory while nodes hang. Garbage counts as used memory.
 * The guard therefore requests one collection before it refuses, as the JDK does for direct buffers, and no other until
 * the load has fallen.
 *
 * <p>Not thread-safe: {@link InputQueue} owns it.
 */
final class HeapGuard {
    /** A small load has at most one call for this many bytes of the heap. */
    private static final int HEAP_PER_CALL = 2048;

    /** About the bytes of a call with its future and its failure, without its command. */
    private static final int OVERHEAD = 512;

    private static final AtomicLong LOAD_OF_JVM = new AtomicLong();

    private final long heap;

    /** The bytes that the calls of all guards of the heap take. */
    private final AtomicLong load;

    private final LongSupplier free;
    private final Runnable collect;

    /** The calls that have been admitted and have not ended, and their length. */
    private long calls;

    private long bytes;

    /** The free memory and the load together, when a measurement last admitted a call; 0 while the load is small. */
    private long available;

    private boolean hasCollected;

    HeapGuard(long heap, AtomicLong load, LongSupplier free, Runnable collect) {
        this.heap = heap;
        this.load = load;
        this.free = free;
        this.collect = collect;
    }

    static HeapGuard ofJvm() {
        Runtime jvm = Runtime.getRuntime();
        return new HeapGuard(
                jvm.maxMemory(), LOAD_OF_JVM, () -> jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory(), jvm::gc);
    }

    /**
     * Returns whether there is room for more calls, and counts them if so.
     *
     * @param longest the length of the longest one, which needs one more copy while it is encoded
     */
    boolean admit(int moreCalls, long moreBytes, long longest) {
        long total = count(moreCalls, moreBytes);
        if (!isSmall(calls, bytes) && !hasRoom(total, longest)) {
            release(moreCalls, moreBytes);
            return false;
        }
        return true;
    }

    /** Takes back calls that have ended. */
    void release(long fewerCalls, long fewerBytes) {
        count(-fewerCalls, -fewerBytes);
        // Reset only at half the limit: a load that stays near the limit would otherwise cause repeated collections.
        if (isSmall(2 * calls, 2 * bytes)) {
            available = 0;
            hasCollected = false;
        }
    }

    /** Takes back all calls, because the client has stopped. */
    void releaseAll() {
        release(calls, bytes);
    }

    /** Returns the new load of all clients. */
    private long count(long moreCalls, long moreBytes) {
        calls += moreCalls;
        bytes += moreBytes;
        return load.addAndGet(moreBytes + moreCalls * OVERHEAD);
    }

    private boolean isSmall(long someCalls, long someBytes) {
        return someCalls <= heap / HEAP_PER_CALL && someBytes <= heap / 8;
    }

    private boolean hasRoom(long total, long longest) {
        long needed = 2 * total + longest + heap / 16;
        if (needed <= available) {
            return true;
        }
        if (needed > free.getAsLong() + total && !hasCollected) {
            collect.run();
            hasCollected = true;
        }
        long measured = free.getAsLong() + total;
        if (needed <= measured) {
            available = measured;
        }
        return needed <= measured;
    }
}

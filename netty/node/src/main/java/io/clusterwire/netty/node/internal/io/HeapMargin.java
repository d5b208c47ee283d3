package io.clusterwire.netty.node.internal.io;

import org.jspecify.annotations.Nullable;

/**
 * Notices a full heap under generational Shenandoah, which can fail any allocation without clearing the
 * {@link HeapReserve}. A failure in Netty's selector ends the event loop, so one of ours must fail first. Thread-safe.
 */
final class HeapMargin {
    private static final Runtime RUNTIME = Runtime.getRuntime();
    private static final int CHUNK = 32 * 1024;
    /** In bytes: at least four regions of the collector. */
    private static final long SIZE = Math.max(RUNTIME.maxMemory() / 512, 1 << 20);
    /** The collector keeps 5 % of the heap for itself, rounded to regions. */
    private static final long NEARLY_FULL = RUNTIME.maxMemory() / 100 * 93 - SIZE;

    private static volatile long usedAtLastTest;

    @SuppressWarnings("UnusedVariable") // Keeps the compiler from removing the allocation.
    private static volatile byte @Nullable [][] margin;

    private HeapMargin() {}

    /** Allocates the margin if the heap is nearly full, and its use has changed by half of the margin. */
    static boolean isLeft() {
        long used = used();
        if (used < NEARLY_FULL || Math.abs(used - usedAtLastTest) < SIZE / 2) {
            return true;
        }
        try {
            margin = new byte[(int) (SIZE / CHUNK)][CHUNK];
            margin = null;
            usedAtLastTest = used();
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    /** In bytes, with garbage. */
    private static long used() {
        return RUNTIME.totalMemory() - RUNTIME.freeMemory();
    }
}

package io.clusterwire.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Counts the bytes that the current thread allocates. */
public final class Allocation {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Allocation() {}

    /**
     * Returns the bytes that one call of {@code operation} allocates in the steady state. The operation runs until it
     * is compiled, then in measured rounds. The lowest round counts, since the JVM itself allocates in some
     * of them.
     *
     * @param operation the measured operation; it must store its result in a field, or the compiler may remove the work
     * @return bytes per call, rounded down
     */
    public static long bytesPerCall(Runnable operation) {
        int calls = Repetitions.of(2_000);
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 20 && (round < 4 || best != 0); round++) {
            best = Math.min(best, bytesOf(() -> {
                for (int i = 0; i < calls; i++) {
                    operation.run();
                }
            }));
        }
        return best / calls;
    }

    /**
     * Returns the bytes of the cheapest of a few calls. This is much quicker than {@link #bytesPerCall}, but the
     * operation need not get compiled.
     */
    public static long leastBytesOf(Runnable operation) {
        long least = Long.MAX_VALUE;
        for (int call = 0; call < 20; call++) {
            least = Math.min(least, bytesOf(operation));
        }
        return least;
    }

    /** Returns the bytes that the current thread allocates while {@code operation} runs once. */
    public static long bytesOf(Runnable operation) {
        // Without a working counter, every allocation test would pass.
        long probe = THREADS.getCurrentThreadAllocatedBytes();
        escape = new byte[1024];
        long before = THREADS.getCurrentThreadAllocatedBytes();
        if (before - probe < escape.length) {
            throw new IllegalStateException("this JVM does not count allocated bytes");
        }
        operation.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /** Returns the bytes that the current thread has allocated since it started, for work that is spread over the tasks of an event loop. */
    public static long soFar() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }

    private static volatile byte[] escape = {};
}

package io.clusterwire.netty.node.internal.io;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One daemon thread that runs the checks of all nodes in this JVM, for as long as there are some. It needs no memory, unlike an event loop, which a full
 * heap can kill without a trace. Thread-safe.
 */
final class Watchdog {
    private static final long PERIOD = TimeUnit.MILLISECONDS.toNanos(200);

    private static final List<Runnable> CHECKS = new ArrayList<>();
    private static @Nullable Thread thread;

    private Watchdog() {}

    /** Changes nothing if the thread cannot start. */
    static synchronized void add(Runnable check) {
        if (thread == null) {
            thread = Thread.ofPlatform()
                    .daemon()
                    .name("clusterwire-node-watchdog")
                    .start(Watchdog::run);
        }
        CHECKS.add(check);
    }

    static synchronized void remove(Runnable check) {
        CHECKS.remove(check);
        if (CHECKS.isEmpty()) {
            LockSupport.unpark(thread);
            thread = null;
        }
    }

    private static synchronized @Nullable Runnable get(int index) {
        return index < CHECKS.size() ? CHECKS.get(index) : null;
    }

    private static synchronized boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    private static void run() {
        while (isCurrent()) {
            int index = 0;
            for (Runnable check = get(index); check != null; check = get(++index)) {
                try {
                    check.run();
                } catch (OutOfMemoryError e) {
                    // The check is repeated in the next round.
                }
            }
            LockSupport.parkNanos(PERIOD);
        }
    }
}

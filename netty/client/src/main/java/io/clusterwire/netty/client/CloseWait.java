package io.clusterwire.netty.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the end of a client, unless a callback has called {@link System#exit}. That call waits for the shutdown
 * hooks, and one of them may be closing the client.
 */
final class CloseWait {
    private static final long POLL_MILLIS = 100;

    private CloseWait() {}

    /** Returns false if it has given up. */
    static boolean await(Driver driver) throws InterruptedException {
        while (!driver.ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (isShuttingDown() && isInExit(driver.loopThread())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // Only its exception shows a shutdown.
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        } catch (SecurityException unknown) {
            return false;
        }
    }

    private static boolean isInExit(@Nullable Thread thread) {
        return thread != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }
}

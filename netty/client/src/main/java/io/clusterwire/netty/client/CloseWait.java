package io.clusterwire.netty.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the end of a client. The wait has a limit only while the JVM shuts down: a callback may then be waiting for
 * the shutdown hook that closes the client.
 */
final class CloseWait {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIME_FOR_CALLBACKS = Duration.ofSeconds(10);

    private CloseWait() {}

    /** Returns false if it has given up. */
    static boolean await(Driver driver, Duration timeout) throws InterruptedException {
        return await(
                driver.ended,
                timeout,
                TIME_FOR_CALLBACKS,
                CloseWait::isShuttingDown,
                () -> isInExit(driver.loopThread()));
    }

    /** @param isStuck whether the loop will never continue */
    static boolean await(
            CountDownLatch ended,
            Duration timeout,
            Duration extra,
            BooleanSupplier isShuttingDown,
            BooleanSupplier isStuck)
            throws InterruptedException {
        // Counting polls leaves out a pause of the process. The timeout may be too long to add anything to it.
        Duration overtime = extra.negated();
        while (!ended.await(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
            if (isShuttingDown.getAsBoolean()) {
                overtime = overtime.plus(POLL);
                if (overtime.compareTo(timeout) > 0 || isStuck.getAsBoolean()) {
                    return false;
                }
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

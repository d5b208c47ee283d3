package io.clusterwire.examples.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** The lock that is held while callbacks run. */
final class CoreLock extends ReentrantLock {
    private static final long serialVersionUID = 1;
    private static final long POLL_MILLIS = 10;
    private static final long RETRY_NANOS = 100_000;

    /**
     * Takes the lock. A virtual thread stays out of the queue, where it would stop those after it while it has no
     * carrier. It parks between its attempts, because threads that only yield can keep all carriers from the owner.
     */
    void acquire() {
        boolean isInterrupted = false;
        while (!tryLock()) {
            if (!Thread.currentThread().isVirtual()) {
                lock();
                break;
            }
            isInterrupted |= Thread.interrupted(); // An interrupted thread does not park.
            LockSupport.parkNanos(RETRY_NANOS);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Takes the lock, also in an interrupted thread. Returns false if its owner calls {@link System#exit}, because a
     * shutdown hook would then wait for ever.
     */
    boolean lockUnlessHeldInExit() {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    if (tryLock(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                        return true;
                    }
                    if (isHeldInExit()) {
                        return false;
                    }
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isHeldInExit() {
        Thread owner = getOwner();
        return owner != null
                && Arrays.stream(owner.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }
}

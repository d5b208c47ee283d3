package io.clusterwire.examples.client;

import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;

/** The lock that is held while callbacks run. */
final class CoreLock extends ReentrantLock {
    private static final long serialVersionUID = 1;

    /** Returns whether a callback has called {@link System#exit}. A shutdown hook would wait for the lock for ever. */
    boolean isHeldInExit() {
        Thread owner = getOwner();
        return owner != null
                && Arrays.stream(owner.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }
}

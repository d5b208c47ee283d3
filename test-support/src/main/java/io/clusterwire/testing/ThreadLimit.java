package io.clusterwire.testing;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fails the creation of threads as a process at its limit does. A new thread inherits this variable in its
 * constructor, so that works in the thread of the test and in all threads that it creates later.
 */
public final class ThreadLimit extends InheritableThreadLocal<Boolean> implements AutoCloseable {
    public static final String MESSAGE = "unable to create native thread";

    private final AtomicInteger left = new AtomicInteger();
    private volatile String creator = "";

    public ThreadLimit() {
        set(true);
    }

    /** Fails the next thread that a class creates. Netty's global executor would not recover, so others are spared. */
    public void failOnceIn(String simpleName) {
        creator = "." + simpleName;
        left.set(1);
    }

    /** Fails each thread that a class creates, until this limit is closed. */
    public void failAlwaysIn(String simpleName) {
        failOnceIn(simpleName);
        left.set(Integer.MAX_VALUE);
    }

    public boolean hasFailed() {
        return left.get() == 0;
    }

    @Override
    protected Boolean childValue(Boolean value) {
        boolean isMeant = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(creator)));
        if (isMeant && left.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
            throw new OutOfMemoryError(MESSAGE);
        }
        return value;
    }

    @Override
    public void close() {
        left.set(0);
        remove();
    }
}

package io.clusterwire.netty.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A future that refuses to be waited for on the event loop that has to complete it. So do the stages that depend on it. */
class LoopFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    /** Null if the future does not come from a client. */
    final @Nullable ClientThread thread;

    LoopFuture(@Nullable ClientThread thread) {
        this.thread = thread;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new LoopFuture<>(thread);
    }

    @Override
    public T join() {
        checkThread();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        checkThread();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        checkThread();
        return super.get(timeout, unit);
    }

    private void checkThread() {
        if (!isDone() && thread != null && thread.isCurrent()) {
            throw ClientThread.waitRefused();
        }
    }
}

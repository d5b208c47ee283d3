package io.clusterwire.netty.client;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A future whose work is withdrawn if the user completes it in any way, as {@code cancel} and {@code orTimeout} do. That happens before the future is
 * complete, so that no callback and no waiting thread can submit a command ahead of the withdrawal.
 */
abstract class CancellableFuture<T extends @Nullable Object> extends LoopFuture<T> {
    private volatile boolean withdrawn;

    CancellableFuture(@Nullable ClientThread thread) {
        super(thread);
    }

    /** Stops the work. Called on any thread, perhaps more than once. */
    abstract void withdraw();

    /** Completes the future for the client. */
    final void succeed(@Nullable T value) {
        super.complete(value);
    }

    /** Fails the future for the client, unless it is withdrawn: then the user is about to complete it with their own outcome. */
    final void fail(Throwable failure) {
        if (!withdrawn) {
            super.completeExceptionally(failure);
        }
    }

    final boolean isWithdrawn() {
        return withdrawn;
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        withdrawUnlessDone();
        return super.cancel(mayInterruptIfRunning);
    }

    @Override
    public boolean complete(T value) {
        withdrawUnlessDone();
        return super.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        Objects.requireNonNull(failure, "failure");
        withdrawUnlessDone();
        return super.completeExceptionally(failure);
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        Objects.requireNonNull(supplier, "supplier");
        return super.completeAsync(
                () -> {
                    try {
                        return supplier.get();
                    } finally {
                        withdrawUnlessDone();
                    }
                },
                executor);
    }

    @Override
    public void obtrudeValue(T value) {
        withdrawUnlessDone();
        super.obtrudeValue(value);
    }

    @Override
    public void obtrudeException(Throwable failure) {
        Objects.requireNonNull(failure, "failure");
        withdrawUnlessDone();
        super.obtrudeException(failure);
    }

    private void withdrawUnlessDone() {
        if (!isDone()) {
            withdrawn = true;
            withdraw();
        }
    }
}

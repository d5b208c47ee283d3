package io.clusterwire.examples.client;

import io.clusterwire.client.ClientException;
import io.clusterwire.resp.RespValue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The future of a command. Its {@code join} and {@code get} take a turn at the sockets. If the user completes it, as
 * {@code cancel} and {@code orTimeout} do, the command is cancelled before the callbacks run.
 */
final class Reply extends CompletableFuture<RespValue> {
    private final Turns turns;
    private final Consumer<Reply> cancellation;

    Reply(Turns turns, Consumer<Reply> cancellation) {
        this.turns = turns;
        this.cancellation = cancellation;
    }

    void succeed(RespValue value) {
        super.complete(value);
    }

    /** After a cancellation, the future gets the outcome that the user gives it. */
    void fail(ClientException failure) {
        if (!failure.isCancelled()) {
            super.completeExceptionally(failure);
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        cancellation.accept(this);
        return super.cancel(mayInterruptIfRunning);
    }

    @Override
    public boolean complete(RespValue value) {
        cancellation.accept(this);
        return super.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        cancellation.accept(this);
        return super.completeExceptionally(failure);
    }

    @Override
    public RespValue join() {
        turns.await(this, Long.MAX_VALUE);
        return super.join(); // After an interrupt, this waits while another thread drives.
    }

    @Override
    public RespValue get() throws InterruptedException, ExecutionException {
        turns.await(this, Long.MAX_VALUE);
        return super.get();
    }

    @Override
    public RespValue get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        turns.await(this, unit.toNanos(time));
        return super.get(Turns.isVirtual() ? time : 0, unit);
    }
}

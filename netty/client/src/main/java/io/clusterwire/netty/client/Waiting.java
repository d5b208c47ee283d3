package io.clusterwire.netty.client;

import io.clusterwire.client.ClientException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts calls and waits for them, for {@link SyncCommands}. Their futures may be those of a wrapper or a fake. */
final class Waiting {
    /** How long an interrupted thread waits for an event loop that a callback blocks. */
    private static final long CANCEL_MILLIS = 1_000;

    /** Bound while calls are started. It reaches their client through any wrapper. */
    private static final ScopedValue<Boolean> STARTING = ScopedValue.newInstance();

    private Waiting() {}

    /** Returns whether the current thread is going to wait for the calls that it submits. */
    static boolean isStarting() {
        return STARTING.isBound();
    }

    static <F> F start(ClusterCommands commands, Supplier<F> calls) {
        if (Thread.currentThread().isInterrupted()) {
            ClientException failure = Failures.cancelled(false);
            if (commands instanceof Session session) {
                session.abortLater(failure); // As for any cancelled call, which may be WATCH.
            }
            throw Failures.withCaller(failure);
        }
        return ScopedValue.where(STARTING, true).call(calls::get);
    }

    /** Returns when a call is done. An interrupt ends all calls that were started with it, and stays set. */
    static void await(CompletableFuture<?> call, List<? extends CompletableFuture<?>> all) {
        try {
            if (!call.isDone()) {
                call.get();
            }
        } catch (InterruptedException _) {
            cancel(all);
            Thread.currentThread().interrupt();
        } catch (ExecutionException | CancellationException _) {
            // The future keeps its failure.
        }
    }

    /** Only the event loop knows whether a call has its reply, and whether it was sent. So that loop cancels first. */
    private static void cancel(List<? extends CompletableFuture<?>> calls) {
        try {
            if (calls.getFirst() instanceof CallFuture<?> first) {
                first.driver.cancel(calls).get(CANCEL_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException | ExecutionException | TimeoutException _) {
            // The calls are withdrawn below.
        }
        // The last one first, so that no call is sent because an earlier one has ended.
        calls.reversed().forEach(call -> call.cancel(false));
    }

    /** Returns why a call that is done has failed; null if it has a result. */
    static @Nullable Throwable failureOf(CompletableFuture<?> call) {
        return switch (call.state()) {
            case SUCCESS -> null;
            case FAILED -> call.exceptionNow();
            case CANCELLED, RUNNING -> Failures.cancelled(true);
        };
    }

    static boolean mayBeExecuted(CompletableFuture<?> call) {
        return !(failureOf(call) instanceof ClientException failure) || failure.mayBeExecuted();
    }
}

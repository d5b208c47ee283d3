package io.clusterwire.examples.client;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Decides which thread drives the sockets: the one that has waited longest. The others sleep until their reply is there or their turn comes. While no caller
 * waits, a background thread stands in, so that callbacks and subscriptions work too.
 *
 * <p>A virtual thread never drives. It may have to wait for a carrier thread, and all other callers would wait with it.
 */
final class Turns {
    /** How long the stand-in leaves the sockets to a caller that may wait again. */
    private static final long PAUSE_NANOS = 2_000_000;

    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();
    private final Runnable start;
    private final Runnable poll;
    private final BooleanSupplier isInCallback;
    private volatile boolean callerHasWaited;

    /**
     * @param start runs at the start of a turn
     * @param poll is repeated during a turn; it returns within a few milliseconds
     */
    Turns(Runnable start, Runnable poll, BooleanSupplier isInCallback) {
        this.start = start;
        this.poll = poll;
        this.isInCallback = isInCallback;
    }

    boolean isMine() {
        return Thread.currentThread().equals(waiting.peek());
    }

    boolean isTaken() {
        return !waiting.isEmpty();
    }

    /** Drives whenever no caller does, for as long as the client is open. */
    void standIn(BooleanSupplier isOpen) {
        while (isOpen.getAsBoolean()) {
            if (callerHasWaited || isTaken()) {
                callerHasWaited = false;
                LockSupport.parkNanos(PAUSE_NANOS);
            } else {
                driveUntil(() -> callerHasWaited || !isOpen.getAsBoolean(), Long.MAX_VALUE);
            }
        }
    }

    /**
     * Drives in its turn until a future is done, the time is over or the thread is interrupted. A virtual thread
     * returns at once.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Waking a thread does not fail.
    void await(CompletableFuture<?> future, long nanos) {
        if (future.isDone()) {
            return;
        }
        if (isInCallback.getAsBoolean()) {
            throw new IllegalStateException("waiting in a callback would stop the client; use thenCompose");
        }
        if (Thread.currentThread().isVirtual()) {
            return;
        }
        Thread caller = Thread.currentThread();
        future.whenComplete((result, failure) -> {
            if (!caller.equals(Thread.currentThread())) {
                LockSupport.unpark(caller);
            }
        });
        callerHasWaited = true;
        driveUntil(() -> future.isDone() || caller.isInterrupted(), nanos);
    }

    private void driveUntil(BooleanSupplier isDone, long nanos) {
        long since = System.nanoTime();
        waiting.add(Thread.currentThread());
        try {
            boolean hasStarted = false;
            for (long left = nanos; left > 0 && !isDone.getAsBoolean(); left = nanos - (System.nanoTime() - since)) {
                if (isMine()) {
                    (hasStarted ? poll : start).run();
                    hasStarted = true;
                } else {
                    LockSupport.parkNanos(this, left);
                }
            }
        } finally {
            waiting.remove(Thread.currentThread());
            LockSupport.unpark(waiting.peek()); // Always: the turn may have come to this thread just now.
        }
    }
}

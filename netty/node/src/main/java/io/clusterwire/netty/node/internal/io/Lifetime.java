package io.clusterwire.netty.node.internal.io;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs tasks on the loop of a node while it lives, and ends it once. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // The listeners only complete other futures.
public final class Lifetime {
    /** Something to end with the node. */
    public interface Resource {
        void end(boolean save) throws IOException;
    }

    private enum State {
        RUNNING,
        /** A thread other than the loop is ending the resources. */
        ENDING_OUTSIDE,
        /** What is left to do, if anything, is work of the loop. */
        STOPPED
    }

    private static final class LoopInExit extends IllegalStateException {
        private static final long serialVersionUID = 1;

        LoopInExit() {
            super("the event loop is blocked in System.exit");
        }
    }

    private static final long POLL_MILLIS = 10;

    private final Network network;
    private final NodeLog log;
    private final TaskBacklog backlog;
    private final Deque<Resource> resources = new ConcurrentLinkedDeque<>();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
    private volatile @Nullable Throwable failure;
    private volatile @Nullable Thread watchedThread;
    private volatile boolean hasEndedResources;

    public Lifetime(Network network, NodeLog log) {
        this.network = network;
        this.log = log;
        backlog = new TaskBacklog(network.loop());
    }

    /** Ends the node when its loop ends, or when the heap is exhausted. */
    public void watch() {
        HeapReserve.prepare();
        EventLoop loop = network.loop();
        Thread thread = call(Thread::currentThread);
        watchedThread = thread;
        // A loop cancels its tasks when it begins to end, and can still close channels then.
        Future<?> sentinel = loop.schedule(() -> {}, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        sentinel.addListener(done -> guarded(() -> {
            throw new IllegalStateException("the event loop has been shut down");
        }));
        onEnd(save -> sentinel.cancel(false));
        Runnable check = () -> check(thread);
        Watchdog.add(check);
        ended.whenComplete((result, cause) -> Watchdog.remove(check));
    }

    /** Runs in the thread of the watchdog. Allocates nothing unless the node has to end or retry a task. */
    private void check(Thread loopThread) {
        if (network.loop().isTerminated() || !loopThread.isAlive()) {
            boolean isFull = HeapReserve.isLost();
            if (isFull) {
                HeapReserve.releaseLast();
            }
            network.abandonLoop();
            guarded(() -> {
                throw new IllegalStateException("the event loop has died" + (isFull ? ": the Java heap is full" : ""));
            });
            if (hasEndedWithLoop()) {
                complete();
            }
        } else if (isRunning() && HeapReserve.isExhausted()) {
            later(() -> {
                throw new OutOfMemoryError("the Java heap is full, although writes of clients are refused: raise -Xmx");
            });
        }
        if (isRunning()) {
            backlog.retry();
        }
    }

    /** Adds a resource. The last one is ended first. */
    public void onEnd(Resource resource) {
        resources.push(resource);
    }

    public boolean isRunning() {
        return state.get() == State.RUNNING;
    }

    public CompletableFuture<@Nullable Void> ended() {
        return ended.copy();
    }

    /** Runs a task on the loop and waits for it. */
    public <T extends @Nullable Object> T call(Supplier<T> task) {
        if (!isRunning()) {
            throw new IllegalStateException("the node has ended", failure);
        }
        if (network.loop().inEventLoop()) {
            return task.get();
        }
        try {
            return submitAndWait(() -> call(task));
        } catch (RejectedExecutionException e) {
            boolean hasEnded = network.loop().isShuttingDown() || network.isDead();
            throw new IllegalStateException(hasEnded ? "the node has ended" : "the event loop rejected a task", e);
        }
    }

    /** As {@link #call}, but retries while the queue of the loop is full. Not on the loop. */
    public <T> T callWithRetry(Supplier<T> task) {
        while (isRunning() && !network.loop().isShuttingDown() && !network.isDead()) {
            try {
                return submitAndWait(() -> call(task));
            } catch (RejectedExecutionException e) {
                pause(new CountDownLatch(1));
            }
        }
        return call(task);
    }

    private <T extends @Nullable Object> T submitAndWait(Callable<T> task) {
        Future<T> result = network.loop().submit(() -> {
            backlog.runRejected();
            return task.call();
        });
        if (!network.await(result, this::requireLoopOutsideExit)) {
            throw new RejectedExecutionException("the event loop has ended");
        }
        return result.syncUninterruptibly().getNow();
    }

    public void run(Runnable task) {
        call(() -> {
            task.run();
            return true;
        });
    }

    /** Runs a task later on the loop, unless the node has ended by then. */
    public void later(Runnable task) {
        if (isRunning()) {
            backlog.submit(() -> guarded(task));
        }
    }

    /** Runs a task without which the node cannot continue. On the loop only, while there is one. */
    public void guarded(Runnable task) {
        try {
            if (isRunning()) {
                task.run();
            }
        } catch (Throwable e) {
            fail(e instanceof UncheckedIOException && e.getCause() != null ? e.getCause() : e);
        }
    }

    private void fail(Throwable cause) {
        try {
            failed(cause);
        } finally {
            end(true);
        }
    }

    /** Ends a wait for the loop if the loop waits for the shutdown hooks, because the caller may be one of them. */
    private void requireLoopOutsideExit() {
        Thread thread = watchedThread;
        if (thread != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"))) {
            throw new LoopInExit();
        }
    }

    /** Waits for a result of the loop, also in an interrupted thread. Not on the loop. */
    public void join(CompletableFuture<?> result) {
        CountDownLatch done = new CountDownLatch(1);
        result.whenComplete((value, cause) -> done.countDown());
        while (!result.isDone()) {
            pauseForLoop(done);
        }
        result.join();
    }

    private void pauseForLoop(CountDownLatch done) {
        pause(done);
        if (done.getCount() > 0) {
            requireLoopOutsideExit();
        }
    }

    /** Ends the node. Returns what went wrong during the end, if this call has caused it. */
    public @Nullable Throwable endAndWait(boolean save) {
        if (network.loop().inEventLoop()) {
            return end(save) ? failure : null;
        }
        boolean isFirst = false;
        try {
            isFirst = endFromOutside(save);
            awaitEnd();
        } catch (LoopInExit e) {
            if (!hasEndedResources) {
                // The store may be in the middle of a change, so it must not be saved from another thread.
                return new IllegalStateException("the store is not stopped: " + e.getMessage());
            }
        }
        return isFirst ? failure : null;
    }

    /**
     * The threads that report the termination of a loop can be in user code that waits here. A new thread then reports
     * the end, because a callback may wait for the caller, as System.exit does for a shutdown hook.
     */
    private void awaitEnd() {
        CountDownLatch done = new CountDownLatch(1);
        ended.whenComplete((result, cause) -> done.countDown());
        boolean hasReporter = false;
        while (!ended.isDone()) {
            boolean isDue = hasEndedWithLoop();
            pauseForLoop(done);
            if (isDue && !hasReporter && !ended.isDone()) {
                try {
                    new Thread(this::complete, "clusterwire-node-end").start();
                } catch (OutOfMemoryError noThread) {
                    return; // The ports and the folder are free, and the watchdog reports the end.
                }
                hasReporter = true;
            }
        }
    }

    private boolean endFromOutside(boolean save) {
        // After the end, the task only waits for the callbacks that the loop is running.
        while (isRunning() || !network.loop().isShuttingDown()) {
            try {
                return network.isDead() ? end(save) : submitAndWait(() -> end(save));
            } catch (RejectedExecutionException e) {
                // The loop is terminating, or its queue is full.
                pause(new CountDownLatch(1));
            } catch (OutOfMemoryError e) {
                if (network.isDead() || !Shortage.isOfThreads(e)) {
                    throw e;
                }
                network.abandonLoop(); // A loop of the caller has never run, so this thread frees the folder.
            }
        }
        return false;
    }

    /** Waits briefly for a latch, also in an interrupted thread. Keeps the interrupt. */
    private static void pause(CountDownLatch latch) {
        boolean isInterrupted = Thread.interrupted();
        try {
            latch.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            isInterrupted = true;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean end(boolean save) {
        if (!state.compareAndSet(State.RUNNING, network.loop().inEventLoop() ? State.STOPPED : State.ENDING_OUTSIDE)) {
            return false;
        }
        try {
            resources.push(unused -> network.closeChannels());
            for (Resource resource : resources) {
                try {
                    resource.end(save);
                } catch (Throwable e) {
                    failed(e);
                }
            }
        } finally {
            hasEndedResources = true;
            state.set(State.STOPPED);
            network.end(this::complete);
        }
        return true;
    }

    private boolean hasEndedWithLoop() {
        return network.isDead() && state.get() == State.STOPPED;
    }

    private void complete() {
        Throwable cause = failure;
        if (cause == null) {
            ended.complete(null);
        } else {
            ended.completeExceptionally(cause);
        }
    }

    private void failed(Throwable cause) {
        if (cause instanceof OutOfMemoryError) {
            HeapReserve.releaseLast();
        }
        if (failure == null) {
            failure = cause;
        }
        log.error("ends with a failure: " + cause.getMessage(), cause);
    }
}

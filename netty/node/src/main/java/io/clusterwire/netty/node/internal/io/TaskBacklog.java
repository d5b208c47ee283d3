package io.clusterwire.netty.node.internal.io;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Submits tasks to an event loop in order, and keeps them while its bounded queue is full. Thread-safe. */
final class TaskBacklog {
    private final Executor loop;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    /** Whether the loop's queue has a retry. A second one could overtake tasks that the loop accepts after it. */
    private volatile boolean isRetrying;

    TaskBacklog(Executor loop) {
        this.loop = loop;
    }

    /** The task must not throw. */
    void submit(Runnable task) {
        if (!waiting.isEmpty() || !offer(task)) {
            waiting.add(task);
        }
    }

    /** One thread calls this periodically. Allocates nothing unless tasks wait. */
    void retry() {
        if (isRetrying || waiting.isEmpty()) {
            return;
        }
        isRetrying = true;
        boolean isAccepted = false;
        try {
            isAccepted = offer(this::runWaiting);
        } finally {
            if (!isAccepted) {
                isRetrying = false;
            }
        }
    }

    private boolean offer(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Empties the backlog first, so that what these tasks submit goes to the loop. */
    private void runWaiting() {
        List<Runnable> tasks = new ArrayList<>();
        for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
            tasks.add(task);
        }
        isRetrying = false;
        tasks.forEach(Runnable::run);
    }
}

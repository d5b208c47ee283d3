package io.clusterwire.netty.node.internal.io;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks on an event loop in order, even if its bounded queue rejects some. Those run with the next task that the
 * loop has accepted. Thread-safe.
 */
final class TaskBacklog {
    private final Executor loop;
    /** All tasks that have not run, accepted or not. Only the loop removes them. */
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();

    private volatile boolean hasRejected;

    TaskBacklog(Executor loop) {
        this.loop = loop;
    }

    /** The task must not throw. */
    void submit(Runnable task) {
        offer(add(task));
    }

    /** Call this periodically, in case no further task comes. Allocates nothing unless a task was rejected. */
    void retry() {
        if (hasRejected) {
            offer(this::runRejected);
        }
    }

    /** Runs the rejected tasks and those before them. On the loop only. */
    void runRejected() {
        if (hasRejected) {
            hasRejected = false;
            runThrough(add(() -> {}));
        }
    }

    private Entry add(Runnable task) {
        Entry entry = new Entry(task);
        waiting.add(entry);
        return entry;
    }

    private void offer(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            hasRejected = true;
        }
    }

    private void runThrough(Entry last) {
        while (!last.hasRun) {
            Entry first = waiting.remove();
            first.hasRun = true;
            first.task.run();
        }
    }

    private final class Entry implements Runnable {
        private final Runnable task;
        private boolean hasRun;

        Entry(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            runThrough(this);
            runRejected();
        }
    }
}

package io.clusterwire.testing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Task queues for an event loop. They let a test act after Netty has checked that the loop runs, and before it adds a
 * task. Thread-safe.
 */
public final class TaskQueues {
    @SuppressWarnings("ThreadLocalUsage") // Each test has its own queues.
    private final ThreadLocal<BooleanSupplier> accepts = ThreadLocal.withInitial(() -> () -> true);

    /** Runs an action when this thread offers its next task. The queue then accepts that task. */
    public void beforeNextTask(Runnable action) {
        accepts.set(() -> {
            action.run();
            return true;
        });
    }

    /** Rejects the next task of this thread, as a full queue does. */
    public void rejectNextTask() {
        accepts.set(() -> false);
    }

    /** Runs an action, and rejects all tasks that it offers in this thread. */
    public void rejectTasksOf(Runnable action) {
        accepts.set(this::keepRejecting);
        try {
            action.run();
        } finally {
            accepts.remove();
        }
    }

    private boolean keepRejecting() {
        accepts.set(this::keepRejecting);
        return false;
    }

    /** {@return a queue that cannot take a task back, like Netty's own} */
    public Queue<Runnable> create() {
        return new ConcurrentLinkedQueue<>() {
            private static final long serialVersionUID = 1;

            @Override
            public boolean offer(Runnable task) {
                BooleanSupplier once = accepts.get();
                accepts.remove();
                return once.getAsBoolean() && super.offer(task);
            }

            @Override
            public boolean remove(Object task) {
                throw new UnsupportedOperationException();
            }
        };
    }
}

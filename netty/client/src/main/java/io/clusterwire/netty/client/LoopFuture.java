package io.clusterwire.netty.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A future that refuses to be waited for on the event loop that has to complete it. So do the stages that depend on it. */
class LoopFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    /** Null if the future does not come from a client. */
    final @Nullable EventLoop loop;

    LoopFuture(@Nullable EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new LoopFuture<>(loop);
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

    /** Returns whether this thread ends the calls of a client: its loop, or Netty's global executor after the loop. */
    static boolean isClientThread(EventLoop loop) {
        return loop.inEventLoop() || (loop.isShutdown() && GlobalEventExecutor.INSTANCE.inEventLoop());
    }

    private void checkThread() {
        if (!isDone() && loop != null && isClientThread(loop)) {
            throw new IllegalStateException("waiting on the event loop of the client would stop it;"
                    + " use thenCompose, or wait on another thread");
        }
    }
}

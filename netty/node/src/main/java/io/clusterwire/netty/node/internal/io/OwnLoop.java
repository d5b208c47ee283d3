package io.clusterwire.netty.node.internal.io;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/**
 * Creates an event loop whose thread is running. Only that thread can close the loop's selector, so the thread starts
 * first: if it cannot, there is nothing to release.
 */
public final class OwnLoop {
    private OwnLoop() {}

    @SuppressWarnings("deprecation") // The only group that Netty 4.1 and 4.2 have in common.
    public static EventLoopGroup start(ThreadFactory threads) {
        return start(threads, executor -> new NioEventLoopGroup(1, executor));
    }

    static EventLoopGroup start(ThreadFactory threads, Function<Executor, EventLoopGroup> groups) {
        CompletableFuture<Runnable> work = new CompletableFuture<>();
        threads.newThread(() -> work.join().run()).start();
        try {
            EventLoopGroup group = groups.apply(work::complete);
            group.execute(() -> {}); // The first task makes the loop ask for its thread.
            return group;
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "cannot create an event loop: " + Shortage.unwrap(e.getCause() == null ? e : e.getCause()), e);
        } finally {
            work.complete(() -> {});
        }
    }
}

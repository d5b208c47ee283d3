package io.clusterwire.netty.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.CountDownLatch;

/**
 * The thread that ends the calls of a client, and so must not wait for them. That is the event loop, or Netty's global
 * executor if the loop has ended before the client.
 */
record ClientThread(EventLoop loop, CountDownLatch clientEnded) {
    static IllegalStateException waitRefused() {
        return new IllegalStateException("waiting on the event loop of the client would stop it;"
                + " use thenCompose, or wait on another thread");
    }

    boolean isCurrent() {
        return loop.inEventLoop()
                || (loop.isShutdown() && clientEnded.getCount() > 0 && GlobalEventExecutor.INSTANCE.inEventLoop());
    }
}

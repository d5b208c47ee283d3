package io.clusterwire.examples.proxy;

import io.netty.channel.EventLoop;

/**
 * A task that runs once after the event loop has read its sockets, however often it was requested. The work of a whole
 * turn of the loop thus shares one write to each socket.
 */
final class DeferredTask {
    private final EventLoop loop;
    private final Runnable task;
    private boolean isRequested;

    DeferredTask(EventLoop loop, Runnable action) {
        this.loop = loop;
        task = () -> {
            isRequested = false;
            action.run();
        };
    }

    void request() {
        if (!isRequested) {
            isRequested = true;
            loop.execute(task);
        }
    }
}

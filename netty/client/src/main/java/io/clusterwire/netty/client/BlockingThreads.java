package io.clusterwire.netty.client;

import io.netty.util.concurrent.DefaultThreadFactory;

/** Creates daemon threads that may block. BlockHound forbids that on Netty's own subclass of {@link Thread}. */
final class BlockingThreads extends DefaultThreadFactory {
    BlockingThreads(String poolName) {
        super(poolName, true);
    }

    @Override
    protected Thread newThread(Runnable task, String name) {
        return new Thread(threadGroup, task, name);
    }
}

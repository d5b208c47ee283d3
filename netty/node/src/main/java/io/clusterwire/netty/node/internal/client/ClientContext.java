package io.clusterwire.netty.node.internal.client;

import io.clusterwire.netty.node.internal.io.BoundedConnection;
import io.clusterwire.netty.node.internal.io.MemoryBudget;
import io.clusterwire.netty.node.internal.io.NodeLog;
import java.util.concurrent.Executor;

/** What the client connections of a node have in common. */
public final class ClientContext {
    final MemoryBudget budget;
    final ReplyBuffer.Pool buffers;
    final Passwords passwords;
    /** Runs a task later on the event loop, unless the node has ended. */
    final Executor loop;

    final NodeLog log;

    public ClientContext(long clientMemory, Passwords passwords, Executor loop, NodeLog log) {
        budget = new MemoryBudget(clientMemory);
        // Earlier replies to the same read share the buffer with the largest one.
        buffers = new ReplyBuffer.Pool(budget.maxBuffer() + 2 * BoundedConnection.READ_SIZE);
        this.passwords = passwords;
        this.loop = loop;
        this.log = log;
    }
}

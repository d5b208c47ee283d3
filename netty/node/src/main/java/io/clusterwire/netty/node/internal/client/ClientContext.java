package io.clusterwire.netty.node.internal.client;

import io.clusterwire.netty.node.internal.io.BoundedConnection;
import io.clusterwire.netty.node.internal.io.MemoryBudget;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespReader;
import java.util.concurrent.Executor;

/** What the client connections of a node have in common. */
public final class ClientContext {
    public long admittedClients;
    public long executedCommands;
    final MemoryBudget budget;
    final ReplyBuffer.Pool buffers;
    /** Reads back what a store has written. */
    final RespReader checker;

    final Passwords passwords;
    /** Runs a task later on the event loop, unless the node has ended. */
    final Executor loop;

    final NodeLog log;
    final ServerVersion version;

    public ClientContext(ServerVersion version, long clientMemory, Passwords passwords, Executor loop, NodeLog log) {
        budget = new MemoryBudget(clientMemory);
        // Earlier replies to the same read share the buffer with the largest one.
        buffers = new ReplyBuffer.Pool(budget.maxBuffer() + 2 * BoundedConnection.READ_SIZE);
        checker = new RespReader(RespLimits.DEFAULT.withBulk(budget.maxBuffer() + BoundedConnection.READ_SIZE));
        this.passwords = passwords;
        this.loop = loop;
        this.log = log;
        this.version = version;
    }
}

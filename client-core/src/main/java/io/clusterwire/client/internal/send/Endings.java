package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.command.Scope;
import io.clusterwire.client.internal.link.Connections;
import io.clusterwire.client.internal.state.CallState;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Pending;
import io.clusterwire.client.internal.state.Session;
import io.clusterwire.client.internal.state.Trouble;
import java.util.Objects;

/** Ends calls, and takes them out of every place where they are known. */
public final class Endings {
    /** A command that consists of several calls. Aborting it aborts these calls, so the recursion has one level. */
    interface Abortable {
        void abort(Trouble trouble);
    }

    private final Cluster cluster;
    private final Calls calls;
    private final Connections connections;
    private final SlotOrder order;
    private final NodeOrder nodeOrder;
    private final Consumers consumers;

    public Endings(
            Cluster cluster,
            Calls calls,
            Connections connections,
            SlotOrder order,
            NodeOrder nodeOrder,
            Consumers consumers) {
        this.cluster = cluster;
        this.calls = calls;
        this.connections = connections;
        this.order = order;
        this.nodeOrder = nodeOrder;
        this.consumers = consumers;
    }

    public void leaveLink(CoreCall call) {
        Link link = call.leaveLink();
        if (link != null && link.use() == Link.Use.EXCLUSIVE) {
            connections.release(link);
        }
    }

    /** Later commands need not wait for this one any more. */
    public void leaveOrder(CoreCall call) {
        if (call.traits().isBlocking()) {
            consumers.blocked(call);
        }
        if (call.isOrdered()) {
            order.leave(call);
        }
        calls.leaveScope(call);
        nodeOrder.leave(call);
    }

    /** Takes back a call that has its reply, or was given up, and is in no queue of a connection. */
    public void finish(CoreCall call) {
        if (call.traits().isBlocking()) {
            consumers.unblocked(call, calls.lastSequence());
        }
        if (call.isOrdered()) {
            order.leave(call);
        }
        Session session = call.session();
        if (session != null) {
            session.bind();
            session.commandEnded();
            connections.releaseIfOver(session);
        }
        leaveLink(call);
        nodeOrder.leave(call);
        calls.release(call);
    }

    /** Gives the caller a failure. The call stays where it is. */
    public void giveUp(CoreCall call, Trouble trouble) {
        Session session = call.session();
        if (session != null) {
            session.abort(trouble);
        }
        if (call.mayBeExecuted() && !call.traits().isRead()) {
            keepAhead(call);
        }
        calls.fail(call, trouble);
    }

    /** The caller of an awaited write goes on, and its later commands must not overtake that write. */
    private void keepAhead(CoreCall call) {
        Scope deferred = call.traits().deferredScope();
        if (call.state() == CallState.WRITTEN && call.isWithoutPlace()) {
            if (Objects.requireNonNull(call.link()).node() == cluster.nodeOf(call.slot(), null)) {
                order.follow(call);
            } else {
                order.reenter(call);
            }
        } else if (deferred != null && nodeOrder.scopeOf(call) == Scope.NONE) {
            calls.enterScope(call, deferred);
        }
    }

    /** Ends a call that is in no queue of a connection without a reply. */
    public void fail(CoreCall call, Trouble trouble) {
        giveUp(call, trouble);
        finish(call);
    }

    /** Ends a command without a reply, wherever it is. What has not been written never will be. */
    public void abort(Pending pending, Trouble trouble) {
        if (!(pending instanceof CoreCall call)) {
            ((Abortable) pending).abort(trouble);
            return;
        }
        giveUp(call, trouble);
        switch (call.state()) {
            case UNQUEUED, QUEUED -> finish(call);
            case DELAYED, AWAITING_TOPOLOGY -> {
                call.endDelay();
                finish(call);
            }
            case UNWRITTEN -> {
                Link link = Objects.requireNonNull(call.link());
                link.withdraw(call);
                finish(call);
                connections.closeIfDrained(link);
            }
            case WRITTEN -> {
                // On a shared connection the reply may still come, and the call keeps its place to take it.
                if (call.traits().use() == Link.Use.EXCLUSIVE) {
                    connections.close(
                            Objects.requireNonNull(call.link()),
                            Link.End.ABANDONED,
                            Trouble.temporary("another command on the connection was given up"));
                } else if (call.traits().isRead() && call.traits().use() == Link.Use.ORDINARY) {
                    leaveOrder(call);
                }
            }
            case FENCING, FREE -> {}
        }
    }
}

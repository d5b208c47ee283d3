package io.clusterwire.client.internal;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.client.ClientCounters;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.internal.link.Connections;
import io.clusterwire.client.internal.link.Links;
import io.clusterwire.client.internal.reply.Inbox;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Pending;
import io.clusterwire.client.internal.state.Session;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.TopologyVersion;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the inputs to the parts of a {@link io.clusterwire.client.ClientCore}, which describes the methods. It also
 * passes due timers and the events of connections to the higher parts, at times when no part is running.
 */
public final class Engine {
    private final Parts parts;
    private final Timers timers;
    private final Links links;
    private final Calls calls;
    private final Inbox inbox;
    private final int protocol;
    private final TopologyVersion topologyVersion = new TopologyVersion();

    private enum State {
        OPEN,
        DRAINING,
        CLOSED
    }

    private State state = State.OPEN;
    private long drainedAt = Timers.NEVER;
    /** Submitted commands for which the driver has had neither REPLY nor FAILURE. */
    private long unfinished;

    /** The last event, if the core has made that reply, failure or push itself; otherwise null. */
    private Calls.@Nullable End end;

    public Engine(ClientOptions options, List<InetSocketAddress> seeds, long seed, long now) {
        parts = new Parts(options, seeds, seed, now);
        timers = parts.timers;
        links = parts.links;
        calls = parts.calls;
        inbox = parts.inbox;
        protocol = options.protocol();
        parts.refresh.due();
    }

    public void submit(Object call, ByteBuf command, CallOptions options, long now) {
        if (!accept(call, now)) {
            return;
        }
        try {
            Session session = options.session() == 0 ? null : parts.sessions.get(options.session());
            parts.requests.submit(call, command, options, session, null);
        } catch (IllegalArgumentException e) {
            // Drivers that submit on another thread would lose the exception, and the command would never end.
            calls.end(call, new ClientException(Reason.UNSUPPORTED, false, String.valueOf(e.getMessage()), e));
        }
    }

    private boolean accept(Object call, long now) {
        timers.setNow(now);
        unfinished++;
        if (state != State.OPEN) {
            calls.end(call, new ClientException(Reason.CLOSED, false, "the client is closed"));
        }
        return state == State.OPEN;
    }

    /** Ends a command that is invalid. */
    public void refuse(Object call, String message) {
        unfinished++;
        calls.end(call, new ClientException(Reason.UNSUPPORTED, false, message));
    }

    public void awaitReady(Object call, long now) {
        if (accept(call, now)) {
            parts.requests.awaitReady(call);
        }
    }

    public boolean isReady() {
        return state == State.OPEN && parts.cluster.isKnown();
    }

    public boolean cancel(Object call, long now) {
        timers.setNow(now);
        List<Pending> found = calls.pending(call);
        for (Pending pending : found) {
            if (pending.owner() == call) {
                parts.endings.abort(pending, Trouble.CANCELLED);
                recover();
            }
        }
        return !found.isEmpty();
    }

    public void authenticate(String user, String password, long now) {
        timers.setNow(now);
        parts.connections.authenticate(user, password);
    }

    public void sent(int connection, long now) {
        timers.setNow(now);
        Link link = links.get(connection);
        if (link != null) {
            link.silence().restart(timers.now());
        }
    }

    public void resolved(int connection, int addresses) {
        Link link = links.get(connection);
        if (link != null) {
            link.node().health().resolved(addresses);
        }
    }

    public int openSession(int slot) {
        return parts.sessions.open(slot);
    }

    public void closeSession(int session) {
        parts.sessions.close(session);
    }

    public void connected(int connection, long now) {
        timers.setNow(now);
        Link opened = links.get(connection);
        if (opened != null) {
            parts.connections.connected(opened);
        }
    }

    public void received(int connection, ByteBuf in, long now) {
        timers.setNow(now);
        Link from = links.get(connection);
        if (from == null) {
            in.skipBytes(in.readableBytes());
        } else {
            inbox.open(from, in);
        }
    }

    public void closed(int connection, @Nullable Throwable cause, boolean isRefused, long now) {
        timers.setNow(now);
        Link lost = links.get(connection);
        if (lost != null) {
            parts.connections.closed(lost, cause, isRefused);
            recover();
        }
    }

    public void advance(long now) {
        timers.setNow(now);
        for (Timer timer = isClosed() ? null : timers.takeDue(); timer != null; timer = timers.takeDue()) {
            if (timer instanceof CoreCall call) {
                parts.dispatcher.due(call);
            } else if (timer instanceof Link link) {
                parts.liveness.check(link);
                if (link.node().health().isSilent()) {
                    parts.backlog.checkNow();
                }
            } else {
                ((Timer.Action) timer).due();
            }
            recover();
        }
    }

    /**
     * Recovers the calls of lost connections. It must run before later commands are sent, which would overtake them.
     */
    private void recover() {
        Connections connections = parts.connections;
        for (Connections.Loss loss = connections.takeLoss(); loss != null; loss = connections.takeLoss()) {
            parts.recovery.lost(loss.link(), loss.trouble());
        }
        if (connections.takeSuperseded()) {
            parts.subscriptions.renewMisplaced();
        }
    }

    public void close() {
        recover();
        state = State.CLOSED;
        for (Pending pending : calls.pending()) {
            calls.fail(pending, Trouble.CLOSED);
        }
        parts.connections.closeAll();
    }

    public void drain(long timeout, long now) {
        timers.setNow(now);
        if (!isClosed()) {
            state = State.DRAINING;
            drainedAt = Math.min(drainedAt, timers.in(timeout));
        }
    }

    public boolean isClosed() {
        return state == State.CLOSED;
    }

    public ClientCounters counters() {
        return parts.counters.snapshot();
    }

    public List<InetSocketAddress> nodes(boolean primaries) {
        return parts.cluster.members().stream()
                .filter(node ->
                        parts.cluster.isKnown() && (parts.cluster.slotOf(node) != CoreCall.NO_SLOT) == primaries)
                .map(node -> node.address())
                .toList();
    }

    public List<InetSocketAddress> nodes() {
        return parts.cluster.members().stream().map(node -> node.address()).toList();
    }

    public long deadline() {
        return isClosed() ? Timers.NEVER : Math.min(drainedAt, timers.deadline());
    }

    public Event next() {
        inbox.consume();
        links.leaveEvent();
        end = null;
        if (!calls.hasEnd()) {
            Inbox.Item item = inbox.next();
            recover();
            if (item == Inbox.Item.REPLY) {
                unfinished--;
                return Event.REPLY;
            }
            if (item == Inbox.Item.PUSH) {
                return Event.PUSH;
            }
            proceed();
        }
        Calls.End next = calls.nextEnd();
        if (next != null) {
            return report(next);
        }
        Event event = links.next();
        if (event == Event.NONE && !isClosed()) {
            parts.refresh.plan(unfinished > 0);
            parts.known.trimParsers();
        }
        return event;
    }

    /**
     * Sends the waiting commands whose turn has come. Doing that only here avoids reentrant calls between the parts.
     */
    private void proceed() {
        if (state == State.DRAINING && (unfinished == 0 || timers.now() >= drainedAt)) {
            close();
        }
        boolean hasChanged = !isClosed();
        while (hasChanged) {
            if (parts.nodeOrder.takeOpened()) {
                parts.dispatcher.retryWaiting();
            }
            hasChanged = parts.order.run(parts.dispatcher) || parts.backlog.run();
            recover();
        }
    }

    private Event report(Calls.End next) {
        end = next;
        RespValue reply = next.reply();
        if (reply != null) {
            inbox.frame().set(reply, next.length(), protocol);
        }
        if (next.owner() == null) {
            return Event.PUSH;
        }
        unfinished--;
        return reply == null ? Event.FAILURE : Event.REPLY;
    }

    public int link() {
        return links.current().id();
    }

    public InetSocketAddress address() {
        return links.current().node().address();
    }

    public void writeTo(ByteBuf out) {
        parts.connections.write(out);
    }

    public Object call() {
        Object owner = end == null ? inbox.owner() : end.owner();
        if (owner == null) {
            throw new IllegalStateException("the last event is not about a command");
        }
        return owner;
    }

    public ByteBuf reply() {
        return inbox.frame().buffer();
    }

    public int replyLength() {
        return inbox.frame().length();
    }

    public RespValue replyValue() {
        if (inbox.frame().length() == 0) {
            throw new IllegalStateException("the last event is not a reply or push");
        }
        return inbox.frame().value();
    }

    public @Nullable InetSocketAddress replyNode() {
        Node node = inbox.node();
        return node == null ? null : node.address();
    }

    public @Nullable InetSocketAddress failureNode() {
        Node node = end == null ? null : parts.cluster.nodeOf(end.slot(), end.node());
        return node == null ? null : node.address();
    }

    public long topologyVersion() {
        return topologyVersion.get(parts.cluster, parts.counters);
    }

    public ClientException failure() {
        ClientException failure = end == null ? null : end.failure();
        if (failure == null) {
            throw new IllegalStateException("the last event is not a failure");
        }
        return failure;
    }
}

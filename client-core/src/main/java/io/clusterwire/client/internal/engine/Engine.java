package io.clusterwire.client.internal.engine;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.client.ClientCounters;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.Scripts;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Connects the parts of a {@link io.clusterwire.client.ClientCore}, which describes the methods. */
public final class Engine {
    private final Timers timers;
    private final Links links = new Links();
    private final Cluster cluster;
    private final Sessions sessions;
    private final Requests requests;
    private final Dispatcher dispatcher;
    private final Inbox inbox;
    private final Refresh refresh;

    private final Backlog backlog;
    private final int protocol;

    private enum State {
        OPEN,
        DRAINING,
        CLOSED
    }

    private State state = State.OPEN;
    private long drainedAt = Timers.NEVER;
    /** Commands whose end the host has not got. */
    private long unfinished;

    /** The last event, if it is an end that no node has sent. */
    private Calls.@Nullable End end;

    public Engine(ClientOptions given, List<InetSocketAddress> seeds, long seed, long now) {
        RespLimits limits = given.limits();
        ClientOptions options = given.withLimits(limits.withReply(Math.min(limits.reply(), Inbox.LONGEST_REPLY)));
        protocol = options.protocol();
        timers = new Timers(now);
        SplittableRandom random = new SplittableRandom(seed);
        cluster = new Cluster(seeds, options.connections());
        TopologyPolicy<Node, Shard> topology = new TopologyPolicy<>(cluster.owners(), Shard::primary, random, now);
        KnownCommands known = new KnownCommands(options.commands());
        dispatcher = new Dispatcher(options, timers, random, cluster, topology, links, known);
        sessions = new Sessions(dispatcher.connections);
        refresh = new Refresh(
                timers, cluster, topology, dispatcher, options.timeout().toMillis());
        backlog = new Backlog(timers, cluster, dispatcher, refresh, known);
        Scripts scripts = new Scripts();
        requests = new Requests(options, timers, random, cluster, dispatcher, backlog, known.newParser(), scripts);
        inbox = new Inbox(
                options, timers, dispatcher, new ErrorReplies(timers, random, cluster, topology, dispatcher, scripts));
        refresh.due();
    }

    public void submit(Object call, ByteBuf command, CallOptions options, long now) {
        if (!accept(call, now)) {
            return;
        }
        try {
            Session session = options.session() == 0 ? null : sessions.get(options.session());
            requests.submit(call, command, options, session, null);
        } catch (IllegalArgumentException e) {
            // Hosts that submit on another thread would lose the exception, and the command would never end.
            dispatcher.calls.end(
                    call, new ClientException(Reason.UNSUPPORTED, false, String.valueOf(e.getMessage()), e));
        }
    }

    private boolean accept(Object call, long now) {
        timers.setNow(now);
        unfinished++;
        if (state != State.OPEN) {
            dispatcher.calls.end(call, new ClientException(Reason.CLOSED, false, "the client is closed"));
        }
        return state == State.OPEN;
    }

    /** Ends a command that is invalid. */
    public void refuse(Object call, String message) {
        unfinished++;
        dispatcher.calls.end(call, new ClientException(Reason.UNSUPPORTED, false, message));
    }

    public void awaitReady(Object call, long now) {
        if (accept(call, now)) {
            requests.awaitReady(call);
        }
    }

    public boolean isReady() {
        return state == State.OPEN && cluster.isKnown();
    }

    public boolean cancel(Object call, long now) {
        timers.setNow(now);
        List<Pending> found = dispatcher.calls.pending(call);
        for (Pending pending : found) {
            if (pending.owner == call) {
                dispatcher.abort(pending, Trouble.CANCELLED);
            }
        }
        return !found.isEmpty();
    }

    public void authenticate(String user, String password, long now) {
        timers.setNow(now);
        dispatcher.connections.authenticate(user, password);
    }

    public void sent(int connection, long now) {
        timers.setNow(now);
        Link link = links.get(connection);
        if (link != null) {
            link.heard(timers.now());
        }
    }

    public int openSession(int slot) {
        return sessions.open(slot);
    }

    public void closeSession(int session) {
        sessions.close(session);
    }

    public void connected(int connection, long now) {
        timers.setNow(now);
        Link opened = links.get(connection);
        if (opened != null) {
            dispatcher.connections.connected(opened);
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
            dispatcher.connections.closed(lost, cause, isRefused);
        }
    }

    public void advance(long now) {
        timers.setNow(now);
        if (!isClosed()) {
            timers.run();
        }
    }

    public void close() {
        state = State.CLOSED;
        for (Pending pending : dispatcher.calls.pending()) {
            if (pending instanceof Job job) {
                dispatcher.calls.fail(job, Trouble.CLOSED);
            } else {
                dispatcher.calls.fail((Call) pending, Trouble.CLOSED);
            }
        }
        dispatcher.connections.closeAll();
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
        return dispatcher.counters.snapshot();
    }

    public List<InetSocketAddress> nodes(boolean primaries) {
        return cluster.members().stream()
                .filter(node -> cluster.isKnown() && (cluster.slotOf(node) != Call.NO_SLOT) == primaries)
                .map(node -> node.address)
                .toList();
    }

    public List<InetSocketAddress> nodes() {
        return cluster.members().stream().map(node -> node.address).toList();
    }

    public long deadline() {
        return isClosed() ? Timers.NEVER : Math.min(drainedAt, timers.deadline());
    }

    public Event next() {
        inbox.consume();
        links.leaveEvent();
        end = null;
        if (!dispatcher.calls.hasEnd()) {
            Inbox.Item item = inbox.next();
            if (item == Inbox.Item.REPLY) {
                unfinished--;
                return Event.REPLY;
            }
            if (item == Inbox.Item.PUSH) {
                return Event.PUSH;
            }
            proceed();
        }
        Calls.End next = dispatcher.calls.nextEnd();
        if (next != null) {
            return report(next);
        }
        Event event = links.next();
        if (event == Event.NONE && !isClosed()) {
            refresh.plan(unfinished > 0);
        }
        return event;
    }

    /** Lets waiting commands go on. Doing this here, not where their turn comes, keeps the parts from nesting. */
    private void proceed() {
        if (state == State.DRAINING && (unfinished == 0 || timers.now() >= drainedAt)) {
            close();
        }
        boolean hasChanged = !isClosed();
        while (hasChanged) {
            hasChanged = dispatcher.order.run() || backlog.run();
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
        return links.current().id;
    }

    public InetSocketAddress address() {
        return links.current().node.address;
    }

    public void writeTo(ByteBuf out) {
        dispatcher.connections.write(out);
    }

    public Object call() {
        Object owner = end == null ? inbox.owner() : end.owner();
        if (owner == null) {
            throw new IllegalStateException("the last event is not about a command");
        }
        return owner;
    }

    public ByteBuf reply() {
        return inbox.frame().buffer;
    }

    public int replyLength() {
        return inbox.frame().length;
    }

    public RespValue replyValue() {
        if (inbox.frame().length == 0) {
            throw new IllegalStateException("the last event is not a reply or push");
        }
        return inbox.frame().value();
    }

    public @Nullable InetSocketAddress replyNode() {
        Node node = inbox.node();
        return node == null ? null : node.address;
    }

    public ClientException failure() {
        ClientException failure = end == null ? null : end.failure();
        if (failure == null) {
            throw new IllegalStateException("the last event is not a failure");
        }
        return failure;
    }
}

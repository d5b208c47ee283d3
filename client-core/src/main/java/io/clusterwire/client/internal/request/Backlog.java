package io.clusterwire.client.internal.request;

import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.command.Scope;
import io.clusterwire.client.internal.link.Connections;
import io.clusterwire.client.internal.reply.Refresh;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.send.Job;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Session;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Commands that cannot become calls yet, in the order in which they were submitted. They wait for the topology, for
 * the description of an unknown command, or for calls whose {@link Scope} excludes theirs. Later commands wait behind
 * them, except for those without an order, such as PING and SCRIPT KILL.
 */
public final class Backlog extends Timer {
    /** How long commands wait behind a command for all nodes while a node cannot be reached. */
    private static final long LONGEST_STALL = 1_000;

    private final Timers timers;
    private final Cluster cluster;
    private final Calls calls;
    private final Connections connections;
    private final Endings endings;
    private final Dispatcher dispatcher;
    private final Refresh refresh;
    private final KnownCommands known;
    private final Deque<Entry> ordered = new ArrayDeque<>();
    private final Deque<Entry> unordered = new ArrayDeque<>();

    public Backlog(
            Timers timers,
            Cluster cluster,
            Calls calls,
            Connections connections,
            Endings endings,
            Dispatcher dispatcher,
            Refresh refresh,
            KnownCommands known) {
        this.timers = timers;
        this.cluster = cluster;
        this.calls = calls;
        this.connections = connections;
        this.endings = endings;
        this.dispatcher = dispatcher;
        this.refresh = refresh;
        this.known = known;
    }

    /** What happens when the turn of a command has come. */
    interface Start {
        void start(Object owner, Entry entry);
    }

    /** One waiting command. */
    final class Entry extends Job {
        final long submittedAt;
        private final int length;
        private final @Nullable Session session;
        private final Start start;

        Scope scope = Scope.NONE;
        Refresh.Need need = Refresh.Need.NOTHING;
        /** The commands to ask a server about. */
        Set<String> unknown = Set.of();
        /** A server has been asked about them. */
        boolean hasAsked;
        /** Why it has not described them; null if it has. */
        @Nullable
        Trouble undescribed;

        private long demand;

        Entry(long submittedAt, int length, @Nullable Session session, Start start) {
            super(Backlog.this.calls, endings);
            this.submittedAt = submittedAt;
            this.length = length;
            this.session = session;
            this.start = start;
        }

        /** Requests what is missing, and returns whether nothing is. */
        private boolean prepare() {
            if (calls.excludes(scope)) {
                return false;
            }
            if (!refresh.satisfies(need)) {
                demand = demand == 0 ? refresh.demand() : demand;
                if (!refresh.hasAnswered(demand)) {
                    return false;
                }
            }
            if (!unknown.isEmpty() && !hasAsked) {
                hasAsked = true;
                Call query = calls.internal(CommandParser.encode(unknown, "COMMAND", "INFO"), this, Timers.NEVER);
                adopt(query, 0);
                dispatcher.dispatch(query);
            }
            return unknown.isEmpty();
        }

        @Override
        public void reply(Call call, ReplyFrame reply) {
            undescribed = known.learn(reply.value());
            unknown = Set.of();
        }

        @Override
        public void failed(Call call, Trouble trouble) {
            abort(trouble);
        }

        @Override
        public boolean mayBeExecuted() {
            return false;
        }

        @Override
        protected void due() {
            List<Call> earlier = cluster.isKnown() && ordered.peek() == this
                    ? calls.select(call -> scope.excludes(call.scope()) || call.handler() == this)
                    : List.of();
            Trouble why = earlier.isEmpty() ? cluster.trouble() : dispatcher.troubleOf(earlier.get(0));
            String what = !cluster.isKnown() || demand > 0
                    ? "the nodes of the cluster are unknown"
                    : "an earlier command is unanswered";
            abort(Trouble.TIMEOUT.after(Trouble.temporary(what).after(why)));
        }

        @Override
        public void abort(Trouble trouble) {
            super.abort(trouble);
            if (!unordered.remove(this)) {
                ordered.remove(this);
            }
            calls.reserve(-1, -length);
            if (session != null) {
                session.abort(trouble);
            }
            leaveSession();
        }

        private void leaveSession() {
            if (session != null) {
                session.commandEnded();
                connections.releaseIfOver(session);
            }
        }
    }

    boolean hasOrdered() {
        return !ordered.isEmpty();
    }

    /** {@return whether a command has to wait even if no other one does} */
    boolean delays(Scope scope, Refresh.Need need) {
        return calls.excludes(scope) || (need != Refresh.Need.NOTHING && !refresh.satisfies(need));
    }

    /** Adds a command. It is the first one again if it has had its turn, and now waits for something else. */
    void add(Object owner, Entry entry, long deadline, boolean hasOrder, boolean wasFirst) {
        Trouble overload = calls.overload(1, entry.length, null);
        if (overload != null) {
            calls.refuse(owner, overload, entry.session);
            return;
        }
        calls.reserve(1, entry.length);
        calls.own(entry, owner);
        timers.schedule(entry, deadline);
        if (entry.session != null) {
            entry.session.commandAdded();
        }
        Deque<Entry> queue = hasOrder ? ordered : unordered;
        if (wasFirst) {
            queue.addFirst(entry);
        } else {
            queue.addLast(entry);
        }
        if (!isScheduled()) {
            timers.schedule(this, timers.now() + LONGEST_STALL);
        }
    }

    /** Starts a command whose turn has come. Returns whether there was one. */
    public boolean run() {
        return (!unordered.isEmpty() && run(unordered)) || (!ordered.isEmpty() && run(ordered));
    }

    private boolean run(Deque<Entry> queue) {
        Entry first = queue.element();
        if (!first.prepare()) {
            return first != queue.peek();
        }
        queue.remove();
        calls.reserve(-1, -first.length);
        first.start.start(Objects.requireNonNull(calls.disown(first)), first);
        first.leaveSession();
        return true;
    }

    /** One node that is down must not stop the commands for all others: the commands for all nodes give way. */
    @Override
    protected void due() {
        failIfRefused(unordered);
        failIfRefused(ordered);
        Entry first = ordered.peek();
        if (first != null || !unordered.isEmpty()) {
            timers.schedule(this, timers.now() + LONGEST_STALL);
        }
        if (first == null
                || ordered.stream()
                        .allMatch(entry -> entry.scope.isWide() || timers.now() - entry.submittedAt < LONGEST_STALL)) {
            return;
        }
        Trouble trouble = null;
        for (Call call : calls.select(one -> first.scope.excludes(one.scope()))) {
            Node node = dispatcher.nodeOf(call);
            if (node != null && node.health().isUnreachable()) {
                trouble = Trouble.OVERTAKEN.after(node.health().trouble());
                if (call.scope().isWide()) {
                    endings.abort(call, trouble);
                }
            }
        }
        for (Entry entry : List.copyOf(ordered)) {
            if (trouble != null && entry.scope.isWide()) {
                entry.abort(trouble);
            }
        }
    }

    /** Fails the commands that have waited in vain for a newer topology, which the nodes refuse to report. */
    private void failIfRefused(Deque<Entry> queue) {
        Trouble trouble = cluster.trouble();
        if (trouble != null && trouble.isRefusal() && cluster.isKnown()) {
            for (Entry entry : List.copyOf(queue)) {
                if (!refresh.satisfies(entry.need) && timers.now() - entry.submittedAt >= LONGEST_STALL) {
                    entry.abort(trouble);
                }
            }
        }
    }
}

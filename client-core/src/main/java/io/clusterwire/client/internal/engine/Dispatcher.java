package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.CommandParser;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Sends calls to the nodes that serve them, and sends them again when they were not executed. */
final class Dispatcher implements Connections.Listener {
    final Counters counters = new Counters();
    final Calls calls;
    final Connections connections;
    final SlotOrder order;
    final CacheInvalidation cache;
    final Subscriptions subscriptions;

    private final ClientOptions options;
    private final Timers timers;
    private final Cluster cluster;
    private final NodeChoice choice;
    private final CommandParser parser;
    private final TopologyPolicy<Node, Shard> topology;
    private final Resends resends;
    private final Liveness liveness;
    private final SessionRouting sessions;

    /** Calls without a place in the order of a slot, for which there is no node at present. */
    private final Set<Call> homeless = new LinkedHashSet<>();

    Dispatcher(
            ClientOptions options,
            Timers timers,
            RandomGenerator random,
            Cluster cluster,
            TopologyPolicy<Node, Shard> topology,
            Links links,
            KnownCommands known) {
        this.options = options;
        this.timers = timers;
        this.cluster = cluster;
        this.topology = topology;
        choice = new NodeChoice(options, timers, random, cluster);
        parser = known.newParser();
        calls = new Calls(options, timers, this::due);
        connections = new Connections(options, timers, random, links, calls, counters, this);
        order = new SlotOrder(
                timers,
                known.newParser(),
                this::send,
                call -> fail(call, Trouble.OVERTAKEN.after(call.history().last)));
        cache = new CacheInvalidation(options, cluster, calls, known.newParser());
        subscriptions = new Subscriptions(timers, cluster, topology, this);
        resends = new Resends(timers, cluster, this, known.newParser(), options.isOrdered());
        liveness =
                new Liveness(timers, cluster, topology, this, options.timeout().toMillis());
        sessions = new SessionRouting(timers, cluster, this, known.newParser());
    }

    /** Sends a call, or lets it wait for its turn. */
    void dispatch(Call call) {
        if (!call.ordered || order.enter(call)) {
            send(call);
        }
    }

    /** Sends a call to a node. It fails if the node does not answer this attempt. */
    void sendOnce(Call call, Node node) {
        call.node = node;
        call.once = true;
        route(call);
    }

    private void send(Call call) {
        if (call.session == null) {
            route(call);
        } else {
            sessions.send(call, call.session);
        }
    }

    /** Finds the node and the connection for a call whose turn it is. */
    void route(Call call) {
        Node named = call.node;
        if (named != null && named.replaced && call.handler != null) {
            call.node = call.handler.successor(call);
            if (call.node == null) {
                fail(call, Trouble.temporary(named + " is no primary any more"));
                return;
            }
        }
        Node node = choice.choose(call);
        if (node == null) {
            topology.unserved(timers.now());
            sendAgain(call, Timers.NEVER);
            return;
        }
        Link link = connections.link(node, call);
        if (link != null) {
            connections.add(link, call);
            if (call.confirmations != null && call.confirmations.areAmbiguous()) {
                subscriptions.separate(link);
            }
        } else if (node.retryAt <= timers.now() && connections.isFull(call.use)) {
            fail(call, new Trouble(Reason.OVERLOAD, "no connection is left within the limit of " + options.maxLinks()));
        } else {
            if (node.trouble != null) {
                call.history().last = node.trouble;
            }
            sendAgain(call, Math.max(node.retryAt, timers.now() + 1));
        }
    }

    /** {@return whether there is a node for a call that can be expected to serve it now} */
    boolean isServable(Call call) {
        Node node = choice.choose(call);
        return node != null && node.isUsable(timers.now());
    }

    /**
     * Lets a call wait that was not executed, or that {@link Resends} repeats.
     *
     * @param at when it is sent again; {@link Timers#NEVER} if there is no node for it at present
     */
    void sendAgain(Call call, long at) {
        sendAgain(call, at, null);
    }

    /** @param asked the node that an ASK reply named; null for the one that serves the call */
    void sendAgain(Call call, long at, @Nullable Node asked) {
        Session session = call.session;
        Trouble last = call.history().last;
        if (call.isAbandoned()) {
            finish(call);
        } else if (session != null && session.bound) {
            fail(call, session.abort(last));
        } else if (call.once) {
            fail(call, last == null ? Trouble.temporary(call.node + " cannot be reached") : last);
        } else {
            if (session != null) {
                session.leaveLink();
                if (!call.ordered) {
                    order.reenter(call);
                }
            }
            leaveLink(call);
            if (call.blockedUntil != Timers.NEVER) {
                calls.replace(call, parser.withTime(call.command(), Math.max(1, call.blockedUntil - timers.now())));
            }
            call.asked = asked;
            delay(call, at);
        }
    }

    private void delay(Call call, long at) {
        if (call.ordered) {
            order.refuse(call, at);
        } else if (at == Timers.NEVER) {
            call.state = Call.State.HOMELESS;
            homeless.add(call);
        } else if (at <= timers.now()) {
            send(call);
        } else {
            call.state = Call.State.DELAYED;
            timers.schedule(call, Math.min(at, call.deadline));
        }
    }

    private void leaveLink(Call call) {
        Link link = call.link;
        call.link = null;
        if (link != null && link.use == Link.Use.EXCLUSIVE) {
            connections.release(link);
        }
    }

    /** Later commands need not wait for this one any more. */
    void leaveOrder(Call call) {
        if (call.blocking) {
            resends.blocked(call);
        }
        if (call.ordered) {
            order.leave(call);
        }
        calls.leaveScope(call);
    }

    /** Takes back a call that has its reply, or was given up, and is in no queue of a connection. */
    void finish(Call call) {
        if (call.blocking) {
            resends.unblocked(call);
        }
        if (call.ordered) {
            order.leave(call);
        }
        Session session = call.session;
        if (session != null) {
            session.bound = true;
            session.unfinished--;
            connections.releaseIfOver(session);
        }
        leaveLink(call);
        calls.release(call);
    }

    /** Gives the caller a failure. The call stays where it is. */
    void giveUp(Call call, Trouble trouble) {
        if (call.session != null) {
            call.session.abort(trouble);
        }
        calls.fail(call, trouble);
    }

    /** Ends a call that is in no queue of a connection without a reply. */
    void fail(Call call, Trouble trouble) {
        giveUp(call, trouble);
        finish(call);
    }

    /** Ends a command without a reply, wherever it is. What has not been written never will be. */
    void abort(Pending pending, Trouble trouble) {
        if (!(pending instanceof Call call)) {
            ((Job) pending).abort(trouble);
            return;
        }
        giveUp(call, trouble);
        switch (call.state) {
            case LOOSE, QUEUED, DELAYED, HOMELESS -> {
                homeless.remove(call);
                finish(call);
            }
            case UNWRITTEN -> {
                Link link = Objects.requireNonNull(call.link);
                link.unwritten.remove(call);
                finish(call);
                connections.closeIfDrained(link);
            }
            case WRITTEN -> {
                // On a shared connection the reply may still come, and the call keeps its place to take it.
                if (call.use == Link.Use.EXCLUSIVE) {
                    connections.close(
                            Objects.requireNonNull(call.link),
                            Link.End.ABANDONED,
                            Trouble.temporary("another command on the connection was given up"));
                } else if (call.read && call.use == Link.Use.ORDINARY) {
                    leaveOrder(call);
                }
            }
            case FENCING -> {}
        }
    }

    /** A slot has another primary. New commands wait until those that the old one has are answered. */
    void ownerChanged(int slot) {
        order.hold(slot);
        cache.invalidateAll();
    }

    /** Slots may have new owners. */
    void topologyChanged() {
        List<Call> again = List.copyOf(homeless);
        homeless.clear();
        for (Call call : again) {
            call.state = Call.State.LOOSE;
            send(call);
        }
        order.wakeAll();
        subscriptions.renewMisplaced();
    }

    @Override
    public void lost(Link link, Trouble trouble) {
        if (link.node.failures > 1) {
            topology.stale(link.node, timers.now());
            if (!link.isIdle() && link.node.primary) {
                topology.unserved(timers.now());
            }
        }
        resends.lost(link, trouble);
        subscriptions.lost(link);
        cache.lost(link);
    }

    @Override
    public void check(Link link) {
        liveness.check(link);
    }

    /** {@return the node that a call waits for; null if there is none} */
    @Nullable
    Node nodeOf(Call call) {
        return call.link != null ? call.link.node : choice.choose(call);
    }

    /** {@return the last thing that went wrong for a call} */
    @Nullable
    Trouble troubleOf(Call call) {
        Node node = nodeOf(call);
        if (node == null) {
            return Trouble.temporary("no owner of slot " + call.slot + " is known")
                    .after(cluster.trouble);
        }
        Trouble last = call.history().last;
        if (last == null || (call.state == Call.State.FENCING && node.trouble != null)) {
            last = node.trouble;
        }
        Link link = call.link;
        if (link != null && !link.closed) {
            return Liveness.silence(link, timers.now()).after(last);
        }
        return last != null ? last : Trouble.temporary("an earlier command for its slot is unanswered at " + node);
    }

    /** The deadline of a call has come, or the end of a delay. */
    private void due(Call call) {
        if (timers.now() >= call.deadline) {
            abort(call, Trouble.TIMEOUT.after(troubleOf(call)));
            return;
        }
        timers.schedule(call, call.deadline);
        if (call.state == Call.State.DELAYED) {
            call.state = Call.State.LOOSE;
            send(call);
        }
    }
}

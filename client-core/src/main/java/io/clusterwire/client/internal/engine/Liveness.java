package io.clusterwire.client.internal.engine;

import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.CommandParser;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the silence of a connection means. A slow command and a dead connection look the same, so a connection
 * stays open while its callers have time, unless there is other evidence: another node has the slots, or the node
 * answers on a second connection while a short read gets no reply.
 */
final class Liveness {
    /** Silence after which other nodes are asked for the topology. */
    static final long SUSPICION = 2_000;

    /** Silence after which a node that has lost its slots is given up. A living one redirects its callers at once. */
    static final long REPLACED_SILENCE = 1_000;

    /** Silence after which a node is asked for a sign of life, and the time that it has for it. */
    private static final long SILENCE = 5_000;

    private static final long INTERVAL = 1_000;
    /** A spare connection is closed after this time. */
    private static final long SPARE_TIME = 30_000;
    /** A command of this length is sent at once, on any line. */
    private static final int SHORT_COMMAND = 4096;

    private final Timers timers;
    private final Cluster cluster;
    private final TopologyPolicy<Node, Shard> topology;
    private final Dispatcher dispatcher;
    private final long usualTimeout;

    Liveness(
            Timers timers,
            Cluster cluster,
            TopologyPolicy<Node, Shard> topology,
            Dispatcher dispatcher,
            long usualTimeout) {
        this.usualTimeout = usualTimeout;
        this.timers = timers;
        this.cluster = cluster;
        this.topology = topology;
        this.dispatcher = dispatcher;
    }

    void check(Link link) {
        long silence = timers.now() - link.silentSince;
        Call first = link.unanswered.peek();
        if (link.node.replaced && silence >= REPLACED_SILENCE && needsPrimary(link)) {
            // A suspended server executes the commands in its sockets when it continues, and what it confirms is lost.
            dispatcher.connections.close(
                    link, Link.End.REPLACED, Trouble.temporary(link.node + " is silent and no primary any more"));
        } else if (link.isReady() && first == null) {
            checkIdle(link, silence);
        } else if (first == null || !first.blocking || first.ordered || link.node.replaced) {
            checkWaiting(link, first, silence);
        }
    }

    private static boolean needsPrimary(Link link) {
        return Stream.concat(link.unanswered.stream(), link.unwritten.stream())
                .anyMatch(call ->
                        call.slot != Call.NO_SLOT && !call.mayUseReplica && (call.node == null || call.owner == null));
    }

    private void checkIdle(Link link, long silence) {
        boolean tracks = link.use == Link.Use.ORDINARY && dispatcher.cache.isActive();
        if (link.spare && silence >= SPARE_TIME) {
            dispatcher.connections.drain(link);
        } else if (link.spare) {
            timers.schedule(link, link.silentSince + SPARE_TIME);
        } else if (tracks || link.use == Link.Use.SUBSCRIPTIONS) {
            if (tracks) {
                // A host that reads from its cache gets no MOVED.
                topology.stale(link.node, timers.now());
            }
            if (silence < SILENCE) {
                timers.schedule(link, link.silentSince + SILENCE);
            } else {
                dispatcher.connections.send(link, null, "PING");
            }
        }
    }

    private void checkWaiting(Link link, @Nullable Call first, long silence) {
        long now = timers.now();
        Node node = link.node;
        if (silence >= SUSPICION) {
            node.excludedUntil = Math.max(node.excludedUntil, now + SILENCE);
            topology.stale(node, now);
            if (node.primary) {
                topology.unserved(now);
            }
        }
        if (silence >= SILENCE && link.givenUpAt == Long.MIN_VALUE) {
            link.givenUpAt = first == null
                    ? link.silentSince + ((2 * SILENCE) << Math.min(node.slowGreetings, 3))
                    : lastDeadline(link, first);
            dispatcher.cache.lost(link);
            if (first != null && link.givenUpAt > now + SILENCE) {
                seekEvidence(link, first);
            }
        }
        if (silence >= SILENCE && now >= link.givenUpAt) {
            node.slowGreetings += link.isReady() ? 0 : 1;
            dispatcher.connections.close(link, Link.End.SILENT, silence(link, now));
        } else {
            timers.schedule(link, now + INTERVAL);
        }
    }

    /** {@return the description of a connection that owes something} */
    static Trouble silence(Link link, long now) {
        String what = switch (link.state) {
            case CONNECTING -> " has not accepted the connection for ";
            case GREETING -> " has not answered the setup of the connection for ";
            case READY -> " has sent nothing for ";
        };
        return Trouble.temporary(link.node + what + (now - link.silentSince) + " ms");
    }

    private long lastDeadline(Link link, Call first) {
        long last = link.silentSince + (first.internal && first.isAbandoned() ? SILENCE : 2 * SILENCE);
        for (Call call : link.unanswered) {
            boolean isAwaited = !call.isAbandoned() && (!call.internal || !cluster.isKnown());
            if (isAwaited && call.deadline == Timers.NEVER && call.ordered) {
                // It may block for ever, but not the PING before it: its slot waits for that.
                last = Math.max(last, link.silentSince + usualTimeout);
            } else if (isAwaited) {
                // After the deadline, so that the caller gets a timeout.
                last = Math.max(last, Math.min(call.deadline, Timers.NEVER - 1) + 1);
            }
        }
        return last;
    }

    /** Servers delay writes in a failover or migration, but no read while they answer others. */
    private void seekEvidence(Link link, Call first) {
        if (!first.read
                || first.blocking
                || first.script
                || first.wasLost()
                || first.length > SHORT_COMMAND
                || !cluster.isKnown()) {
            return;
        }
        if (first.mayUseReplica && first.node == null && !link.node.primary) {
            link.givenUpAt = timers.now() + SILENCE; // Another node can serve it.
            return;
        }
        long since = link.silentSince;
        ReplyHandler alive = (call, reply) -> {
            if (link.silentSince == since) {
                link.givenUpAt = Math.min(link.givenUpAt, timers.now() + SILENCE);
            }
        };
        Call probe = dispatcher.calls.internal(CommandParser.encode("PING"), alive, timers.now() + SILENCE);
        probe.use = Link.Use.EXCLUSIVE;
        dispatcher.sendOnce(probe, link.node);
    }
}

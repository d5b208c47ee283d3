package io.clusterwire.client.internal.recovery;

import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.link.Connections;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.ReplyHandler;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the silence of a connection means. A slow command and a dead connection look the same, so a connection
 * stays open while its callers have time, unless there is other evidence: another node has the slots, or the node
 * answers on a second connection while a short read gets no reply.
 */
public final class Liveness {
    /** Silence after which other nodes are asked for the topology. */
    public static final long SUSPICION = 2_000;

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
    private final Calls calls;
    private final Connections connections;
    private final Dispatcher dispatcher;
    private final CacheInvalidation cache;
    private final long usualTimeout;

    public Liveness(
            Timers timers,
            Cluster cluster,
            TopologyPolicy<Node, Shard> topology,
            Calls calls,
            Connections connections,
            Dispatcher dispatcher,
            CacheInvalidation cache,
            long usualTimeout) {
        this.usualTimeout = usualTimeout;
        this.timers = timers;
        this.cluster = cluster;
        this.topology = topology;
        this.calls = calls;
        this.connections = connections;
        this.dispatcher = dispatcher;
        this.cache = cache;
    }

    public void check(Link link) {
        long silence = timers.now() - link.silentSince();
        Call first = link.first();
        if (link.node().isReplaced() && silence >= REPLACED_SILENCE && needsPrimary(link)) {
            // A suspended server executes the commands in its sockets when it continues, and what it confirms is lost.
            connections.close(
                    link, Link.End.REPLACED, Trouble.temporary(link.node() + " is silent and no primary any more"));
        } else if (link.isReady() && first == null) {
            checkIdle(link, silence);
        } else if (first == null
                || !first.traits().isBlocking()
                || first.isOrdered()
                || link.node().isReplaced()) {
            checkWaiting(link, first, silence);
        }
    }

    private static boolean needsPrimary(Link link) {
        return link.calls()
                .anyMatch(call -> call.slot() != Call.NO_SLOT
                        && !call.mayUseReplica()
                        && (call.node() == null || call.owner() == null));
    }

    private void checkIdle(Link link, long silence) {
        boolean tracks = link.use() == Link.Use.ORDINARY && cache.isActive();
        if (link.state() == Link.State.SPARE && silence >= SPARE_TIME) {
            connections.drain(link);
        } else if (link.state() == Link.State.SPARE) {
            timers.schedule(link, link.silentSince() + SPARE_TIME);
        } else if (tracks || link.use() == Link.Use.SUBSCRIPTIONS) {
            if (tracks) {
                // A host that reads from its cache gets no MOVED.
                topology.stale(link.node(), timers.now());
            }
            if (silence < SILENCE) {
                timers.schedule(link, link.silentSince() + SILENCE);
            } else {
                connections.send(link, null, "PING");
            }
        }
    }

    private void checkWaiting(Link link, @Nullable Call first, long silence) {
        long now = timers.now();
        Node node = link.node();
        if (silence >= SUSPICION) {
            node.health().silent(now);
            topology.stale(node, now);
            if (node.isPrimary()) {
                topology.unserved(now);
            }
        }
        if (silence >= SILENCE && link.givenUpAt() == Long.MIN_VALUE) {
            link.giveUpAt(
                    first == null
                            ? link.silentSince()
                                    + ((2 * SILENCE) << Math.min(node.health().slowGreetings(), 3))
                            : lastDeadline(link, first));
            cache.lost(link);
            if (first != null && link.givenUpAt() > now + SILENCE) {
                seekEvidence(link, first);
            }
        }
        if (silence >= SILENCE && now >= link.givenUpAt()) {
            if (!link.isReady()) {
                node.health().greeted(false);
            }
            connections.close(link, Link.End.SILENT, link.silence(now));
        } else {
            timers.schedule(link, now + INTERVAL);
        }
    }

    private long lastDeadline(Link link, Call first) {
        long last = link.silentSince() + (first.traits().isInternal() && first.isAbandoned() ? SILENCE : 2 * SILENCE);
        for (Call call : link.unanswered()) {
            boolean isAwaited = !call.isAbandoned() && (!call.traits().isInternal() || !cluster.isKnown());
            if (isAwaited && call.deadline() == Timers.NEVER && call.isOrdered()) {
                // It may block for ever, but not the PING before it: its slot waits for that.
                last = Math.max(last, link.silentSince() + usualTimeout);
            } else if (isAwaited) {
                // After the deadline, so that the caller gets a timeout.
                last = Math.max(last, Math.min(call.deadline(), Timers.NEVER - 1) + 1);
            }
        }
        return last;
    }

    /** Servers delay writes in a failover or migration, but no read while they answer others. */
    private void seekEvidence(Link link, Call first) {
        if (!first.traits().isRead()
                || first.traits().isBlocking()
                || first.traits().isScript()
                || first.wasLost()
                || first.length() > SHORT_COMMAND
                || !cluster.isKnown()) {
            return;
        }
        if (first.mayUseReplica() && first.node() == null && !link.node().isPrimary()) {
            link.giveUpAt(timers.now() + SILENCE); // Another node can serve it.
            return;
        }
        long since = link.silentSince();
        ReplyHandler alive = (call, reply) -> {
            if (link.silentSince() == since) {
                link.giveUpAt(Math.min(link.givenUpAt(), timers.now() + SILENCE));
            }
        };
        Call probe = calls.internal(CommandParser.encode("PING"), alive, timers.now() + SILENCE);
        probe.traits().require(Link.Use.EXCLUSIVE);
        dispatcher.sendOnce(probe, link.node());
    }
}

package io.clusterwire.client.internal.send;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.client.internal.state.CallState;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Purpose;
import io.clusterwire.client.internal.state.Service;
import io.clusterwire.client.internal.state.Session;
import io.clusterwire.client.internal.state.Timers;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which new calls {@link ClientOptions#withFailFast} refuses. A call is refused if there is evidence that it
 * would wait in vain, and if an earlier call, the probe, will notice when that ends.
 *
 * <p>The evidence must be current. The probe renews it under steady traffic. It expires in a pause, and when the node
 * accepts a new connection, because the node may have recovered. FailFastInvariantsTest checks both directions.
 *
 * <table>
 * <caption>The evidence, and the probe that it needs</caption>
 * <tr><th>Evidence</th><th>Concerns</th><th>Probe</th></tr>
 * <tr><td>An overdue connection</td>
 *     <td>Its calls. Until the node serves keys again, also all calls without a working shared connection</td>
 *     <td>Any call, also one that was given up</td></tr>
 * <tr><td>The node {@linkplain Node#isDown is down}</td>
 *     <td>Calls that cannot be written at once</td>
 *     <td>Any call that waits for the node</td></tr>
 * <tr><td>A {@link Service} has errors or late replies</td>
 *     <td>Calls of its purpose. The service for keys also concerns {@link Purpose#OTHER}</td>
 *     <td>A call of that service that the failures concern</td></tr>
 * </table>
 */
public final class FailFast {
    private final ClientOptions options;
    private final Timers timers;
    private final Cluster cluster;
    private final NodeChoice choice;
    private final SlotOrder order;

    public FailFast(ClientOptions options, Timers timers, Cluster cluster, NodeChoice choice, SlotOrder order) {
        this.options = options;
        this.timers = timers;
        this.cluster = cluster;
        this.choice = choice;
        this.order = order;
    }

    /** Accepts a new call and returns null, or returns the failing node for which the call is refused. */
    @Nullable
    Node admit(CoreCall call) {
        if (!options.failsFast() || call.traits().interrupts() || call.isReport()) {
            return null;
        }
        Node node = neededNode(call);
        if (node == null) {
            return null;
        }
        if (refuses(node, call)) {
            if (call.traits().isPlainRead()) {
                node.refusedRead(timers.now());
            }
            return node;
        }
        call.admitTo(node.service(call.traits().purpose()));
        return null;
    }

    /** {@return a failing primary for which a new command for all keys is refused; null if there is none} */
    @Nullable
    Node failingPrimary(long deadline) {
        if (!options.failsFast()) {
            return null;
        }
        long now = timers.now();
        for (Node node : cluster.primaries()) {
            boolean isSilent = node.health().isSilent();
            boolean isDown = isSilent ? !node.servesDespiteSilence() : node.isDown(now) && !node.hasWorkingLink();
            for (Service<CoreCall> service : node.services()) {
                CoreCall probe = service.probe();
                if (probe != null
                        && (isDown || (service.fails(false, deadline, now, now) && node.stillFails(service, now)))
                        && (isSilent || waitsFor(node, probe))) {
                    return node;
                }
            }
        }
        return null;
    }

    /** {@return the node whose outage fails a call; null if there is none, or if another node can serve the call} */
    private @Nullable Node neededNode(CoreCall call) {
        if (call.traits().isPublish()) {
            return forPublish(call);
        }
        if (call.slot() == CoreCall.NO_SLOT && call.node() == null) {
            List<Node> nodes = call.mayUseReplica() ? cluster.members() : cluster.primaries();
            return call.traits().use() != Link.Use.SUBSCRIPTIONS && areAllDown(nodes) ? nodes.get(0) : null;
        }
        Node node = cluster.nodeOf(call.slot(), call.node());
        if (node != null && call.mayUseReplica() && !order.waitsForPrimary(call)) {
            for (Node replica :
                    Objects.requireNonNull(cluster.owner(call.slot())).replicas()) {
                if (!isFailing(replica, call)) {
                    return null;
                }
                node = options.readRule() == ReadRule.REPLICA_ONLY ? replica : node;
            }
        }
        // A command for all nodes may be complete without a replica.
        return call.handler() != null && call.node() != null && !call.node().isPrimary() ? null : node;
    }

    /** PUBLISH goes on to another node if it gets no connection, but not after it was written. */
    private @Nullable Node forPublish(CoreCall call) {
        if (areAllDown(cluster.members())) {
            return cluster.members().get(0);
        }
        Node node = order.wouldWait(call) ? cluster.nodeOf(call.slot(), null) : choice.choose(call);
        return node != null && (node.health().hangs(timers.now()) || works(linkOf(node, call))) ? node : null;
    }

    private boolean areAllDown(List<Node> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            if (node.hasWorkingLink()
                    || !(node.health().isUnreachable() || node.health().hangs(timers.now()))) {
                return false;
            }
        }
        return cluster.isKnown() && !nodes.isEmpty();
    }

    private boolean isFailing(Node node, CoreCall call) {
        return meetsSilence(node, call)
                || meetsOutage(node, call)
                || meetsFailure(node, node.service(call.traits().purpose()), call);
    }

    private boolean refuses(Node node, CoreCall call) {
        if (meetsSilence(node, call) && hasUnansweredCall(node, call)) {
            return true;
        }
        if (meetsOutage(node, call)
                && node.services().stream().anyMatch(service -> hasWaitingProbe(node, service, call))) {
            return true;
        }
        Purpose purpose = call.traits().purpose();
        return refuses(node, node.service(purpose), call)
                || (purpose == Purpose.OTHER && refuses(node, node.service(Purpose.KEYS), call));
    }

    private boolean refuses(Node node, Service<CoreCall> service, CoreCall call) {
        if (!meetsFailure(node, service, call) || !hasWaitingProbe(node, service, call)) {
            return false;
        }
        CoreCall probe = Objects.requireNonNull(service.probe());
        // The reply to WATCH proves nothing, so the command after it must get through.
        return probe.isLikelyRefused()
                || probe.traits().purpose() != Purpose.WATCH
                || call.traits().purpose() != Purpose.KEYS;
    }

    private boolean meetsFailure(Node node, Service<CoreCall> service, CoreCall call) {
        return call.isFailedBy(service, timers.now()) && node.stillFails(service, timers.now());
    }

    private boolean meetsSilence(Node node, CoreCall call) {
        if (!node.health().isSilent()) {
            return false;
        }
        Link link = linkOf(node, call);
        if (link != null && link.silence().isOverdue()) {
            return true;
        }
        boolean sharesWorkingLink = call.traits().use() == Link.Use.ORDINARY && canBeWritten(node, call);
        return !sharesWorkingLink && !node.servesDespiteSilence();
    }

    /** A node at {@code maxclients} keeps failing to accept connections, but serves those that it has. */
    private boolean meetsOutage(Node node, CoreCall call) {
        if (node.health().isSilent() || !node.isDown(timers.now())) {
            return false;
        }
        // A node that refuses keys still delivers messages, so PUBLISH needs only the connection.
        return !(call.traits().isPublish() ? works(linkOf(node, call)) : canBeWritten(node, call));
    }

    /** {@return whether an earlier command will show the end of a silence} Any byte does, so no caller has to wait. */
    private static boolean hasUnansweredCall(Node node, CoreCall call) {
        Link link = linkOf(node, call);
        for (Service<CoreCall> service : node.services()) {
            CoreCall probe = service.probe();
            if (probe != null && !areParts(probe, call)) {
                return true;
            }
            if (link != null && link.calls().anyMatch(other -> other.isAdmittedBy(service) && !areParts(other, call))) {
                return true;
            }
        }
        return false;
    }

    private boolean hasWaitingProbe(Node node, Service<CoreCall> service, CoreCall call) {
        CoreCall probe = service.probe();
        return probe != null && !areParts(probe, call) && waitsFor(node, probe);
    }

    /** The parts of one command may wait together. */
    private static boolean areParts(CoreCall one, CoreCall other) {
        return one.handler() != null && one.handler() == other.handler();
    }

    /** {@return whether a call is retried until the node serves it} One that blocks may stay without a reply. */
    private boolean waitsFor(Node node, CoreCall probe) {
        boolean blocks = probe.traits().isBlocking() && probe.state() == CallState.WRITTEN;
        return !probe.isAbandoned()
                && !blocks
                && (probe.isMovable() || cluster.nodeOf(probe.slot(), probe.node()) == node);
    }

    private boolean canBeWritten(Node node, CoreCall call) {
        return works(linkOf(node, call)) && !order.wouldWait(call);
    }

    private static boolean works(@Nullable Link link) {
        return link != null && link.works();
    }

    /** {@return the connection that a call would use; null if it needs a new one} */
    private static @Nullable Link linkOf(Node node, CoreCall call) {
        Session session = call.session();
        return switch (call.traits().use()) {
            case ORDINARY -> node.ordinary(node.placeOf(call.slot()));
            case EXCLUSIVE -> session != null && session.link() != null ? session.link() : node.spare();
            case SUBSCRIPTIONS -> node.subscriptions();
        };
    }
}

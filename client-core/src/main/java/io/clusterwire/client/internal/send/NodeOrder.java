package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.command.Scope;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps the order behind a command for all nodes at one failing node only. The part for that node no longer delays
 * commands for other shards. Later commands for its own shard wait until the part has ended.
 */
public final class NodeOrder {
    private record Part(CoreCall call, Scope scope, Node node) {}

    private final Calls calls;
    private final Cluster cluster;
    private final Map<CoreCall, Part> parts = new LinkedHashMap<>();
    private boolean hasOpened;
    /** The sequence number of the newest call when a slot last changed its owner. */
    private long lastChange;

    public NodeOrder(Calls calls, Cluster cluster) {
        this.calls = calls;
        this.cluster = cluster;
    }

    /** From now on, a call delays only the commands for a node and its shard. */
    public void confine(CoreCall call, Node node) {
        parts.put(call, new Part(call, call.scope(), node));
        calls.leaveScope(call);
    }

    /** {@return the scope of a call, also if it is confined} */
    public Scope scopeOf(CoreCall call) {
        Part part = parts.get(call);
        return part == null ? call.scope() : part.scope;
    }

    public boolean hasParts() {
        return !parts.isEmpty();
    }

    /** {@return whether a node still owes a confined call} */
    public boolean hasPartAt(Node node) {
        return parts.values().stream().anyMatch(part -> part.node == node);
    }

    /** Later commands need not wait for a call any more. */
    void leave(CoreCall call) {
        hasOpened |= !parts.isEmpty() && parts.remove(call) != null;
    }

    /** {@return whether a call must not be sent to a node yet} */
    public boolean delays(CoreCall call, Node node) {
        if (parts.isEmpty()) {
            return false;
        }
        Scope scope = Objects.requireNonNullElse(call.traits().deferredScope(), scopeOf(call));
        Node primary = cluster.nodeOf(call.slot(), null);
        // A node that imports a slot, and is not known as a primary, may be the successor of the failing one.
        boolean mayBeSuccessor = !node.isPrimary() && (call.asked() != null || call.session() != null);
        return parts.values().stream()
                .anyMatch(part ->
                        (part.node == node || part.node == primary || (mayBeSuccessor && part.scope.isAllData()))
                                && part.call.sequence() < call.sequence()
                                && part.scope.excludes(scope));
    }

    /** Returns true once after a call has left. */
    public boolean takeOpened() {
        boolean opened = hasOpened;
        hasOpened = false;
        return opened;
    }

    /** {@return whether later commands may reach the data of a call at another node than that of the call} */
    public boolean isOutdated(CoreCall call) {
        return call.scope().isAllData() && call.sequence() <= lastChange;
    }

    /** A slot has another primary. Returns the awaited calls that later commands for it would overtake. */
    public List<CoreCall> ownerChanged() {
        lastChange = calls.lastSequence();
        return parts.isEmpty()
                ? List.of()
                : parts.values().stream()
                        .filter(part -> part.scope.isAllData() && !part.call.isAbandoned())
                        .map(Part::call)
                        .toList();
    }
}

package io.clusterwire.client.internal.state;

import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.slot.NodeId;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ids that the cluster lists under each host name. A name can lead to another node: it outlasts an IP in the DNS
 * cache of the JVM, and an open connection outlasts the node that had the name.
 *
 * <p>A proxy may mix its ports, so any id under the same name is right. A proxy may also never give a listed id to
 * CLUSTER MYID, so a connection is wrong only after some connection has given one.
 */
final class HostNames {
    private Map<InetSocketAddress, Set<NodeId>> named = Map.of();
    private Set<NodeId> listed = Set.of();
    private boolean idsMatch;

    /** Takes the entries of a reply of the own cluster. */
    void learn(List<List<SlotEntry.Node>> entries) {
        named = new HashMap<>();
        listed = new HashSet<>();
        Map<String, Set<NodeId>> hosts = new HashMap<>();
        for (SlotEntry.Node entry : entries.stream().flatMap(List::stream).toList()) {
            String host = entry.endpoint().host();
            NodeId id = entry.id();
            if (host != null && id != null) {
                Set<NodeId> ids = hosts.computeIfAbsent(host, first -> new HashSet<>());
                ids.add(id);
                listed.add(id);
                // The address of a node with an IP is resolved, and so equals none of these.
                named.put(
                        InetSocketAddress.createUnresolved(
                                host, entry.endpoint().port()),
                        ids);
            }
        }
    }

    /** {@return the ids that a connection to a node may lead to; null unless it is listed by name} */
    @Nullable
    Set<NodeId> idsAt(Node node) {
        return named.get(node.address());
    }

    /** Takes the id of a connection as evidence. */
    void observe(Link link) {
        NodeId id = link.greeting().nodeId();
        idsMatch |= id != null && listed.contains(id);
    }

    boolean isWrong(Link link) {
        return idsMatch && hasOtherId(link);
    }

    /** {@return whether only the id of another connection can show if this one is wrong} */
    boolean isUndecided(Link link) {
        return !idsMatch && hasOtherId(link);
    }

    private boolean hasOtherId(Link link) {
        NodeId id = link.greeting().nodeId();
        Set<NodeId> ids = idsAt(link.node());
        return id != null && ids != null && !ids.contains(id);
    }
}

package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.ClientAddresses;
import io.clusterwire.nodes.internal.SlotsReply;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes CLUSTER SLOTS from a view or from entries; the layout is in {@link SlotsReply}. */
final class SlotsReplyWriter {
    private final ClusterView view;
    private final ServerVersion version;
    private final PreferredEndpoint preferred;
    private final RespWriter out;
    private final boolean otherPorts;

    /** A run of slots and its owner. */
    private record Run(int first, int last, ClusterNode owner) {}

    SlotsReplyWriter(ClusterView view, ServerVersion version, PreferredEndpoint preferred, RespWriter out) {
        this.view = view;
        this.version = version;
        this.preferred = version.isAtLeast(7, 0, 0) ? preferred : PreferredEndpoint.IP;
        this.out = out;
        otherPorts = ClientAddresses.usesOtherPorts(view);
    }

    void write() {
        List<Run> runs = new ArrayList<>();
        for (ClusterNode node : view.nodes()) {
            for (int i = 0; node.role() == NodeRole.PRIMARY && i < node.slotRangeCount(); i++) {
                runs.add(new Run(node.firstSlot(i), node.lastSlot(i), node));
            }
        }
        if (version.isAtLeast(6, 2, 2)) {
            runs.sort(Comparator.comparingInt(Run::first));
        }
        Map<NodeId, List<ClusterNode>> replicas = listedReplicas();
        out.array(runs.size());
        for (Run run : runs) {
            List<ClusterNode> copies = replicas.getOrDefault(run.owner.id(), List.of());
            beginEntry(run.first, run.last, 1 + copies.size(), out);
            node(run.owner);
            copies.forEach(this::node);
        }
    }

    private Map<NodeId, List<ClusterNode>> listedReplicas() {
        Map<NodeId, List<ClusterNode>> replicas = new HashMap<>();
        for (ClusterNode node : view.nodes()) {
            NodeId primary = node.primaryId();
            if (primary != null && node.role() == NodeRole.REPLICA && isListed(node)) {
                replicas.computeIfAbsent(primary, none -> new ArrayList<>()).add(node);
            }
        }
        return replicas;
    }

    private boolean isListed(ClusterNode replica) {
        boolean synchronised = replica.replicationOffset() != 0;
        return !replica.hasFlag(ClusterNode.FAIL) && (synchronised || !version.isAtLeast(7, 0, 0));
    }

    private void node(ClusterNode node) {
        Map<String, String> metadata = new LinkedHashMap<>();
        if (preferred != PreferredEndpoint.IP) {
            metadata.put("ip", ClientAddresses.ip(node, version));
        }
        String hostname = node.hostname();
        if (hostname != null && preferred != PreferredEndpoint.HOSTNAME) {
            metadata.put("hostname", hostname);
        }
        String zone = zone(node, version);
        if (zone != null) {
            metadata.put(AuxFields.AVAILABILITY_ZONE, zone);
        }
        int port = ClientAddresses.shownPort(node, version, otherPorts);
        new NodeFields(host(node, version, preferred), port, node.id(), metadata).write(version, out);
    }

    static void writeEntries(List<SlotEntry> entries, ServerVersion version, RespWriter out) {
        for (SlotEntry entry : entries) {
            if (entry.nodes().isEmpty()) {
                throw new IllegalArgumentException("slots " + entry.slots() + ": no node (expected: a primary)");
            }
        }
        out.array(entries.size());
        for (SlotEntry entry : entries) {
            SlotRange slots = entry.slots();
            beginEntry(slots.first(), slots.last(), entry.nodes().size(), out);
            entry.nodes().forEach(node -> NodeFields.of(node).write(version, out));
        }
    }

    private static void beginEntry(int first, int last, int nodes, RespWriter out) {
        out.array(2 + nodes).integer(first).integer(last);
    }

    /** The zone of a node; null if it has none, or the release does not print zones. */
    static @Nullable String zone(ClusterNode node, ServerVersion version) {
        String name = AuxFields.AVAILABILITY_ZONE;
        return AuxFields.isIn(version, name) ? node.aux().get(name) : null;
    }

    /** The preferred host; empty for the queried host. */
    static String host(ClusterNode node, ServerVersion version, PreferredEndpoint preferred) {
        return switch (preferred) {
            case IP -> ClientAddresses.ip(node, version);
            case HOSTNAME -> Objects.requireNonNullElse(node.hostname(), "?");
            case UNKNOWN_ENDPOINT -> "";
        };
    }

    static String host(Endpoint endpoint) {
        return endpoint.kind() == Endpoint.Kind.UNKNOWN ? "?" : Objects.requireNonNullElse(endpoint.host(), "");
    }

    /** The fields of a node, in their order. */
    private record NodeFields(
            String host, int port, @Nullable NodeId id, Map<String, String> metadata) {
        static NodeFields of(SlotEntry.Node node) {
            Endpoint endpoint = node.endpoint();
            Map<String, String> metadata = new LinkedHashMap<>(node.metadata());
            metadata.computeIfPresent("ip", (name, old) -> Objects.requireNonNullElse(endpoint.ip(), old));
            metadata.computeIfPresent("hostname", (name, old) -> Objects.requireNonNullElse(endpoint.hostname(), old));
            return new NodeFields(SlotsReplyWriter.host(endpoint), endpoint.port(), node.id(), metadata);
        }

        void write(ServerVersion version, RespWriter out) {
            NodeId shownId = version.isAtLeast(3, 2, 0) ? id : null;
            boolean withMetadata = shownId != null && version.isAtLeast(7, 0, 0);
            out.array(withMetadata ? 4 : shownId == null ? 2 : 3);
            // With unknown-endpoint, the host is null and the IP is metadata. An unknown IP is an empty host.
            if (host.isEmpty() && withMetadata && metadata.containsKey("ip")) {
                out.nullValue();
            } else {
                out.bulkString(host);
            }
            out.integer(port);
            if (shownId != null) {
                out.bulkString(shownId.toByteArray());
            }
            if (withMetadata) {
                out.map(metadata.size());
                metadata.forEach((name, value) -> out.bulkString(name).bulkString(value));
            }
        }
    }
}

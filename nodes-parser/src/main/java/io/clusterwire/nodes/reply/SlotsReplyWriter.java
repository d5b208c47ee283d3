package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.ClientAddresses;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes CLUSTER SLOTS; the layout is in {@link SlotsReply}. */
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
            out.array(3 + copies.size()).integer(run.first).integer(run.last);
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
        boolean ids = version.isAtLeast(3, 2, 0);
        boolean metadata = version.isAtLeast(7, 0, 0);
        out.array(metadata ? 4 : ids ? 3 : 2);
        endpoint(node, version, preferred, out);
        out.integer(ClientAddresses.shownPort(node, version, otherPorts));
        if (ids) {
            out.bulkString(node.id().toByteArray());
        }
        if (metadata) {
            metadata(node);
        }
    }

    private void metadata(ClusterNode node) {
        String hostname = preferred == PreferredEndpoint.HOSTNAME ? null : node.hostname();
        boolean ip = preferred != PreferredEndpoint.IP;
        String zone = zone(node, version);
        out.map((ip ? 1 : 0) + (hostname == null ? 0 : 1) + (zone == null ? 0 : 1));
        if (ip) {
            out.bulkString("ip").bulkString(ClientAddresses.ip(node, version));
        }
        if (hostname != null) {
            out.bulkString("hostname").bulkString(hostname);
        }
        if (zone != null) {
            out.bulkString(AuxFields.AVAILABILITY_ZONE).bulkString(zone);
        }
    }

    /** The zone of a node; null if it has none, or the release does not print zones. */
    static @Nullable String zone(ClusterNode node, ServerVersion version) {
        String name = AuxFields.AVAILABILITY_ZONE;
        return AuxFields.isIn(version, name) ? node.aux().get(name) : null;
    }

    /** Writes the preferred endpoint; null if there is none. */
    static void endpoint(ClusterNode node, ServerVersion version, PreferredEndpoint preferred, RespWriter out) {
        String hostname = node.hostname();
        switch (preferred) {
            case IP -> out.bulkString(ClientAddresses.ip(node, version));
            case HOSTNAME -> out.bulkString(hostname == null ? "?" : hostname);
            case UNKNOWN_ENDPOINT -> out.nullValue();
        }
    }
}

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
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes CLUSTER SHARDS; the layout is in {@link ShardsReply}. */
final class ShardsReplyWriter {
    private final ClusterView view;
    private final ServerVersion version;
    private final PreferredEndpoint preferred;
    private final RespWriter out;

    ShardsReplyWriter(ClusterView view, ServerVersion version, PreferredEndpoint preferred, RespWriter out) {
        this.view = view;
        this.version = version;
        this.preferred = preferred;
        this.out = out;
    }

    void write() {
        Collection<List<ClusterNode>> shards = shards();
        out.array(shards.size());
        for (List<ClusterNode> shard : shards) {
            String id = version.isValkey(9, 1) ? shardId(shard.get(0)) : null;
            out.map(id == null ? 2 : 3);
            out.bulkString("slots");
            slots(shard);
            out.bulkString("nodes").array(shard.size());
            shard.forEach(this::node);
            if (id != null) {
                out.bulkString("id").bulkString(id);
            }
        }
    }

    /** The members of each shard in the order of the view; in 7.0 the primary is first. */
    private Collection<List<ClusterNode>> shards() {
        Map<Object, List<ClusterNode>> shards = new LinkedHashMap<>();
        for (ClusterNode node : view.nodes()) {
            if (node.role() != NodeRole.UNKNOWN) {
                shards.computeIfAbsent(key(node), none -> new ArrayList<>()).add(node);
            }
        }
        if (!version.isAtLeast(7, 2, 0)) {
            shards.values().forEach(shard -> shard.sort(Comparator.comparing(ClusterNode::role)));
        }
        return shards.values();
    }

    private Object key(ClusterNode node) {
        String id = version.isAtLeast(7, 2, 0) ? shardId(node) : null;
        if (id != null) {
            return id;
        }
        NodeId primary = node.primaryId();
        if (primary == null) {
            return node.id();
        }
        String primaryShard = version.isAtLeast(7, 2, 0)
                ? view.node(primary).map(ShardsReplyWriter::shardId).orElse(null)
                : null;
        return primaryShard == null ? primary : primaryShard;
    }

    private static @Nullable String shardId(ClusterNode node) {
        return node.aux().get("shard-id");
    }

    private void slots(List<ClusterNode> shard) {
        int ranges = 0;
        for (ClusterNode node : shard) {
            ranges += node.role() == NodeRole.PRIMARY ? node.slotRangeCount() : 0;
        }
        out.array(2 * ranges);
        for (ClusterNode node : shard) {
            for (int i = 0; node.role() == NodeRole.PRIMARY && i < node.slotRangeCount(); i++) {
                slot(node.firstSlot(i));
                slot(node.lastSlot(i));
            }
        }
    }

    private void slot(int slot) {
        if (version.isAtLeast(7, 0, 1)) {
            out.integer(slot);
        } else {
            out.bulkString(String.valueOf(slot));
        }
    }

    private void node(ClusterNode node) {
        int port = ClientAddresses.shardsPort(node, version, false);
        int tlsPort = ClientAddresses.shardsPort(node, version, true);
        String hostname = node.hostname();
        // 7.0.0 to 7.0.5 print an empty hostname too.
        boolean always = version.isAtLeast(7, 0, 0) && !version.isAtLeast(7, 0, 6);
        boolean withHostname = hostname != null || always;
        String zone = SlotsReplyWriter.zone(node, version);
        out.map(6 + (port > 0 ? 1 : 0) + (tlsPort > 0 ? 1 : 0) + (withHostname ? 1 : 0) + (zone == null ? 0 : 1));
        out.bulkString("id").bulkString(node.id().toByteArray());
        if (port > 0) {
            out.bulkString("port").integer(port);
        }
        if (tlsPort > 0) {
            out.bulkString("tls-port").integer(tlsPort);
        }
        out.bulkString("ip").bulkString(ClientAddresses.ip(node, version));
        out.bulkString("endpoint");
        if (preferred == PreferredEndpoint.UNKNOWN_ENDPOINT) {
            out.bulkString(""); // Servers send null only in CLUSTER SLOTS.
        } else {
            SlotsReplyWriter.endpoint(node, version, preferred, out);
        }
        if (withHostname) {
            out.bulkString("hostname").bulkString(Objects.requireNonNullElse(hostname, ""));
        }
        out.bulkString("role").bulkString(node.role() == NodeRole.REPLICA ? "replica" : "master");
        out.bulkString("replication-offset").integer(Math.max(0, node.replicationOffset()));
        out.bulkString("health").bulkString(health(node));
        if (zone != null) {
            out.bulkString(AuxFields.AVAILABILITY_ZONE).bulkString(zone);
        }
    }

    private static String health(ClusterNode node) {
        if (node.hasFlag(ClusterNode.FAIL)) {
            return "fail";
        }
        boolean loading = node.role() == NodeRole.REPLICA && node.replicationOffset() == 0;
        return loading ? "loading" : "online";
    }
}

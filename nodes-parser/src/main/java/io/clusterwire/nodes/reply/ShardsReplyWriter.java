package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.ClientAddresses;
import io.clusterwire.nodes.internal.ShardsReply;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes CLUSTER SHARDS from a view or from shards; the layout is in {@link ShardsReply}. */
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
            List<NodeFields> nodes = shard.stream().map(this::node).toList();
            shard(id, slots(shard), !version.isAtLeast(7, 0, 1), nodes, out);
        }
    }

    static void writeShards(List<Shard> shards, RespWriter out) {
        out.array(shards.size());
        for (Shard shard : shards) {
            List<NodeFields> nodes = shard.nodes().stream().map(NodeFields::of).toList();
            shard(shard.id(), shard.slots(), false, nodes, out);
        }
    }

    private static void shard(
            @Nullable String id, List<SlotRange> slots, boolean slotsAsText, List<NodeFields> nodes, RespWriter out) {
        out.map(id == null ? 2 : 3);
        out.bulkString("slots").array(2 * slots.size());
        for (SlotRange range : slots) {
            if (slotsAsText) {
                out.bulkString(String.valueOf(range.first())).bulkString(String.valueOf(range.last()));
            } else {
                out.integer(range.first()).integer(range.last());
            }
        }
        out.bulkString("nodes").array(nodes.size());
        nodes.forEach(node -> node.write(out));
        if (id != null) {
            out.bulkString("id").bulkString(id);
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

    private static List<SlotRange> slots(List<ClusterNode> shard) {
        List<SlotRange> slots = new ArrayList<>();
        for (ClusterNode node : shard) {
            for (int i = 0; node.role() == NodeRole.PRIMARY && i < node.slotRangeCount(); i++) {
                slots.add(new SlotRange(node.firstSlot(i), node.lastSlot(i)));
            }
        }
        return slots;
    }

    private NodeFields node(ClusterNode node) {
        // 7.0.0 to 7.0.5 print an empty hostname too.
        String hostname = node.hostname() == null && !version.isAtLeast(7, 0, 6) ? "" : node.hostname();
        return new NodeFields(
                node.id(),
                ClientAddresses.shardsPort(node, version, false),
                ClientAddresses.shardsPort(node, version, true),
                ClientAddresses.ip(node, version),
                SlotsReplyWriter.host(node, version, preferred),
                hostname,
                node.role() == NodeRole.REPLICA ? "replica" : "master",
                Math.max(0, node.replicationOffset()),
                health(node),
                SlotsReplyWriter.zone(node, version));
    }

    private static String health(ClusterNode node) {
        if (node.hasFlag(ClusterNode.FAIL)) {
            return "fail";
        }
        boolean loading = node.role() == NodeRole.REPLICA && node.replicationOffset() == 0;
        return loading ? "loading" : "online";
    }

    /** The fields of a node, in their order. A null and a port below 1 are left out. */
    private record NodeFields(
            NodeId id,
            int port,
            int tlsPort,
            String ip,
            String endpoint,
            @Nullable String hostname,
            String role,
            long offset,
            String health,
            @Nullable String zone) {
        static NodeFields of(Shard.Node node) {
            Endpoint endpoint = node.endpoint();
            return new NodeFields(
                    node.id(),
                    endpoint.port(),
                    endpoint.tlsPort(),
                    Objects.requireNonNullElse(endpoint.ip(), ""),
                    SlotsReplyWriter.host(endpoint),
                    endpoint.hostname(),
                    node.roleWord(),
                    node.replicationOffset(),
                    node.health(),
                    node.availabilityZone());
        }

        void write(RespWriter out) {
            int ports = (port > 0 ? 1 : 0) + (tlsPort > 0 ? 1 : 0);
            out.map(6 + ports + (hostname == null ? 0 : 1) + (zone == null ? 0 : 1));
            out.bulkString("id").bulkString(id.toByteArray());
            if (port > 0) {
                out.bulkString("port").integer(port);
            }
            if (tlsPort > 0) {
                out.bulkString("tls-port").integer(tlsPort);
            }
            out.bulkString("ip").bulkString(ip);
            out.bulkString("endpoint").bulkString(endpoint); // Servers send null only in CLUSTER SLOTS.
            if (hostname != null) {
                out.bulkString("hostname").bulkString(hostname);
            }
            out.bulkString("role").bulkString(role);
            out.bulkString("replication-offset").integer(offset);
            out.bulkString("health").bulkString(health);
            if (zone != null) {
                out.bulkString(AuxFields.AVAILABILITY_ZONE).bulkString(zone);
            }
        }
    }
}

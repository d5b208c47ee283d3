package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts CLUSTER SLOTS and SHARDS to views. Nodes are in the order in which they first occur. */
final class ViewOfReply {
    private final Map<NodeId, Member> members = new LinkedHashMap<>();

    /** Collects the facts about one node. */
    private static final class Member {
        private final NodeId id;
        private final ClusterNodeBuilder node;
        private final SlotSet.Builder slots = SlotSet.builder();
        private boolean primary;
        private boolean failed;
        /** The flag of a node that is no primary. */
        private String otherRole = ClusterNode.SLAVE;

        Member(NodeId id) {
            this.id = id;
            node = ClusterNode.builder(id);
        }

        ClusterNode build() {
            List<String> flags = new ArrayList<>(2);
            flags.add(primary ? ClusterNode.MASTER : otherRole);
            if (failed) {
                flags.add(ClusterNode.FAIL);
            }
            return node.flags(flags).slots(slots.build()).build();
        }
    }

    private ViewOfReply() {}

    static ClusterView ofSlots(List<SlotEntry> entries) {
        ViewOfReply view = new ViewOfReply();
        for (SlotEntry entry : entries) {
            Member primary = null;
            for (SlotEntry.Node reported : entry.nodes()) {
                Member member = view.member(reported.endpoint(), reported.id());
                String zone = reported.metadata().get(AuxFields.AVAILABILITY_ZONE);
                if (zone != null && !zone.isEmpty()) {
                    member.node.aux(Map.of(AuxFields.AVAILABILITY_ZONE, word(zone)));
                }
                if (primary == null) {
                    primary = member;
                    member.primary = true;
                    member.slots.addRange(entry.slots().first(), entry.slots().last());
                } else {
                    member.node.primaryId(primary.id);
                }
            }
        }
        return view.build(TopologyFormat.SLOTS);
    }

    static ClusterView ofShards(List<Shard> shards) {
        ViewOfReply view = new ViewOfReply();
        for (Shard shard : shards) {
            Shard.Node owner = shard.primary().orElse(null);
            for (Shard.Node reported : shard.nodes()) {
                Member member = view.member(reported.endpoint(), reported.id());
                member.primary |= reported.role() == NodeRole.PRIMARY; // Proxies list one node in several shards.
                if (reported.role() == NodeRole.UNKNOWN) {
                    member.otherRole = ClusterNode.NOFLAGS;
                }
                member.failed = reported.hasFailed();
                member.node.replicationOffset(reported.replicationOffset());
                member.node.aux(aux(shard, reported));
                if (owner == null) {
                    continue;
                }
                if (!member.primary && reported.role() == NodeRole.REPLICA) {
                    member.node.primaryId(owner.id());
                } else if (reported.id().equals(owner.id())) {
                    member.node.primaryId(null);
                    for (SlotRange slots : shard.slots()) {
                        member.slots.addRange(slots.first(), slots.last());
                    }
                }
            }
        }
        return view.build(TopologyFormat.SHARDS)
                .withAmbiguousShards(
                        shards.stream().filter(ViewOfReply::isAmbiguous).toList());
    }

    /** Redis prints the slots of a shard's first primary, which after a failover can be the former one. */
    private static boolean isAmbiguous(Shard shard) {
        if (!shard.slots().isEmpty()) {
            return shard.primary().isEmpty();
        }
        long primaries = shard.nodes().stream()
                .filter(node -> node.role() == NodeRole.PRIMARY)
                .count();
        return primaries > 1;
    }

    private static Map<String, String> aux(Shard shard, Shard.Node reported) {
        Map<String, String> aux = new LinkedHashMap<>();
        String zone = reported.availabilityZone();
        if (zone != null) {
            aux.put(AuxFields.AVAILABILITY_ZONE, word(zone));
        }
        if (reported.endpoint().tlsPort() > 0) {
            aux.put("tls-port", String.valueOf(reported.endpoint().tlsPort()));
        }
        String id = shard.id();
        if (id != null) {
            aux.put("shard-id", word(id));
        }
        return aux;
    }

    private Member member(Endpoint endpoint, @Nullable NodeId id) {
        NodeId key = id == null ? idOf(endpoint) : id;
        return members.computeIfAbsent(key, absent -> {
            Member member = new Member(absent);
            String host = endpoint.ip() == null ? endpoint.host() : endpoint.ip();
            member.node.host(host == null ? null : word(host));
            member.node.port(endpoint.port());
            // Where hostnames are preferred, they are in the place of the host and not repeated.
            boolean instead = endpoint.hostname() == null && host != null && !host.equals(endpoint.host());
            String hostname = instead ? endpoint.host() : endpoint.hostname();
            member.node.hostname(hostname == null ? null : word(hostname));
            return member;
        });
    }

    /** Replies of 3.0 have no ids; the address takes their place. */
    private static NodeId idOf(Endpoint endpoint) {
        return NodeId.of(endpoint.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces characters that a line of CLUSTER NODES cannot have. */
    private static String word(String text) {
        return text.replaceAll("[\\x00-\\x20,=\\x7f]", "_");
    }

    private ClusterView build(TopologyFormat format) {
        return ClusterView.of(
                format, members.values().stream().map(Member::build).toList());
    }
}

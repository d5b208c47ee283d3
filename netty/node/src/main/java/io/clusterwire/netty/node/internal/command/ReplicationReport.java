package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.member.Data;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** ROLE and INFO replication, from the progress of the store and the offsets that replicas announce on the bus. */
final class ReplicationReport {
    /**
     * A store that follows its primary reports the present as the time of its data, or that of the last sign of life.
     */
    private static final long MAX_AGE = 2000;

    private static final long NEVER = Long.MAX_VALUE;

    private ReplicationReport() {}

    static void writeRole(Member member, Data store, RespWriter reply) {
        ClusterView view = member.state().view();
        NodeId id = member.state().primary();
        Data.Progress progress = store.replicates() ? store.progress() : null;
        if (id == null) {
            List<ClusterNode> replicas = replicas(member, view);
            reply.array(3)
                    .bulkString("master")
                    .integer(progress == null ? 0 : progress.offset())
                    .array(replicas.size());
            replicas.forEach(node -> reply.array(3)
                    .bulkString(host(node))
                    .bulkString("" + node.portOrTlsPort())
                    .bulkString("" + node.replicationOffset()));
            return;
        }
        ClusterNode primary = view.node(id).orElseThrow();
        reply.array(5).bulkString("slave").bulkString(host(primary)).integer(primary.portOrTlsPort());
        if (progress != null && age(progress, id) <= MAX_AGE) {
            reply.bulkString("connected").integer(progress.offset());
        } else {
            reply.bulkString("connect").integer(-1);
        }
    }

    /** Adds the fields of INFO replication, except for the link or the replicas if the store has reported them. */
    static void addInfo(Member member, Data store, Map<String, Object> fields) {
        ClusterView view = member.state().view();
        NodeId id = member.state().primary();
        Data.Progress progress = store.replicates() ? store.progress() : null;
        String offset = Long.toUnsignedString(progress == null ? 0 : progress.offset());
        if (id != null && !fields.containsKey("master_link_status")) {
            ClusterNode primary = view.node(id).orElseThrow();
            long age = progress == null ? NEVER : age(progress, id);
            fields.putIfAbsent("master_host", host(primary));
            fields.putIfAbsent("master_port", primary.portOrTlsPort());
            fields.put("master_link_status", age <= MAX_AGE ? "up" : "down");
            fields.putIfAbsent("master_last_io_seconds_ago", age <= MAX_AGE ? age / 1000 : -1);
            fields.putIfAbsent("slave_repl_offset", offset);
            if (age > MAX_AGE) {
                fields.putIfAbsent("master_link_down_since_seconds", age == NEVER ? -1 : age / 1000);
            }
            fields.putIfAbsent("slave_read_only", 1);
        }
        List<ClusterNode> replicas = replicas(member, view);
        if (fields.putIfAbsent("connected_slaves", replicas.size()) == null) {
            for (int i = 0; i < replicas.size(); i++) {
                ClusterNode node = replicas.get(i);
                fields.putIfAbsent(
                        "slave" + i,
                        "ip=" + host(node) + ",port=" + node.portOrTlsPort() + ",state=online,offset="
                                + Long.toUnsignedString(node.replicationOffset()) + ",lag="
                                + (node.pingSent() == 0 ? 0 : Math.max(0, Member.now() - node.pingSent()) / 1000));
            }
        }
        fields.putIfAbsent("master_repl_offset", offset);
    }

    /** For how many milliseconds the copy of a primary has not been current. */
    private static long age(Data.Progress progress, NodeId primary) {
        return Objects.equals(primary, progress.source()) && progress.dataTime() != 0
                ? Math.max(0, Member.now() - progress.dataTime())
                : NEVER;
    }

    /** The replicas that have a copy and are reachable. */
    private static List<ClusterNode> replicas(Member member, ClusterView view) {
        return view.replicasOf(member.state().id()).stream()
                .filter(node -> member.isCopiedBy(node.id()) && node.replicationOffset() > 0)
                .filter(node -> !node.hasFlag(ClusterNode.FAIL) && !node.hasFlag(ClusterNode.SUSPECTED))
                .toList();
    }

    private static String host(ClusterNode node) {
        return Objects.requireNonNullElse(node.host(), "");
    }
}

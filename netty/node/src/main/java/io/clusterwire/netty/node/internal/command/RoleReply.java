package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.member.Data;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import java.util.List;
import java.util.Objects;

/** The reply to ROLE, from the progress of the store and the offsets that replicas announce on the cluster bus. */
final class RoleReply {
    /**
     * A store that follows its primary reports the present as the time of its data, or that of the last sign of life.
     */
    private static final long MAX_AGE = 2000;

    private RoleReply() {}

    static void write(Member member, Data store, RespWriter reply) {
        ClusterView view = member.state().view();
        NodeId id = member.state().primary();
        Data.Progress progress = store.replicates() ? store.progress() : null;
        if (id == null) {
            List<ClusterNode> replicas = view.replicasOf(member.state().id()).stream()
                    .filter(node -> member.isCopiedBy(node.id()) && node.replicationOffset() > 0)
                    .filter(node -> !node.hasFlag(ClusterNode.FAIL) && !node.hasFlag(ClusterNode.SUSPECTED))
                    .toList();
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
        if (progress != null
                && Objects.equals(id, progress.source())
                && Member.now() - progress.dataTime() <= MAX_AGE) {
            reply.bulkString("connected").integer(progress.offset());
        } else {
            reply.bulkString("connect").integer(-1);
        }
    }

    private static String host(ClusterNode node) {
        return Objects.requireNonNullElse(node.host(), "");
    }
}

package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.NodeFolder;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records the nodes that cannot copy the store, and warns when one of them is a replica of this node. */
final class EmptyReplicas {
    private final NodeCore core;
    private final boolean replicates;
    private final NodeFolder folder;
    private final NodeLog log;
    /**
     * Saved, because such a node can be elected while this one is down. Unused if the store does not replicate at all.
     */
    private final Set<NodeId> unable;

    /** The primary that this node follows without a command and without a copy. It is saved in the same file. */
    private @Nullable NodeId onTrial;

    private Set<NodeId> warned = Set.of();

    EmptyReplicas(NodeCore core, boolean replicates, NodeFolder folder, NodeLog log) throws IOException {
        this.core = core;
        this.replicates = replicates;
        this.folder = folder;
        this.log = log;
        unable = new TreeSet<>(folder.emptyReplicas());
        NodeId primary = core.state().primary();
        onTrial = primary != null && unable.remove(primary) ? primary : null;
        unable.forEach(id -> core.copiedBy(id, false));
    }

    boolean canCopy(NodeId id) {
        return replicates && !unable.contains(id);
    }

    List<NodeId> ids() {
        return List.copyOf(unable);
    }

    void report(NodeId id, boolean canCopy) {
        if (canCopy ? unable.remove(id) : unable.add(id)) {
            core.copiedBy(id, canCopy);
            save();
            check();
        }
    }

    boolean hasTrial() {
        return onTrial != null;
    }

    void trial(@Nullable NodeId primary) {
        if (!Objects.equals(primary, onTrial)) {
            onTrial = primary;
            save();
        }
    }

    private void save() {
        Set<NodeId> ids = new TreeSet<>(unable);
        if (onTrial != null) {
            ids.add(onTrial);
        }
        try {
            folder.saveEmptyReplicas(ids);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Warns once of each replica. */
    void check() {
        if (replicates && unable.isEmpty()) {
            return;
        }
        List<ClusterNode> replicas = core.state().view().replicasOf(core.state().id()).stream()
                .filter(replica -> !canCopy(replica.id()))
                .toList();
        for (ClusterNode replica : replicas) {
            if (!warned.contains(replica.id())) {
                log.line(
                        Level.WARNING,
                        "node " + replica.id() + " at " + NodeLog.address(replica)
                                + " is now a replica of this node, whose store does not "
                                + (replicates ? "serve PSYNC" : "replicate")
                                + ". The replica gets no keys, but it can be elected."
                                + " Send it CONFIG SET cluster-allow-replica-migration no,"
                                + " and then CLUSTER REPLICATE with the id of another primary."
                                + " Change that setting at the other replicas too, or one of them takes its place");
            }
        }
        warned = replicas.stream().map(ClusterNode::id).collect(Collectors.toSet());
    }
}

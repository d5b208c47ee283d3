package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.lang.System.Logger.Level;

/** Tells the store whom to replicate, and the core how far the store is. */
final class Role {
    private final NodeCore core;
    private final Data store;
    private final NodeLog log;
    /** The role as the store was last told it. */
    private String told = "";

    private boolean toldReplica;
    private boolean hasCopy;

    Role(NodeCore core, Data store, NodeLog log) {
        this.core = core;
        this.store = store;
        this.log = log;
    }

    boolean isPrimary() {
        return core.state().primary() == null;
    }

    /** Whether the node has become a primary, and the store has not been told yet. */
    boolean isPromoted() {
        return isPrimary() && toldReplica;
    }

    boolean hasCopy() {
        return hasCopy;
    }

    /** Called before the core gets input. */
    void reportProgress() {
        Data.Progress progress = store.replicates() ? store.progress() : null;
        hasCopy = progress != null;
        if (progress != null) {
            core.replicated(
                    isPrimary() ? null : progress.source(),
                    progress.offset(),
                    progress.dataTime(),
                    System.currentTimeMillis());
        } else if (!isPrimary()) {
            core.copyUnusable(System.currentTimeMillis());
        }
    }

    /** Returns whether the primary or its address has changed. */
    boolean follow() {
        NodeId id = core.state().primary();
        ClusterNode primary = id == null ? null : core.state().view().node(id).orElseThrow();
        String current = primary == null ? "a primary" : "a replica of " + id + " at " + NodeLog.address(primary);
        if (current.equals(told)) {
            return false;
        }
        told = current;
        toldReplica = primary != null;
        log.line(Level.INFO, "is " + current);
        if (store.replicates()) {
            store.follow(primary);
        }
        reportProgress();
        return true;
    }
}

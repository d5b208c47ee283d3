package io.clusterwire.simulation;

import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterView;
import org.jspecify.annotations.Nullable;

/** The nodes.conf of a simulated node. A save that is not complete when the process ends is lost. */
final class SimulatedDisk {
    private final Cluster cluster;
    private final SimulatedNode node;
    private long saveMillis;

    /** Large clusters keep no files while a node runs: its state at the end of the process has to do. */
    private @Nullable ClusterView file;

    SimulatedDisk(Cluster cluster, SimulatedNode node) {
        this.cluster = cluster;
        this.node = node;
    }

    void delay(long millis) {
        saveMillis = millis;
    }

    void save(NodeCore core) {
        ClusterView written = cluster.keepsFiles() ? core.state().view() : null;
        if (saveMillis == 0) {
            complete(core, written);
        } else {
            cluster.timeline.add(cluster.now() + saveMillis, () -> node.handle(() -> complete(core, written)));
        }
    }

    private void complete(NodeCore core, @Nullable ClusterView written) {
        if (core == node.core()) {
            file = written;
            core.saved(node.time());
        }
    }

    ClusterView read() {
        return file == null ? node.state().view() : file;
    }
}

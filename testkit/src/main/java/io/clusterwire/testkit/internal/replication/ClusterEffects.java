package io.clusterwire.testkit.internal.replication;

import io.clusterwire.testkit.internal.data.SnapshotReader;

/** Receives what a primary tells its replicas about slots and roles. */
public interface ClusterEffects {
    /** Executes CLUSTER or TRIMSLOTS from the stream; throws if it does not understand the command. */
    void execute(byte[][] command);

    /** Takes the slots that move from a snapshot that has been loaded. */
    default void loaded(SnapshotReader snapshot) {}
}

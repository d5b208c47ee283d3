/**
 * Replication with PSYNC, for a primary and for a replica, without sockets.
 *
 * <p>{@link io.clusterwire.testkit.internal.replication.ReplicationStream} contains the changes of a node as bytes. A primary has a
 * {@link io.clusterwire.testkit.internal.replication.ReplicaFeed} for each replica; a replica has a
 * {@link io.clusterwire.testkit.internal.replication.PrimaryLink}.
 */
@NullMarked
package io.clusterwire.testkit.internal.replication;

import org.jspecify.annotations.NullMarked;

package io.clusterwire.client;

/** Which nodes of a shard serve reads, in order of preference. Replicas may return old values. */
public enum ReadRule {
    /** The primary only. */
    PRIMARY,
    /** A replica, chosen by slot, then the primary. */
    REPLICA_PREFERRED,
    /** Replicas in the zone of the client, other replicas, the primary. */
    NEAR_REPLICA,
    /** Replicas in the zone of the client, the primary if it is there, other replicas, the primary. */
    NEAR_NODE,
    /** Replicas only. Without a usable replica, reads wait until their deadline. */
    REPLICA_ONLY
}

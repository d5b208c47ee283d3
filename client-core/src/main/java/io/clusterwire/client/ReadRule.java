package io.clusterwire.client;

/**
 * Which nodes of a shard serve reads, in order of preference. Replicas may return old values. A client reads a slot
 * from one replica, so values do not go backwards unless that replica fails or the replicas of the shard change.
 * {@link ClientOptions#withSpreadReads} gives that up to spread the reads of a hot slot.
 *
 * <p>The cursor of HSCAN, SSCAN and ZSCAN is valid at one node only. These commands go to the primary, or under
 * {@link #REPLICA_ONLY} to the same replica while it is usable. If the node changes, the iteration starts again, except
 * for a page that is read in a transaction or with {@link CallOptions#withNode}.
 *
 * <p>SCAN, DBSIZE, blocking reads and transactions go to primaries under each rule. A client can take a minute to
 * notice a new replica.
 *
 * <p>During a key-by-key migration, a replica of Redis 6.2 to 8.8 or of Kvrocks can return null for a key that has
 * moved. A replica of Valkey 9.1 redirects the read.
 */
public enum ReadRule {
    /** The primary only. */
    PRIMARY,
    /** A replica, then the primary. */
    REPLICA_PREFERRED,
    /** Replicas in the zone of the client, other replicas, the primary. */
    NEAR_REPLICA,
    /** Replicas in the zone of the client, the primary if it is there, other replicas, the primary. */
    NEAR_NODE,
    /**
     * Replicas only: while no replica is usable, reads wait until their deadline. But if the topology lists no replica
     * of the shard, for example after the cluster has marked the last one as failed, they go to the primary.
     */
    REPLICA_ONLY
}

package io.clusterwire.it.operator;

import static io.clusterwire.it.operator.SmallCluster.EMPTY_SLOT;
import static io.clusterwire.it.operator.SmallCluster.LAST_SLOT;
import static io.clusterwire.it.operator.SmallCluster.Member.OTHER;
import static io.clusterwire.it.operator.SmallCluster.Member.PRIMARY;
import static io.clusterwire.it.operator.SmallCluster.Member.REPLICA;
import static io.clusterwire.it.operator.SmallCluster.Member.SMALL;

/** What can happen to a {@link SmallCluster} while the collect script runs. */
enum CollectEvent {
    PRIMARY_STOPS(false),
    PRIMARY_HANGS(false),
    PRIMARY_RETURNS_EMPTY(false),
    PRIMARY_STOPS_AND_IS_REPLACED(true),
    REPLICA_STOPS(true),
    REPLICA_HANGS(true),
    REPLICA_RETURNS_EMPTY(true),
    FAILOVER(true),
    FAILOVER_AND_FORMER_PRIMARY_STOPS(true),
    FAILOVER_AND_NEW_PRIMARY_STOPS(false),
    SLOT_MOVES(true),
    SLOT_MOVES_AND_SOURCE_STOPS(false),
    SLOT_MOVES_AND_TARGET_STOPS(false),
    LAST_SLOT_MOVES_AND_SOURCE_STOPS(true),
    LAST_SLOT_MOVES_AND_SOURCE_IS_REMOVED(true),
    FIRST_SLOT_ARRIVES_AND_TARGET_STOPS(false),
    PRIMARY_IS_ADDED(true),
    REPLICA_IS_ADDED(true),
    REPLICA_IS_REMOVED(true),
    PRIMARY_LOADS(false),
    REPLICA_LOADS(true),
    PRIMARY_IS_BUSY(false),
    REPLICA_IS_BUSY(true),
    PRIMARY_IS_FULL(false),
    REPLICA_IS_FULL(true);

    /** Whether clients should be able to write afterwards. The test asks a client, and compares. */
    final boolean isHarmless;

    CollectEvent(boolean isHarmless) {
        this.isHarmless = isHarmless;
    }

    boolean needsSpare() {
        return this == PRIMARY_IS_ADDED || this == REPLICA_IS_ADDED;
    }

    /** The start of the commands whose replies show the loss of a node; empty if all do. */
    String shownBy() {
        return this == PRIMARY_IS_FULL ? "INFO memory" : "";
    }

    /** Runs before the collect script starts. */
    void prepare(SmallCluster cluster) {
        if (this == FIRST_SLOT_ARRIVES_AND_TARGET_STOPS) {
            cluster.move(LAST_SLOT, SMALL, OTHER);
        }
    }

    void happen(SmallCluster cluster) throws Exception {
        switch (this) {
            case PRIMARY_STOPS -> cluster.stop(PRIMARY);
            case PRIMARY_HANGS -> cluster.freeze(PRIMARY);
            case PRIMARY_RETURNS_EMPTY -> cluster.restartEmpty(PRIMARY);
            case PRIMARY_STOPS_AND_IS_REPLACED -> cluster.replaceStoppedPrimary();
            case REPLICA_STOPS -> cluster.stop(REPLICA);
            case REPLICA_HANGS -> cluster.freeze(REPLICA);
            case REPLICA_RETURNS_EMPTY -> cluster.restartEmpty(REPLICA);
            case FAILOVER -> cluster.failOver();
            case FAILOVER_AND_FORMER_PRIMARY_STOPS -> {
                cluster.failOver();
                cluster.stop(PRIMARY);
            }
            case FAILOVER_AND_NEW_PRIMARY_STOPS -> {
                cluster.failOver();
                cluster.stop(REPLICA);
            }
            case SLOT_MOVES -> cluster.move(EMPTY_SLOT, PRIMARY, OTHER);
            case SLOT_MOVES_AND_SOURCE_STOPS -> {
                cluster.move(EMPTY_SLOT, PRIMARY, OTHER);
                cluster.stop(PRIMARY);
            }
            case SLOT_MOVES_AND_TARGET_STOPS -> {
                cluster.move(EMPTY_SLOT, PRIMARY, OTHER);
                cluster.stop(OTHER);
            }
            case LAST_SLOT_MOVES_AND_SOURCE_STOPS -> {
                cluster.move(LAST_SLOT, SMALL, OTHER);
                cluster.stop(SMALL);
            }
            case LAST_SLOT_MOVES_AND_SOURCE_IS_REMOVED -> {
                cluster.move(LAST_SLOT, SMALL, OTHER);
                cluster.remove(SMALL);
            }
            case FIRST_SLOT_ARRIVES_AND_TARGET_STOPS -> {
                cluster.move(EMPTY_SLOT, PRIMARY, SMALL);
                cluster.stop(SMALL);
            }
            case PRIMARY_IS_ADDED -> cluster.addNode();
            case REPLICA_IS_ADDED ->
                cluster.addNode(
                        "--cluster-slave",
                        "--cluster-master-id",
                        cluster.node(PRIMARY).id().toString());
            case REPLICA_IS_REMOVED -> cluster.remove(REPLICA);
            case PRIMARY_LOADS -> cluster.restartAndLoad(PRIMARY);
            case REPLICA_LOADS -> cluster.restartAndLoad(REPLICA);
            case PRIMARY_IS_BUSY -> cluster.makeBusy(PRIMARY);
            case REPLICA_IS_BUSY -> cluster.makeBusy(REPLICA);
            case PRIMARY_IS_FULL -> cluster.exhaustMemory(PRIMARY);
            case REPLICA_IS_FULL -> cluster.exhaustMemory(REPLICA);
        }
    }
}

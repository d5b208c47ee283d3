package io.clusterwire.netty.node;

import io.clusterwire.node.ClusterHandler;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A store that can hold a copy of another node's data, and so can be elected when that node fails. How the data is copied is up to the store. A node with
 * any other store refuses CLUSTER REPLICATE.
 *
 * <p>A server can copy only a store that executes PSYNC, and calls {@link Request#markReplica} for it. With any other
 * store, the node treats a server in its shard as a replica that {@link io.clusterwire.node.NodeCore#copiedBy cannot
 * copy} the data, and a primary logs a warning. A primary recognises such a server by its refused
 * handshake, and lists it as {@code empty_replicas} in INFO. Each node also sends CLUSTER MYID, COMMAND INFO, INFO and
 * PING to the client ports of its shard, and PSYNC without arguments if COMMAND INFO is refused. A replica asks an
 * orphaned primary in the same way, and migrates to it only if it is a store. The interval doubles from one second to
 * 32. Only the node's own primary gets {@link NettyNode#primaryPassword}. The node logs a warning if another node
 * fails to reply three times.
 *
 * <p>A store that CLUSTER REPLICATE has attached to a server stays there, however long its copy takes. A store also
 * follows a server that has taken the last slot of its shard, except if it has the only copy of some keys. Unless it
 * declares PSYNC, it then has three seconds to
 * report {@link Progress} with that source, or to be listed under its own address in the server's INFO, as it is from
 * PSYNC on. Otherwise the node becomes a primary without slots, so that the server's real replica does not migrate away.
 *
 * <p>The node then keeps its keys, unless they are the copy of another shard that it has left. Those are dropped.
 */
public interface ReplicatingStore extends Store {
    /**
     * How far the data of a node is.
     *
     * <p>The offset of a primary grows with each change. Before its first complete copy, a replica reports null, 0 and 0.
     *
     * @param source the primary with which the data was last synchronised; null for a primary, and before the first copy is complete
     * @param offset position in the history of changes, unsigned. A replica with all changes has exactly the offset of its primary. Clients are told of a
     *     replica only if its offset is not 0
     * @param dataTime until when a replica's data is known to be current, in milliseconds since 1970: the present while it follows its primary; 0 for never
     */
    record Progress(@Nullable NodeId source, long offset, long dataTime) {}

    /**
     * Starts to copy the data of a primary, or stops. Called after {@link #start}, and whenever the primary or its address changes.
     * Three rules protect the copy when nodes restart:
     *
     * <ul>
     *   <li><b>Check the primary's id on each connection</b>, for example with CLUSTER MYID, before you change any
     *       data. Another node can have the address, such as an empty one that has replaced the primary.
     *   <li><b>Keep the copy valid if the id is that of the last call.</b> Only the address has changed or is lost. Go
     *       on reporting the same {@link #progress}, or this replica cannot be elected.
     *   <li><b>Refuse a copy with a smaller offset</b> from the same primary, if your store can lose data at a restart.
     *       Force a failover instead.
     * </ul>
     *
     * @param primary its id, host and client port, which is 0 while its address is unknown; null if this node is a primary
     */
    void follow(@Nullable ClusterNode primary);

    /**
     * Returns the progress. Called at least every 100 milliseconds, and before frames of other nodes are handled. The offset of a primary includes the writes
     * whose replies are outstanding, and must not change while {@link NettyNode#isFailingOver}.
     *
     * @return the progress; null if this replica's copy is unusable: it then starts no election by itself and serves no reads
     */
    @Nullable
    Progress progress();

    /**
     * Sends a CLUSTER SETSLOT to the replicas, which pass it to {@link ClusterHandler#executeFromPrimary}. Called if the node follows Valkey 8.0 or later.
     * The default sends nothing, as Redis does: a successor then does not know which slots were moving.
     *
     * <p>With the default, a primary that becomes a replica closes its open slots. If the store overrides this method,
     * the node keeps them. After each full copy, the store must then give the replica the open slots of its primary,
     * and close the others with SETSLOT STABLE.
     *
     * @param command name and arguments; not to be changed
     * @param timeoutMillis how long the replicas may take, 0 for no limit
     * @return whether they have confirmed it in time; only then this node executes the command
     */
    default CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis) {
        return CompletableFuture.completedStage(true);
    }

    /**
     * Tells {@link NettyNode#drain} when the replicas have all changes so far. Writes are paused. Override it if the
     * store has acknowledgements of its own, or replicas outside the cluster. The store then decides which replicas
     * are down.
     *
     * @return completes, in any thread, when the connected replicas have confirmed these changes. Null (the default) to
     *     let the node compare the offsets that replicas announce on the cluster bus
     */
    default @Nullable CompletionStage<?> whenReplicasCaughtUp() {
        return null;
    }
}

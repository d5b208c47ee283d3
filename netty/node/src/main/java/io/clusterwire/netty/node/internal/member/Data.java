package io.clusterwire.netty.node.internal.member;

import io.clusterwire.node.SlotKeys;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What the member needs from the store. The methods are specified by the public store interfaces. */
public interface Data extends SlotKeys {
    /** How far a copy is. */
    record Progress(@Nullable NodeId source, long offset, long dataTime) {}

    void drop(int slot);

    boolean isLoading();

    /** Does not throw: the result fails instead. */
    CompletableFuture<?> whenDurable();

    /** Whether the methods below may be called. */
    boolean replicates();

    void follow(@Nullable ClusterNode primary);

    @Nullable
    Progress progress();

    default long offset() {
        Progress progress = progress();
        return progress == null ? 0 : progress.offset();
    }

    CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis);

    @Nullable
    CompletionStage<?> whenReplicasCaughtUp();
}

package io.clusterwire.netty.node.internal.member;

import io.clusterwire.node.NodeCore;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Notices that the event loop has stood still for the node timeout, as in a long garbage collection. The node may have
 * been replaced meanwhile, so writes wait until it can have heard of that.
 */
public final class Stalls {
    /** Time for the frames that wait after a stall, and for new connections. */
    private static final long HOLD_MILLIS = 500;

    private final NodeCore core;
    private final Pauses pauses;
    private final EventLoop loop;
    /** When the timer has last run, or a stall was noticed. */
    private long awakeAt = Long.MAX_VALUE;

    private boolean hasReplicas;

    Stalls(NodeCore core, Pauses pauses, EventLoop loop) {
        this.core = core;
        this.pauses = pauses;
        this.loop = loop;
    }

    void membersChanged() {
        hasReplicas = !core.state().view().replicasOf(core.state().id()).isEmpty();
    }

    /** Called several times a second. */
    void tick(long now) {
        check(now);
        awakeAt = now;
    }

    /**
     * A stall can also begin in the middle of a pipeline. Only a primary with replicas pays for noticing that.
     *
     * @param readAt when the node began to handle the present input of the client
     */
    public void beforeWrite(long readAt) {
        check(hasReplicas ? Member.now() : readAt);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The task cannot fail.
    private void check(long now) {
        if (now - awakeAt > HOLD_MILLIS && now - awakeAt > core.options().nodeTimeout()) {
            awakeAt = now;
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            pauses.hold(Pauses.ALL_SLOTS, end);
            loop.schedule(() -> end.complete(true), HOLD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}

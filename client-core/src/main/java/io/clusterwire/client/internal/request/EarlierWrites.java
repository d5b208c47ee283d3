package io.clusterwire.client.internal.request;

import io.clusterwire.client.internal.command.Scope;
import io.clusterwire.client.internal.send.NodeOrder;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The writes that a scan must see: those that are unfinished when this object is created. */
final class EarlierWrites {
    private final Calls calls;
    private final NodeOrder nodeOrder;
    private final long lastSequence;
    /** Filled at the first use, so that scans which wait behind another one take no memory for it. */
    private @Nullable Queue<CoreCall> writes;

    EarlierWrites(Calls calls, NodeOrder nodeOrder) {
        this.calls = calls;
        this.nodeOrder = nodeOrder;
        lastSequence = calls.lastSequence();
    }

    /** {@return the oldest write that is still unfinished; null if there is none} */
    @Nullable
    CoreCall oldest() {
        if (writes == null) {
            writes = new ArrayDeque<>(calls.select(this::isAwaited));
        }
        while (!writes.isEmpty() && !isAwaited(writes.element())) {
            writes.remove();
        }
        return writes.peek();
    }

    /** A call that has ended has no scope, and gets a higher number when it is reused. */
    private boolean isAwaited(CoreCall call) {
        return call.sequence() <= lastSequence && Scope.ALL_READ.excludes(nodeOrder.scopeOf(call));
    }
}

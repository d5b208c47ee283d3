package io.clusterwire.client.internal.request;

import io.clusterwire.client.internal.command.Scope;
import io.clusterwire.client.internal.send.NodeOrder;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The calls that a command of a scope must come after: those that are unfinished when this object is created. */
final class EarlierCalls {
    private final Calls calls;
    private final NodeOrder nodeOrder;
    private final Scope scope;
    private final long lastSequence;
    /** Filled at the first use, so that scans which wait behind another one take no memory for it. */
    private @Nullable Queue<CoreCall> unfinished;

    EarlierCalls(Calls calls, NodeOrder nodeOrder, Scope scope) {
        this.scope = scope;
        this.calls = calls;
        this.nodeOrder = nodeOrder;
        lastSequence = calls.lastSequence();
    }

    /** {@return the oldest call that is still unfinished; null if there is none} */
    @Nullable
    CoreCall oldest() {
        if (unfinished == null) {
            unfinished = new ArrayDeque<>(calls.select(this::isEarlier));
        }
        while (!unfinished.isEmpty() && !isEarlier(unfinished.element())) {
            unfinished.remove();
        }
        return unfinished.peek();
    }

    /** A call that has ended has no scope, and gets a higher number when it is reused. */
    private boolean isEarlier(CoreCall call) {
        return call.sequence() <= lastSequence && scope.excludes(nodeOrder.scopeOf(call));
    }
}

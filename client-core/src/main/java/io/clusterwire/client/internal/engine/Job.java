package io.clusterwire.client.internal.engine;

import java.util.ArrayList;
import java.util.List;

/** A command of the host that is not one call: it has several, or none yet. */
abstract class Job extends Pending implements ReplyHandler {
    final Dispatcher dispatcher;
    /** Calls are reused: only those that still have this handler are unfinished parts. */
    private final List<Call> parts = new ArrayList<>();

    Job(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    final void adopt(Call part) {
        part.handler = this;
        parts.add(part);
    }

    /** {@return whether a server may have executed a part} */
    boolean mayBeExecuted() {
        return parts.stream().anyMatch(part -> part.handler == this && part.mayBeExecuted());
    }

    /** Ends the command without a reply, and gives up its calls. */
    void abort(Trouble trouble) {
        dispatcher.calls.fail(this, trouble);
        for (Call part : parts) {
            if (part.handler == this) {
                part.handler = null;
                dispatcher.abort(part, trouble);
            }
        }
    }

    @Override
    void due() {
        abort(Trouble.TIMEOUT);
    }
}

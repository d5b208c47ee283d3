package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.state.CoreCall;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The blocked commands of each slot that take elements, such as BZPOPMIN. */
public final class Consumers {
    private static final class OfSlot {
        final Set<CoreCall> blocked = new HashSet<>();
        /** The sequence number of the newest call when the last of them ended. */
        long until;
    }

    private final Map<Integer, OfSlot> bySlot = new HashMap<>();

    /** A blocking command waits in a server while later ones go on. */
    void blocked(CoreCall call) {
        if (!call.traits().isRead()) {
            bySlot.computeIfAbsent(call.slot(), slot -> new OfSlot()).blocked.add(call);
        }
    }

    /** A blocking command has ended. */
    void unblocked(CoreCall call, long lastSequence) {
        OfSlot found = bySlot.get(call.slot());
        if (found != null && found.blocked.remove(call)) {
            found.until = lastSequence;
        }
    }

    /** {@return whether a blocked command may have taken what a call wrote} A second execution would put it back. */
    public boolean mayHaveTaken(CoreCall call) {
        OfSlot found = bySlot.get(call.slot());
        return !call.traits().isRead() && found != null && (!found.blocked.isEmpty() || found.until >= call.sequence());
    }
}

package io.clusterwire.client.internal.link;

import io.clusterwire.client.ReadRule;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Traits;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state READONLY for the calls that are meant for a replica. In that state, a primary that has been demoted
 * would run a script or a session's read itself instead of redirecting it.
 */
final class ReadModes {
    private final boolean usesReplicas;

    ReadModes(ReadRule rule) {
        usesReplicas = rule != ReadRule.PRIMARY;
    }

    /** Lets the shared connection to a replica start in that state. */
    void opened(Link link) {
        if (usesReplicas
                && link.use() == Link.Use.ORDINARY
                && link.node().isMember()
                && !link.node().isPrimary()) {
            link.setReadOnly(true);
            link.greeting().allowReplicaReads();
        }
    }

    /** Returns the command that has to precede a call on a connection; null for none. */
    @Nullable
    String prepare(Link link, CoreCall call) {
        Traits traits = call.traits();
        if (!usesReplicas || traits.isInternal() || traits.interrupts() || link.use() == Link.Use.SUBSCRIPTIONS) {
            return null;
        }
        boolean mayHaveKeys = call.node() != null || (call.slot() != CoreCall.NO_SLOT && !traits.isPublish());
        boolean readOnly = !link.node().isPrimary() && (call.mayUseReplica() || call.node() != null);
        return mayHaveKeys && link.setReadOnly(readOnly) ? (readOnly ? "READONLY" : "READWRITE") : null;
    }
}

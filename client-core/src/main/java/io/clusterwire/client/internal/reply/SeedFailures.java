package io.clusterwire.client.internal.reply;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Pending;
import io.clusterwire.client.internal.state.Trouble;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Before the first topology: why each seed has not given one. Fails all commands if waiting will not help. */
public final class SeedFailures {
    private final Cluster cluster;
    private final Calls calls;
    private final Endings endings;
    private final Map<Node, Trouble> failures = new LinkedHashMap<>();

    public SeedFailures(Cluster cluster, Calls calls, Endings endings) {
        this.cluster = cluster;
        this.calls = calls;
        this.endings = endings;
    }

    /** Returns true if no seed has given a topology, and one will not do so later either. The commands have failed then. */
    boolean add(Node node, Trouble trouble) {
        failures.put(node, trouble);
        Trouble refusal = refusal();
        if (refusal == null || !hasAll()) {
            return false;
        }
        failures.clear();
        cluster.noteQuery(refusal);
        for (Pending pending : calls.pending()) {
            // A command that has a connection needs no topology.
            if (pending.owner() != null && !(pending instanceof CoreCall call && call.link() != null)) {
                endings.abort(pending, refusal);
            }
        }
        return true;
    }

    @Nullable
    Trouble refusal() {
        return failures.values().stream()
                .filter(trouble -> trouble.isRefusal() || trouble.reason() == Reason.UNSUPPORTED)
                .findFirst()
                .orElse(null);
    }

    boolean hasAll() {
        return failures.keySet().containsAll(cluster.seeds());
    }

    void clear() {
        failures.clear();
    }
}

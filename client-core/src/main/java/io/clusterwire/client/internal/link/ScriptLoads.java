package io.clusterwire.client.internal.link;

import io.clusterwire.client.internal.command.Scripts;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Traits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Loads a known script ahead of the EVALSHA that needs it, once for each connection: the node may have restarted.
 * A retry after NOSCRIPT would come too late for the later commands of a pipeline.
 */
final class ScriptLoads {
    /** A connection that has used more scripts loads them again. */
    private static final int MOST = 2_000;

    private final Calls calls;
    private final Map<Link, Set<Scripts.Script>> loaded = new HashMap<>();

    ScriptLoads(Calls calls) {
        this.calls = calls;
    }

    /** Adds what has to precede a call on a connection. */
    void prepare(Link link, CoreCall call) {
        Traits traits = call.traits();
        List<Scripts.Script> scripts = traits.scripts();
        if (scripts.isEmpty()) {
            return;
        }
        Set<Scripts.Script> known = loaded.computeIfAbsent(link, key -> new HashSet<>());
        if (known.size() > MOST) {
            known.clear();
        }
        // Another client may have flushed the scripts, and these calls cannot be retried after NOSCRIPT.
        boolean always = traits.earlierReplies() > 0 || call.session() != null;
        for (int i = 0; i < scripts.size(); i++) {
            if ((known.add(scripts.get(i)) || always) && !traits.loadsScripts()) {
                link.add(calls.internalOn(link, scripts.get(i).load(), null));
            }
        }
    }

    /** The connection has ended, or its node has lost its scripts. */
    void forget(Link link) {
        loaded.remove(link);
    }
}

package io.clusterwire.netty.client;

import io.clusterwire.client.ClientCore;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Calls the user's listener, so that nothing that it throws reaches the client. */
final class Observer {
    private final ClientListener listener;
    private long topologyVersion;

    Observer(ClientListener listener) {
        this.listener = listener;
    }

    /** Thread-safe. */
    void finished(
            String name,
            @Nullable InetSocketAddress node,
            long startNanos,
            String outcome,
            @Nullable Throwable failure) {
        try {
            listener.commandFinished(new FinishedCommand(
                    name, node, Duration.ofNanos(System.nanoTime() - startNanos), outcome, failure));
        } catch (Throwable e) {
            Driver.LOG.log(Level.WARNING, "the listener has failed for a command", e);
        }
    }

    /** Reports the topology if it has changed, on the event loop. */
    void checkTopology(ClientCore<?> core) {
        if (topologyVersion != core.topologyVersion()) {
            topologyVersion = core.topologyVersion();
            try {
                listener.topologyChanged(core.primaries(), core.replicas());
            } catch (Throwable e) {
                Driver.LOG.log(Level.WARNING, "the listener has failed for a topology", e);
            }
        }
    }
}

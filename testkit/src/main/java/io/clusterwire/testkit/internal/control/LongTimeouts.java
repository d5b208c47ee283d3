package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Raises the node timeout of primaries to the wait limit, so that they declare no node failed while the kit keeps it
 * busy. That slows gossip, so no wait for it belongs in between. Not thread-safe.
 */
final class LongTimeouts implements AutoCloseable {
    private static final String SETTING = "cluster-node-timeout";

    private final Control control;
    private final Map<Node, Long> former = new HashMap<>();

    LongTimeouts(Control control) {
        this.control = control;
    }

    /** A node that refuses CONFIG keeps its timeout. */
    void apply(Node primary) throws IOException {
        long limit = control.cluster.backend.setup.waitLimit().toMillis();
        if (control.send(primary, List.of(List.of("CONFIG", "GET", SETTING))).getFirst()
                instanceof RespAggregate pair) {
            long millis = Long.parseLong(pair.children().getLast().text());
            if (millis < limit) {
                former.put(primary, millis);
                set(primary, limit);
            }
        }
    }

    private void set(Node node, long millis) throws IOException {
        control.send(node, List.of(List.of("CONFIG", "SET", SETTING, millis)));
    }

    @Override
    public void close() throws IOException {
        for (Map.Entry<Node, Long> entry : former.entrySet()) {
            set(entry.getKey(), entry.getValue());
        }
    }
}

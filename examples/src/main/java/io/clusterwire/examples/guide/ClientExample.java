package io.clusterwire.examples.guide;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespValue;

/** The ready-made client in <em>Getting started</em>. */
final class ClientExample {
    private ClientExample() {}

    /** @param reshard moves slot 8000 to another node */
    static RespValue run(int port, Runnable reshard) {
        try (ClusterClient client = ClusterClient.connect("redis://127.0.0.1:" + port)) {
            client.call("SET", "user:{42}:name", "Ada").join();
            reshard.run(); // slot 8000 moves to another node
            return client.call("GET", "user:{42}:name").join(); // "Ada": the client follows the slot
        }
    }
}

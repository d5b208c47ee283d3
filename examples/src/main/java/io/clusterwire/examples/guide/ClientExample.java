package io.clusterwire.examples.guide;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.ReplyDecoder;
import org.jspecify.annotations.Nullable;

/** The ready-made client in <em>Getting started</em>. */
final class ClientExample {
    private ClientExample() {}

    /** @param reshard moves slot 8000 to another node */
    static @Nullable String run(int port, Runnable reshard) {
        try (ClusterClient client = ClusterClient.connect("redis://127.0.0.1:" + port)) {
            client.call(ReplyDecoder.STRING, "SET", "user:{42}:name", "Ada").join();
            reshard.run(); // slot 8000 moves to another node
            return client.call(ReplyDecoder.STRING, "GET", "user:{42}:name").join(); // "Ada", from the new owner
        }
    }
}

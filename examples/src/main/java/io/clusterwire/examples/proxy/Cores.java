package io.clusterwire.examples.proxy;

import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One core for the clients of each protocol. A reply such as that of ZRANGE WITHSCORES has another shape in RESP3, so
 * it must come from the server in the client's protocol.
 */
final class Cores {
    private final EventLoop loop;
    private final List<InetSocketAddress> seeds;
    private final CoreDriver resp2;
    private @Nullable CoreDriver resp3;

    Cores(EventLoop loop, List<InetSocketAddress> seeds) {
        this.loop = loop;
        this.seeds = seeds;
        resp2 = new CoreDriver(loop, seeds, 2);
    }

    CoreDriver of(int protocol) {
        if (protocol == 2) {
            return resp2;
        }
        if (resp3 == null) {
            resp3 = new CoreDriver(loop, seeds, 3);
        }
        return resp3;
    }

    void close() {
        resp2.close();
        if (resp3 != null) {
            resp3.close();
        }
    }
}

package io.clusterwire.testkit.internal.relay;

import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A connection of a Java node, which bypasses the proxy of its target. Netty creates it by reflection. */
public final class DirectChannel extends NioSocketChannel {
    static final Map<SocketAddress, SocketAddress> NODES_BY_PROXY = new ConcurrentHashMap<>();

    @Override
    protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
        return super.doConnect(NODES_BY_PROXY.getOrDefault(remote, remote), local);
    }
}

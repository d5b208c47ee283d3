package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.internal.io.Descriptors;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.node.ClientView;
import io.clusterwire.node.NodeState;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Admits clients, and lists those that are connected. */
public final class ClientRegistry {
    private static final String TOO_MANY = "ERR max number of clients reached";

    public final ClientContext context;
    private final NodeState state;
    private final Network network;
    private final int maxClients;
    private final Set<ClientConnection> connections = new LinkedHashSet<>();
    private long lastId;

    public ClientRegistry(ClientContext context, NodeState state, Network network, int maxClients) {
        this.context = context;
        this.state = state;
        this.network = network;
        this.maxClients = maxClients;
    }

    /** A live view. */
    public Set<ClientConnection> connections() {
        return Collections.unmodifiableSet(connections);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
    public void accept(Channel channel, RequestHandler handler) {
        if (!Descriptors.admitsClient()) {
            context.log.rarely("refuses a client: the process is near its limit of " + Descriptors.limit()
                    + " open files. Raise it with ulimit -n");
            channel.writeAndFlush(Unpooled.copiedBuffer("-" + TOO_MANY + "\r\n", UTF_8));
            Network.abort(channel); // A TLS handshake would keep the descriptor.
            return;
        }
        boolean isIpv6 = ((InetSocketAddress) channel.remoteAddress()).getAddress() instanceof Inet6Address;
        ClientView view = state.forClient(channel.pipeline().get(SslHandler.class) != null, isIpv6);
        ClientConnection client = new ClientConnection(channel, ++lastId, view, context, handler);
        client.open();
        if (connections.size() < maxClients) {
            connections.add(client);
            context.admittedClients++;
            channel.closeFuture().addListener(done -> connections.remove(client));
        } else {
            client.error(TOO_MANY);
            client.quit();
            context.loop.execute(client::resume);
        }
    }

    /** Treats a connection as one between nodes from now on. */
    public void markReplica(ClientConnection client) {
        client.session().isReplica = true;
        client.pace(false); // The store writes to the channel too.
        network.addPeer(client.channel());
    }

    public long countReplicas() {
        return connections.stream().filter(ClientConnection::isReplica).count();
    }

    public void closeClients() {
        for (ClientConnection client : List.copyOf(connections)) {
            if (!client.isReplica()) {
                Network.abort(client.channel());
            }
        }
    }
}

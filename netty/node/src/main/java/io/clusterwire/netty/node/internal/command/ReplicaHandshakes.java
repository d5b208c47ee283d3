package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.member.CopyChecks;
import io.clusterwire.nodes.ClusterNode;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports how the handshakes of servers end. A server sends {@code REPLCONF listening-port} and PSYNC, and disconnects
 * if that fails.
 */
final class ReplicaHandshakes {
    /** What a node that wants to be a replica has said about itself. Valkey 9 sends its id. */
    private static final class Handshake {
        String ip = "";
        int port;
        String id = "";
        boolean isRefused;

        boolean isFrom(ClusterNode node) {
            return id.isEmpty()
                    ? ip.equals(node.host()) && (node.port() == port || node.tlsPort() == port)
                    : id.equals(node.id().toString());
        }
    }

    /** A server tries again a second after this error. After others, Redis tries SYNC, and reconnects at once. */
    static final String RETRY_LATER = "NOMASTERLINK The store of this node does not serve PSYNC";

    private final CopyChecks checks;
    private final CommandCatalog catalog;
    private final Map<ClientConnection, Handshake> open = new HashMap<>();

    ReplicaHandshakes(CopyChecks checks, CommandCatalog catalog) {
        this.checks = checks;
        this.catalog = catalog;
    }

    /** Called for each request, also before AUTH: a server without the password cannot copy the store either. */
    void observe(Call request) {
        ClientConnection client = request.client();
        String option = request.name().equals("replconf") && request.size() > 2 ? request.word(1) : "";
        if (option.equals("listening-port") && request.word(2).matches("[1-9][0-9]{0,4}")) {
            Handshake handshake = new Handshake();
            handshake.ip = NetUtil.toAddressString(
                    ((InetSocketAddress) client.channel().remoteAddress()).getAddress());
            handshake.port = Integer.parseInt(request.word(2));
            handshake.isRefused = catalog.isComplete() && catalog.find("replconf") == null;
            open.put(client, handshake);
        } else if (option.equals("set-cluster-node-id") && open.containsKey(client)) {
            open.get(client).id = request.quoted(2);
        } else if (request.name().equals("psync") && open.containsKey(client)) {
            open.get(client).isRefused = true;
        }
    }

    /** Whether a refusal of this request has to start with {@link #RETRY_LATER}. */
    boolean isUndeclaredPsync(Call request) {
        return request.name().equals("psync") && catalog.find("psync") == null && catalog.find("sync") == null;
    }

    /** The store has accepted a client as a replica. */
    void accepted(Call request) {
        Handshake handshake = request.name().equals("psync") ? open.remove(request.client()) : null;
        if (handshake != null) {
            checks.handshakeEnded(handshake::isFrom, true);
        }
    }

    /** A store that declares PSYNC may have refused it only for the moment. */
    void closed(ClientConnection client) {
        Handshake handshake = open.remove(client);
        if (handshake != null && handshake.isRefused && catalog.find("psync") == null) {
            checks.handshakeEnded(handshake::isFrom, false);
        }
    }
}

package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.member.CopyChecks;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports how the handshakes of servers end. A server sends {@code REPLCONF listening-port} and PSYNC, and disconnects
 * if that fails.
 */
final class ReplicaHandshakes {
    /** The address and client port of a node that wants to be a replica. */
    private record Handshake(String ip, int port, boolean isRefused) {}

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
        if (request.name().equals("psync")) {
            open.computeIfPresent(client, (same, known) -> new Handshake(known.ip, known.port, true));
        } else if (request.name().equals("replconf")
                && request.size() > 2
                && request.word(1).equals("listening-port")
                && request.word(2).matches("[0-9]{1,5}")) {
            String ip = NetUtil.toAddressString(
                    ((InetSocketAddress) client.channel().remoteAddress()).getAddress());
            boolean isUnknown = catalog.isComplete() && catalog.find("replconf") == null;
            open.put(client, new Handshake(ip, Integer.parseInt(request.word(2)), isUnknown));
        }
    }

    /** The store has accepted a client as a replica. */
    void accepted(Call request) {
        Handshake handshake = request.name().equals("psync") ? open.remove(request.client()) : null;
        if (handshake != null) {
            checks.handshakeEnded(handshake.ip, handshake.port, true);
        }
    }

    /** A store that declares PSYNC may have refused it only for the moment. */
    void closed(ClientConnection client) {
        Handshake handshake = open.remove(client);
        if (handshake != null && handshake.isRefused && catalog.find("psync") == null) {
            checks.handshakeEnded(handshake.ip, handshake.port, false);
        }
    }
}

package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.nodes.ClusterNode;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the servers that try to copy a store with a replication protocol of its own. The cluster bus does not show
 * that: such a server can announce the offset of its former primary. A server sends {@code REPLCONF listening-port} and
 * PSYNC, and disconnects if that fails.
 */
final class ReplicaHandshakes {
    /** The address and client port of a node that wants to be a replica. */
    private record Handshake(String ip, int port, boolean isRefused) {}

    private final Member member;
    private final CommandCatalog catalog;
    private final Map<ClientConnection, Handshake> open = new HashMap<>();

    ReplicaHandshakes(Member member, CommandCatalog catalog) {
        this.member = member;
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
            report(request.client(), handshake, true);
        }
    }

    /** A store that declares PSYNC may have refused it only for the moment. */
    void closed(ClientConnection client) {
        Handshake handshake = open.remove(client);
        if (handshake != null && handshake.isRefused && catalog.find("psync") == null) {
            report(client, handshake, false);
        }
    }

    /**
     * A node can connect from another address than it announces, or announce another port. Only a client with the
     * password may be so imprecise.
     */
    private void report(ClientConnection client, Handshake handshake, boolean canCopy) {
        List<ClusterNode> others = member.state().view().nodes().stream()
                .filter(node -> !node.isMyself())
                .toList();
        Predicate<ClusterNode> hasIp = node -> handshake.ip.equals(node.host());
        Predicate<ClusterNode> hasPort = node -> node.port() == handshake.port || node.tlsPort() == handshake.port;
        Optional<ClusterNode> sender = only(others, hasIp.and(hasPort));
        if (!client.needsPassword()) {
            sender = sender.or(() -> only(others, hasPort)).or(() -> only(others, hasIp));
        }
        sender.ifPresent(node -> member.copiedBy(node.id(), canCopy));
    }

    private static Optional<ClusterNode> only(List<ClusterNode> nodes, Predicate<ClusterNode> condition) {
        List<ClusterNode> found = nodes.stream().filter(condition).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}

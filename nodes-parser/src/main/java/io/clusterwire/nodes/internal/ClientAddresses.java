package io.clusterwire.nodes.internal;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The address and ports that a server shows to clients. They follow from the auxiliary fields of a node. Reading them allocates nothing.
 *
 * <p>The port in the address of a node is its plain port, and {@code tls-port} is the other one. If the field is {@code tcp-port}, the address has the TLS
 * port; servers read this form, and the Java node writes it. Valkey replaces all of these by what the node announces for clients.
 */
public final class ClientAddresses {
    private static final String TCP_PORT = "tcp-port";
    private static final String TLS_PORT = "tls-port";
    private static final String IPV4 = "client-ipv4";
    private static final String IPV6 = "client-ipv6";

    private ClientAddresses() {}

    /** Returns the IP that an IPv4 client gets; empty if it is unknown. */
    public static String ip(ClusterNode node, ServerVersion version) {
        String ip = announced(node, version, IPV4);
        ip = ip == null ? node.host() : ip;
        return ip == null ? "" : ip;
    }

    /** Returns whether no client can use the kind of port that comes first, because the reporting node has none. Without one, every node is asked. */
    public static boolean usesOtherPorts(ClusterView view) {
        List<ClusterNode> nodes = view.nodes();
        boolean hasFirst = false;
        boolean hasOther = false;
        for (int i = 0; i < nodes.size(); i++) {
            ClusterNode node = nodes.get(i);
            boolean onlyOther = node.port() == 0 && ownPort(node, !isTlsFirst(node)) != 0;
            if (node.isMyself()) {
                return onlyOther;
            }
            hasFirst |= node.port() != 0;
            hasOther |= onlyOther;
        }
        return hasOther && !hasFirst;
    }

    /** Returns the port in CLUSTER NODES and SLOTS: that of the kind in the address of the node, or of the other kind. */
    public static int shownPort(ClusterNode node, ServerVersion version, boolean other) {
        return port(node, version, isTlsFirst(node) != other);
    }

    /** Returns a port in CLUSTER SHARDS; 0 if the node has none of this kind, even if it announces one. */
    public static int shardsPort(ClusterNode node, ServerVersion version, boolean tls) {
        return ownPort(node, tls) == 0 ? 0 : port(node, version, tls);
    }

    /** Returns the node with the IP and the kind of port of a client in its address. */
    public static ClusterNode forClient(ClusterNode node, ServerVersion version, boolean tls, boolean ipv6) {
        Map<String, String> aux = new LinkedHashMap<>(node.aux());
        aux.keySet().removeAll(List.of(IPV4, IPV6, tls ? TLS_PORT : TCP_PORT));
        if (tls != isTlsFirst(node)) {
            aux.put(tls ? TCP_PORT : TLS_PORT, Integer.toString(ownPort(node, !tls)));
        }
        String ip = announced(node, version, ipv6 ? IPV6 : IPV4);
        return node.toBuilder()
                .host(ip == null ? node.host() : ip)
                .port(ownPort(node, tls))
                .aux(aux)
                .build();
    }

    private static boolean isTlsFirst(ClusterNode node) {
        return node.aux().containsKey(TCP_PORT) && !node.aux().containsKey(TLS_PORT);
    }

    private static int ownPort(ClusterNode node, boolean tls) {
        return tls == isTlsFirst(node) ? node.port() : parsePort(node.aux().get(tls ? TLS_PORT : TCP_PORT));
    }

    private static int port(ClusterNode node, ServerVersion version, boolean tls) {
        int announced = parsePort(announced(node, version, tls ? "client-tls-port" : "client-tcp-port"));
        return announced == 0 ? ownPort(node, tls) : announced;
    }

    private static @Nullable String announced(ClusterNode node, ServerVersion version, String field) {
        String text = node.aux().get(field);
        return text == null || text.isEmpty() || !AuxFields.isIn(version, field) ? null : text;
    }

    /** Returns 0 for anything but a port; a lenient reader reports that. */
    private static int parsePort(@Nullable String text) {
        int port = 0;
        for (int i = 0; text != null && i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            port = port * 10 + digit;
            if (digit < 0 || digit > 9 || port > MAX_PORT) {
                return 0;
            }
        }
        return port;
    }
}

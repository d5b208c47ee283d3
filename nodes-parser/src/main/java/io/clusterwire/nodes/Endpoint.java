package io.clusterwire.nodes;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of a node for clients, as CLUSTER SLOTS, CLUSTER SHARDS and redirections contain it. Immutable, equal by content.
 *
 * <p>It has a preferred host, see {@link Kind}, and may also have the IP and the hostname of the node. SHARDS contains two ports; SLOTS and redirections
 * contain the one for the kind of connection (plain or TLS) that was queried.
 */
public final class Endpoint {
    /** The three kinds of hosts. A closed set. */
    public enum Kind {
        /** An IP or a name. */
        ADDRESS,
        /** Null or empty: the queried host. */
        SAME_HOST,
        /** {@code ?}: the node has no address of the preferred kind. It does not mean the queried host. */
        UNKNOWN
    }

    private static final int UNSPECIFIED = -1;
    private static final String BYTE = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    private static final Pattern V4 = Pattern.compile(BYTE + "(?:\\." + BYTE + "){3}");
    private static final Pattern V6 = Pattern.compile("[0-9a-fA-F.]*+:[0-9a-fA-F:.]*+");

    private final Kind kind;
    private final @Nullable String host;
    private final int port;
    private final int tlsPort;
    private final @Nullable String ip;
    private final @Nullable String hostname;

    private Endpoint(
            Kind kind, @Nullable String host, int port, int tlsPort, @Nullable String ip, @Nullable String hostname) {
        this.kind = kind;
        this.host = host;
        this.port = port;
        this.tlsPort = tlsPort;
        this.ip = ip;
        this.hostname = hostname;
    }

    /**
     * The endpoint with this host, as it is printed, and the port for the kind of connection that was queried.
     *
     * @param host an IP, IPv6 with or without brackets, or a name; null or empty for the queried host; {@code ?} for an unknown one
     * @param port 0..65535; 0 for no port of this kind
     * @return the endpoint
     * @throws IllegalArgumentException if the port is out of range
     */
    public static Endpoint of(@Nullable String host, int port) {
        checkPort("port", port);
        if (host == null || host.isEmpty()) {
            return new Endpoint(Kind.SAME_HOST, null, port, UNSPECIFIED, null, null);
        }
        char first = host.charAt(0);
        if (first == '?' && host.length() == 1) {
            return new Endpoint(Kind.UNKNOWN, null, port, UNSPECIFIED, null, null);
        }
        boolean brackets = first == '[' && host.length() > 2 && host.endsWith("]");
        String bare = brackets ? host.substring(1, host.length() - 1) : host;
        return new Endpoint(Kind.ADDRESS, bare, port, UNSPECIFIED, null, null);
    }

    /**
     * {@return this endpoint with a port for each kind of connection}
     *
     * @param plain the port for plain connections, 0 for none
     * @param tls the port for TLS connections, 0 for none
     * @throws IllegalArgumentException if a port is out of range
     */
    public Endpoint withPorts(int plain, int tls) {
        checkPort("port", plain);
        checkPort("TLS port", tls);
        return new Endpoint(kind, host, plain, tls, ip, hostname);
    }

    /**
     * {@return this endpoint with the node's IP and hostname}
     *
     * @param nodeIp null or empty if unspecified
     * @param nodeHostname null or empty if unspecified
     */
    public Endpoint withNames(@Nullable String nodeIp, @Nullable String nodeHostname) {
        return new Endpoint(kind, host, port, tlsPort, nullIfEmpty(nodeIp), nullIfEmpty(nodeHostname));
    }

    private static @Nullable String nullIfEmpty(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    static int checkPort(String name, int port) {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException(name + ": " + port + " (expected: 0..65535)");
        }
        return port;
    }

    /** {@return the kind of the preferred host} */
    public Kind kind() {
        return kind;
    }

    /** {@return the preferred host, IPv6 without brackets; null unless the kind is {@link Kind#ADDRESS}} */
    public @Nullable String host() {
        return host;
    }

    /** {@return the port for the kind of connection that was queried, or the plain one if both are specified; 0 for none} */
    public int port() {
        return port;
    }

    /** {@return the TLS port, 0 for none; -1 if only one port is specified} */
    public int tlsPort() {
        return tlsPort;
    }

    /** {@return the IP; null if unspecified} */
    public @Nullable String ip() {
        return ip;
    }

    /** {@return the hostname; null if unspecified} */
    public @Nullable String hostname() {
        return hostname;
    }

    /**
     * Returns the address to connect to: the preferred host, or the IP if that is {@link Kind#UNKNOWN}. An unspecified address ({@code 0.0.0.0},
     * {@code ::}) means the queried host.
     *
     * @param queriedHost the host to which the command was sent
     * @param tls whether to use the port for TLS; if only one port is specified, it is that of the connection on which the command was sent
     * @return the address, resolved if the host is an IP, and otherwise unresolved: no name is looked up. Empty if the host is unknown, or the node
     *     has no port of this kind
     */
    public Optional<InetSocketAddress> resolve(String queriedHost, boolean tls) {
        String chosen = switch (kind) {
            case ADDRESS -> host;
            case SAME_HOST -> queriedHost;
            case UNKNOWN -> ip;
        };
        int chosenPort = tls && tlsPort != UNSPECIFIED ? tlsPort : port;
        if (chosen == null || chosenPort == 0) {
            return Optional.empty();
        }
        InetAddress address = literal(chosen);
        if (address != null && address.isAnyLocalAddress()) {
            chosen = queriedHost;
            address = literal(queriedHost);
        }
        return Optional.of(
                address == null
                        ? InetSocketAddress.createUnresolved(chosen, chosenPort)
                        : new InetSocketAddress(address, chosenPort));
    }

    /** The address; null for a name, or for an address with a zone, which depends on this machine. */
    private static @Nullable InetAddress literal(String text) {
        if (!V4.matcher(text).matches() && !V6.matcher(text).matches()) {
            return null;
        }
        try {
            // The text is kept as the name, so that none is looked up for it later.
            return InetAddress.getByAddress(text, InetAddress.ofLiteral(text).getAddress());
        } catch (IllegalArgumentException | UnknownHostException e) {
            return null; // Colons, but no address.
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Endpoint that
                && kind == that.kind
                && Objects.equals(host, that.host)
                && port == that.port
                && tlsPort == that.tlsPort
                && Objects.equals(ip, that.ip)
                && Objects.equals(hostname, that.hostname);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hashCode(host) + port;
    }

    /** {@return host and port as redirections print them: empty host for the same, {@code ?} for an unknown one} */
    @Override
    public String toString() {
        return switch (kind) {
                    case ADDRESS -> Objects.requireNonNull(host);
                    case SAME_HOST -> "";
                    case UNKNOWN -> "?";
                }
                + ":" + port;
    }
}

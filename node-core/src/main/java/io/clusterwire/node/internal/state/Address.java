package io.clusterwire.node.internal.state;

import java.net.InetAddress;

/**
 * The address of a node.
 *
 * @param ip empty if it is unknown, or in the header of a frame: the address that the connection comes from
 * @param port client port: the TLS port if the bus runs over TLS
 * @param otherPort the other client port, 0 for none
 * @param busPort port of the cluster bus
 */
public record Address(String ip, int port, int otherPort, int busPort) {
    public static final Address UNKNOWN = new Address("", 0, 0, 0);

    /** The longest address that fits into a frame. */
    public static final int MAX_IP_LENGTH = 45;

    public static int parsePort(String text) {
        int port = !text.isEmpty() && text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9')
                ? Integer.parseInt(text)
                : -1;
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("port: " + text + " (expected: 0..65535)");
        }
        return port;
    }

    public boolean isKnown() {
        return !ip.isEmpty() && busPort != 0;
    }

    public boolean hasBusOf(Address other) {
        return busPort == other.busPort && ip.equals(other.ip);
    }

    /** Returns the address as CLUSTER NODES shows it. */
    public String text() {
        return ip + ":" + port + "@" + busPort;
    }

    /** Returns whether a header contains this address, given the source address of the connection. */
    public boolean isShownBy(Address header, String remoteHost) {
        return port == header.port
                && otherPort == header.otherPort
                && busPort == header.busPort
                && ip.equals(header.ip.isEmpty() ? remoteHost : header.ip);
    }

    /** Returns this address, with the source address of the connection if the header has none. */
    public Address orFrom(String remoteHost) {
        return ip.isEmpty() ? new Address(remoteHost, port, otherPort, busPort) : this;
    }

    /** Returns whether a text from a peer can be an address. Such texts are written to files and replies. */
    public static boolean isPlain(CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            char letter = (char) (c | 0x20);
            boolean isPlain = (letter >= 'a' && letter <= 'z') || (c >= '0' && c <= '9');
            if (!isPlain && ".:-_%".indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a {@linkplain #canonical canonical} IP address is a loopback address. */
    public static boolean isLoopback(String ip) {
        return ip.startsWith("127.") || ip.startsWith("::ffff:127.") || ip.equals("::1");
    }

    /** Returns this address with the two client ports exchanged. */
    public Address swapped() {
        return new Address(ip, otherPort, port, busPort);
    }

    /** Spells an IPv6 address as servers do (RFC 5952, without a zone). Other texts are returned unchanged. */
    public static String canonical(String text) {
        if (text.indexOf(':') < 0) {
            return text;
        }
        int zone = text.indexOf('%');
        InetAddress parsed;
        try {
            // The brackets refuse a text that has brackets of its own.
            parsed = InetAddress.ofLiteral("[" + (zone < 0 ? text : text.substring(0, zone)) + "]");
        } catch (IllegalArgumentException notAnAddress) {
            return text;
        }
        if (parsed.getAddress().length == 4) {
            return "::ffff:" + parsed.getHostAddress();
        }
        String groups = ":" + parsed.getHostAddress() + ":";
        for (int zeros = 8; zeros >= 2; zeros--) {
            int start = groups.indexOf(":0".repeat(zeros) + ":");
            if (start >= 0) {
                int last = groups.length() - 1;
                return groups.substring(Math.min(1, start), start) + "::"
                        + groups.substring(Math.min(start + 2 * zeros + 1, last), last);
            }
        }
        return parsed.getHostAddress();
    }
}

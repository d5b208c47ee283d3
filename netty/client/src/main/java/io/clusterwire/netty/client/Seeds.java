package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.client.ClientOptions;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the addresses of a client say. {@link java.net.URI} rejects host names with an underscore, and quotes the password in its errors. */
record Seeds(
        List<InetSocketAddress> nodes,
        boolean tls,
        @Nullable Credentials credentials,
        @Nullable Integer database) {
    private static final int DEFAULT_PORT = 6379;
    private static final String SCHEME = "(?:redis|valkey)(?<tls>s?)://";
    private static final Pattern NEXT_URI = Pattern.compile("(?i),(?=\\s*+" + SCHEME + ")");

    /**
     * The authority ends at the first "/", "?" or "#" (RFC 3986), so the credentials contain none of them. The second form is the one exception: a
     * password with slashes, as Base64 has, where the text before the first slash cannot be a host and a port.
     */
    private static final Pattern ADDRESS = Pattern.compile("(?is)(?:" + SCHEME
            + "(?:(?<login>[^/?#]*|[^:/?#@\\[]*+:[^\\d/?#@][^?#@]*+|:[^?#@]*+)@)?)?(?<nodes>[^/?#]*+)(?<rest>.*)");

    private static final Pattern NODE =
            Pattern.compile("(?s)(?:\\[(?<ipv6>[^\\]]*+)\\]|(?<host>[^:]*+))(?::(?<port>.*))?");

    Seeds {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("addresses: none (expected: at least one)");
        }
        nodes = List.copyOf(nodes);
    }

    static Seeds parse(String... addresses) {
        List<InetSocketAddress> nodes = new ArrayList<>();
        Boolean tls = null;
        Credentials credentials = null;
        Integer database = null;
        int number = 0;
        for (String list : addresses) {
            for (String address : NEXT_URI.split(list, -1)) {
                Seeds one = parseOne(address.strip(), ++number);
                nodes.addAll(one.nodes);
                if (address.contains("://")) {
                    tls = agreed(tls, one.tls, "TLS", number);
                }
                credentials = agreed(credentials, one.credentials, "its credentials", number);
                database = agreed(database, one.database, "its database", number);
            }
        }
        return new Seeds(nodes, tls != null && tls, credentials, database);
    }

    /** Returns the options with the credentials and the database of the addresses. */
    ClientOptions applyTo(ClientOptions options) {
        ClientOptions changed = database == null ? options : options.withDatabase(database);
        return credentials == null ? changed : changed.withPassword(credentials.user(), credentials.password());
    }

    private static <T> @Nullable T agreed(@Nullable T earlier, @Nullable T next, String what, int number) {
        if (earlier != null && next != null && !earlier.equals(next)) {
            throw invalid(number, "differs from an earlier one in " + what, "the same for all nodes");
        }
        return next == null ? earlier : next;
    }

    private static Seeds parseOne(String address, int number) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || (parts.group("tls") == null && (address.contains("://") || address.contains("@")))) {
            throw invalid(
                    number,
                    "has no known scheme",
                    "redis://, rediss://, valkey:// or valkeys://; or host:port without credentials");
        }
        if (address.indexOf("://") != address.lastIndexOf("://")) {
            throw invalid(number, "contains several addresses", "a comma between them");
        }
        String rest = parts.group("rest");
        if (!rest.matches("(/\\d{0,9})?")) {
            throw invalid(
                    number,
                    "has an invalid path, a query or a fragment",
                    "at most /database. Use ClientOptions for settings, and %2F, %3F and %23 for /, ? and # in credentials");
        }
        return new Seeds(
                Stream.of(parts.group("nodes").split(",", -1))
                        .map(node -> node(node.strip(), number))
                        .toList(),
                "s".equalsIgnoreCase(parts.group("tls")),
                login(Objects.requireNonNullElse(parts.group("login"), ""), number),
                rest.length() > 1 ? Integer.valueOf(rest.substring(1)) : null);
    }

    private static InetSocketAddress node(String node, int number) {
        Matcher parts = NODE.matcher(node);
        if (!parts.matches()) {
            throw new AssertionError("the pattern matches every text");
        }
        String ipv6 = parts.group("ipv6");
        String host = ipv6 == null ? parts.group("host") : ipv6.replace("%25", "%");
        if (ipv6 == null ? !host.matches("[\\w.-]+") : !NetUtil.isValidIpV6Address(host)) {
            throw invalid(number, "has an invalid host", "a name, an IPv4 address, or an IPv6 address in brackets");
        }
        String digits = parts.group("port");
        int port = digits == null ? DEFAULT_PORT : digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : 0;
        if (port < 1 || port > 65535) {
            throw invalid(number, "has an invalid port", "1 to 65535");
        }
        boolean isLiteral = ipv6 != null || NetUtil.isValidIpV4Address(host);
        return isLiteral ? new InetSocketAddress(host, port) : InetSocketAddress.createUnresolved(host, port);
    }

    /** A word without a colon is a password, as for {@code redis-cli -u}. */
    private static @Nullable Credentials login(String login, int number) {
        if (login.isEmpty() || login.equals(":")) {
            return null;
        }
        int colon = login.indexOf(':');
        String user = colon < 1 ? "default" : decode(login.substring(0, colon), number);
        return new Credentials(user, decode(login.substring(colon + 1), number));
    }

    @SuppressWarnings("UnusedException") // The cause quotes a part of the password.
    private static String decode(String text, int number) {
        try {
            // One character for each byte, so that invalid UTF-8 is reported instead of replaced.
            String escaped = new String(text.replace("+", "%2B").getBytes(UTF_8), ISO_8859_1);
            byte[] bytes = URLDecoder.decode(escaped, ISO_8859_1).getBytes(ISO_8859_1);
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw invalid(number, "has an invalid escape in its credentials", "UTF-8 as %HH, and %25 for %");
        }
    }

    /** Quotes nothing: any part of a malformed address may be the password. */
    private static IllegalArgumentException invalid(int number, String what, String expected) {
        return new IllegalArgumentException("address " + number + " " + what + " (expected: " + expected + ")");
    }
}

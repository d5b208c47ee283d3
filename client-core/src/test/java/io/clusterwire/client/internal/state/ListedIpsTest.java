package io.clusterwire.client.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.SlotEntry;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A listed IP is tried only if its name leads to an IP that was listed before, so it bypasses no NAT or tunnel. */
class ListedIpsTest {
    private static final InetSocketAddress NAME = InetSocketAddress.createUnresolved("node", 6379);
    private static final InetSocketAddress OTHER = InetSocketAddress.createUnresolved("other", 6379);

    private final ListedIps ips = new ListedIps();

    /** A number is the last byte of an IP. "!" marks the node's own reply, and "+" joins the entries of one reply. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # listed in turn    | found | newer
            1                   | 1     |
            1 2                 | 1     | 2
            1 2                 | 9 1   | 2
            1 2 3               | 1     | 3
            1 2 1               | 2     | 1
            1 2+2               | 1     | 2
            # The answer is current, or the name leads to a tunnel.
            1 2                 | 2     |
            1 2                 | 1 2   |
            1 2                 | 9     |
            1                   | 9     |
            # A node's own entry can be a former IP.
            !1 2                | 1     | 2
            1 2 !1              | 1     | 2
            2 !1                | 2     |
            2 !1                | 1     | 2
            # Several nodes have the name, or the text is no IP of a host.
            1 2+3               | 1     |
            1+2 3               | 1     |
            1 0.0.0.0           | 1     |
            1 elsewhere.test    | 1     |
            # The oldest IP is forgotten.
            1 2 3 4 5 6 7 8     | 1     | 8
            1 2 3 4 5 6 7 8 9   | 1     |
            """)
    void findsTheNewerIp(String listed, String found, String newer) {
        for (String reply : listed.split(" ", -1)) {
            List<SlotEntry.Node> entries = Stream.of(reply.replace("!", "").split("\\+", -1))
                    .map(ip -> entry("node", ip))
                    .toList();
            ips.learn(List.of(entries), reply.startsWith("!") ? NAME : OTHER);
        }
        List<InetSocketAddress> addresses =
                Stream.of(found.split(" ", -1)).map(ListedIpsTest::address).toList();

        assertThat(ips.newerThan(NAME, addresses)).isEqualTo(newer == null ? null : address(newer));
        assertThat(ips.newerThan(OTHER, addresses)).isNull();
    }

    @Test
    void remembersANameThatIsNotListedUntilThereAreTooMany() {
        list("node", "1");
        list("node", "2");
        IntStream.range(1, ListedIps.MOST_NAMES).forEach(i -> list("node" + i, "3"));
        assertThat(ips.newerThan(NAME, List.of(address("1")))).isEqualTo(address("2"));
        list("last", "3");
        assertThat(ips.newerThan(NAME, List.of(address("1")))).isNull();
    }

    private void list(String name, String ip) {
        ips.learn(List.of(List.of(entry(name, ip))), OTHER);
    }

    private static SlotEntry.Node entry(String name, String ip) {
        Endpoint endpoint = Endpoint.of(name, 6379).withNames(ip.contains(".") ? ip : "192.0.2." + ip, null);
        return new SlotEntry.Node(endpoint, null, Map.of());
    }

    private static InetSocketAddress address(String lastByte) {
        return new InetSocketAddress("192.0.2." + lastByte, 6379);
    }
}

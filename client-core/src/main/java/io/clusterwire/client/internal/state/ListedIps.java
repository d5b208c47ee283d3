package io.clusterwire.client.internal.state;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.SlotEntry;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The IPs that the cluster has listed beside each host name. They show whether an answer of DNS is outdated.
 *
 * <p>A listed IP may belong to another network than the client's. But a name that leads to a former IP of its node has
 * no NAT and no tunnel. The IPs outlast their {@link Node}, because a node is often not listed while it restarts.
 */
final class ListedIps {
    static final int MOST_NAMES = 4096;
    static final int MOST_IPS = 8;

    /** The current IP of each name is its last one. The name that was listed longest ago is the first. */
    private final SequencedMap<InetSocketAddress, Deque<String>> names = new LinkedHashMap<>();

    /** Takes the entries of a reply of the own cluster. */
    void learn(List<List<SlotEntry.Node>> entries, InetSocketAddress reportedBy) {
        Map<InetSocketAddress, Set<String>> listed = new HashMap<>();
        for (List<SlotEntry.Node> shard : entries) {
            for (SlotEntry.Node entry : shard) {
                String host = entry.endpoint().host();
                String ip = entry.endpoint().ip();
                if (host != null && ip != null && !ip.equals(host)) {
                    InetSocketAddress name = InetSocketAddress.createUnresolved(
                            host, entry.endpoint().port());
                    listed.computeIfAbsent(name, first -> new HashSet<>()).add(ip);
                }
            }
        }
        listed.forEach((name, ips) -> {
            if (ips.size() == 1) { // A name for several nodes, such as that of a proxy, has no current IP.
                add(name, ips.iterator().next(), name.equals(reportedBy));
            }
        });
    }

    private void add(InetSocketAddress name, String ip, boolean isOwnEntry) {
        Deque<String> known = names.remove(name);
        Deque<String> ips = known == null ? new ArrayDeque<>(1) : known;
        if (!isOwnEntry) {
            ips.remove(ip);
            ips.addLast(ip);
        } else if (!ips.contains(ip)) {
            ips.addFirst(ip); // A restarted node keeps listing its former IP for itself.
        }
        if (ips.size() > MOST_IPS) {
            ips.removeFirst();
        }
        names.put(name, ips);
        if (names.size() > MOST_NAMES) {
            names.pollFirstEntry();
        }
    }

    /** {@return the current IP of a name if the found addresses have only a former one; otherwise null} */
    @Nullable
    InetSocketAddress newerThan(InetSocketAddress name, List<InetSocketAddress> found) {
        Deque<String> ips = names.get(name);
        if (ips == null) {
            return null;
        }
        InetSocketAddress current = address(ips.getLast(), name);
        boolean isOutdated = !found.contains(current) && ips.stream().anyMatch(ip -> found.contains(address(ip, name)));
        return isOutdated && !current.isUnresolved() ? current : null;
    }

    /** The result is unresolved unless the text is the IP of a host. */
    private static InetSocketAddress address(String ip, InetSocketAddress name) {
        return Endpoint.of(ip, name.getPort())
                .resolve(name.getHostString(), false)
                .orElse(name);
    }
}

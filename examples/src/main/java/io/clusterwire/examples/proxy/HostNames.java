package io.clusterwire.examples.proxy;

import io.clusterwire.client.ClientCore;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Finds the address of a node. If a name has several addresses, the next one follows after a failure. */
final class HostNames {
    /** The position of the address to try, for each name with several addresses. */
    private final Map<InetSocketAddress, Integer> positions = new HashMap<>();

    /** Looks a name up on another thread, because that can block. */
    static CompletableFuture<List<InetSocketAddress>> lookUp(InetSocketAddress node) {
        if (!node.isUnresolved()) {
            return CompletableFuture.completedFuture(List.of(node));
        }
        CompletableFuture<List<InetSocketAddress>> found = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                found.complete(Arrays.stream(InetAddress.getAllByName(node.getHostString()))
                        .map(ip -> new InetSocketAddress(ip, node.getPort()))
                        .toList());
            } catch (UnknownHostException e) {
                found.completeExceptionally(e);
            }
        });
        return found;
    }

    /** Returns the address for a connection, of those that the lookup has found. */
    InetSocketAddress choose(ClientCore<?> core, int link, InetSocketAddress node, List<InetSocketAddress> found) {
        List<InetSocketAddress> addresses = new ArrayList<>(found);
        InetSocketAddress newer = core.newerIp(node, found); // The JVM caches the former IP of a restarted node.
        if (newer != null) {
            addresses.add(newer);
        }
        core.resolved(link, addresses.size());
        if (addresses.size() == 1) {
            positions.remove(node);
            return addresses.getFirst();
        }
        return addresses.get(Math.floorMod(positions.computeIfAbsent(node, _ -> 0), addresses.size()));
    }

    void failed(InetSocketAddress node) {
        positions.computeIfPresent(node, (_, position) -> position + 1);
    }
}

package io.clusterwire.examples.client;

import io.clusterwire.client.ClientCore;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the address of a node. If a name has several addresses, the next one follows after a failure. */
final class HostNames {
    /** For each name with several addresses. Guarded by the lock of the core. */
    private final Map<InetSocketAddress, InetSocketAddress> lastFailed = new HashMap<>();

    Choice choice(InetSocketAddress name) {
        return new Choice(name);
    }

    /** The address of one connection. */
    final class Choice {
        private final InetSocketAddress name;
        private @Nullable InetSocketAddress address;
        private boolean hasAlternative;
        /** Whether the address has led to a cluster. */
        private boolean hasWorked;

        private Choice(InetSocketAddress name) {
            this.name = name;
        }

        /** Can block, so call it without the lock. */
        List<InetSocketAddress> lookUp() throws UnknownHostException {
            return Arrays.stream(InetAddress.getAllByName(name.getHostString()))
                    .map(ip -> new InetSocketAddress(ip, name.getPort()))
                    .toList();
        }

        void choose(ClientCore<?> core, int link, List<InetSocketAddress> found) {
            List<InetSocketAddress> addresses = new ArrayList<>(found);
            InetSocketAddress newer = core.newerIp(name, found); // The JVM caches the former IP of a restarted node.
            if (newer != null) {
                addresses.add(newer);
            }
            core.resolved(link, addresses.size());
            hasAlternative = addresses.size() > 1;
            address = addresses.get((addresses.indexOf(lastFailed.get(name)) + 1) % addresses.size());
        }

        InetSocketAddress address() {
            return Objects.requireNonNull(address);
        }

        void received(ClientCore<?> core) {
            hasWorked = hasWorked || core.isReady();
        }

        void closed(boolean wasWrong) {
            if (hasAlternative && (wasWrong || !hasWorked)) {
                lastFailed.put(name, address());
            }
        }
    }
}

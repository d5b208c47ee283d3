package io.clusterwire.netty.client;

import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Remembers which addresses of a name have failed, so that the next connection starts with another one. Used on the event loop. */
final class AddressOrder {
    private static final long FIRST_SILENCE = 2_000;
    private static final int MOST_DOUBLINGS = 3;
    private static final int MOST_ADDRESSES = 4096;

    /** @param number counts all failures; 0 for an address that has none */
    private record Failure(long number, int silences) {}

    private static final Failure NONE = new Failure(0, 0);

    private final SequencedMap<InetSocketAddress, Failure> failures = new LinkedHashMap<>();
    private long count;

    /** Returns the addresses without a failure in their order, and then the others, starting with the oldest failure. */
    List<InetSocketAddress> sort(List<InetSocketAddress> addresses) {
        return addresses.stream()
                .sorted(Comparator.comparingLong(address -> failure(address).number))
                .toList();
    }

    boolean hasFailed(InetSocketAddress address) {
        return failures.containsKey(address);
    }

    /** Returns how long to wait for the first byte from an address, in milliseconds. It grows, because all addresses may be slow. */
    long silenceLimit(InetSocketAddress address) {
        return FIRST_SILENCE << failure(address).silences;
    }

    void failed(InetSocketAddress address, boolean wasSilent) {
        int silences = Math.min(MOST_DOUBLINGS, failure(address).silences + (wasSilent ? 1 : 0));
        failures.remove(address);
        failures.put(address, new Failure(++count, silences));
        if (failures.size() > MOST_ADDRESSES) {
            failures.pollFirstEntry();
        }
    }

    void worked(InetSocketAddress address) {
        failures.remove(address);
    }

    private Failure failure(InetSocketAddress address) {
        return failures.getOrDefault(address, NONE);
    }
}

package io.clusterwire.nodes;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * One slot of CLUSTER SLOT-STATS (Valkey 8.0, Redis 8.2). Metrics are an open set. Servers report only {@link #KEY_COUNT} unless
 * {@code cluster-slot-stats-enabled} is on. Immutable.
 *
 * @param slot 0..16383
 * @param metrics the values by name, in the order of the reply
 */
public record SlotStats(int slot, Map<String, Long> metrics) {
    /** The number of keys in the slot. */
    public static final String KEY_COUNT = "key-count";
    /** The CPU time of commands for the slot, in microseconds. */
    public static final String CPU_USEC = "cpu-usec";
    /** The bytes of requests for the slot. */
    public static final String NETWORK_BYTES_IN = "network-bytes-in";
    /** The bytes of replies and replication for the slot. */
    public static final String NETWORK_BYTES_OUT = "network-bytes-out";
    /** The memory of the keys in the slot, in bytes. Only Redis reports it. */
    public static final String MEMORY_BYTES = "memory-bytes";

    /**
     * Copies the metrics.
     *
     * @param slot the component
     * @param metrics the component
     */
    public SlotStats {
        metrics = Collections.unmodifiableMap(new LinkedHashMap<>(metrics));
    }

    /**
     * {@return the value of a metric; empty if the server has not reported it}
     *
     * @param name such as {@link #KEY_COUNT}
     */
    public OptionalLong metric(String name) {
        Long value = metrics.get(name);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }
}

package io.clusterwire.nodes.internal.dump.notation;

import java.util.List;
import java.util.Set;

/** The names of the fields that servers send today in CLUSTER SLOTS, SHARDS and LINKS. */
public final class FlatFields {
    /** Of a node in CLUSTER SLOTS, in the order of the servers. */
    public static final List<String> METADATA = List.of("ip", "hostname", "availability-zone");
    /** The last field that each node of a shard has, and that of a link. */
    public static final Set<String> LAST = Set.of("health", "send-buffer-used");
    /** The fields that can follow it. Infinispan sends the role after the health. */
    public static final Set<String> AFTER_LAST = Set.of("availability-zone", "id", "role");

    static final Set<String> OF_SHARD = Set.of("slots", "nodes", "id");
    static final Set<String> OF_NODE = Set.of(
            "id",
            "port",
            "tls-port",
            "ip",
            "address",
            "endpoint",
            "hostname",
            "role",
            "replication-offset",
            "health",
            "availability-zone");
    static final Set<String> OF_LINK =
            Set.of("direction", "node", "create-time", "events", "send-buffer-allocated", "send-buffer-used");

    private FlatFields() {}

    static boolean isKnown(String name) {
        return OF_SHARD.contains(name) || OF_NODE.contains(name) || OF_LINK.contains(name);
    }
}

package io.clusterwire.bus;

import io.clusterwire.bus.PingExtension.Form;
import org.jspecify.annotations.Nullable;

/**
 * Types of ping extensions. The set is open: a type that is not listed here is read and written as bytes.
 *
 * <p>Texts are UTF-8 and end with at least one NUL. Every payload is padded with zeros to a multiple of 8 bytes.
 */
public final class ExtensionType {
    /** Text: the announced host name. Redis 7.0. */
    public static final int HOSTNAME = 0;
    /** Text: a name for people. Redis 7.2. */
    public static final int HUMAN_NODENAME = 1;
    /** A node id and a time in seconds: forget this node and ignore it for so long. Can repeat. Redis 7.2. */
    public static final int FORGOTTEN_NODE = 2;
    /** 40 characters: the sender's shard. Redis 7.2. */
    public static final int SHARD_ID = 3;
    /**
     * 40 bytes: a secret that the nodes of a cluster share. Redis 8.0; in Valkey the number is {@link #CLIENT_IPV4}.
     */
    public static final int INTERNAL_SECRET = 4;
    /**
     * Text: the IPv4 address that is announced to clients. Valkey 8.0; in Redis the number is {@link #INTERNAL_SECRET}.
     */
    public static final int CLIENT_IPV4 = 4;
    /** Text: the IPv6 address that is announced to clients. Valkey 8.0. */
    public static final int CLIENT_IPV6 = 5;
    /** A port: the plain port that is announced to clients. Valkey 9.0. */
    public static final int CLIENT_PORT = 6;
    /** A port: the TLS port that is announced to clients. Valkey 9.0. */
    public static final int CLIENT_TLS_PORT = 7;
    /** Text: the availability zone of the sender. Valkey 9.1. */
    public static final int AVAILABILITY_ZONE = 8;
    /** A number: {@code cluster-replica-priority}, see {@link PingExtension#priority}. A node with priority 0 leaves it out. Valkey 9.2. */
    public static final int REPLICA_PRIORITY = 9;

    /** A type as one family uses its number; {@code family} is null if both do. */
    private record Entry(
            int type, String name, Form form, @Nullable Family family) {}

    /** The one table of types. */
    private static final Entry[] ENTRIES = {
        new Entry(HOSTNAME, "hostname", Form.TEXT, null),
        new Entry(HUMAN_NODENAME, "human-nodename", Form.TEXT, null),
        new Entry(FORGOTTEN_NODE, "forgotten-node", Form.FORGOTTEN_NODE, null),
        new Entry(SHARD_ID, "shard-id", Form.ID, null),
        new Entry(INTERNAL_SECRET, "internal-secret", Form.SECRET, Family.REDIS),
        new Entry(CLIENT_IPV4, "client-ipv4", Form.TEXT, Family.VALKEY),
        new Entry(CLIENT_IPV6, "client-ipv6", Form.TEXT, Family.VALKEY),
        new Entry(CLIENT_PORT, "client-port", Form.PORT, Family.VALKEY),
        new Entry(CLIENT_TLS_PORT, "client-tls-port", Form.PORT, Family.VALKEY),
        new Entry(AVAILABILITY_ZONE, "availability-zone", Form.TEXT, Family.VALKEY),
        new Entry(REPLICA_PRIORITY, "replica-priority", Form.PRIORITY, Family.VALKEY)
    };

    private static final @Nullable Entry[] REDIS = byType(Family.REDIS);
    private static final @Nullable Entry[] VALKEY = byType(Family.VALKEY);

    private ExtensionType() {}

    private static @Nullable Entry[] byType(Family family) {
        int highest = 0;
        for (Entry entry : ENTRIES) {
            highest = Math.max(highest, entry.type);
        }
        @Nullable Entry[] byType = new Entry[highest + 1];
        for (Entry entry : ENTRIES) {
            if (entry.family == null || entry.family == family) {
                byType[entry.type] = entry;
            }
        }
        return byType;
    }

    /**
     * Returns the name of a type, for example {@code shard-id}.
     *
     * @param type the extension type
     * @param family the family of the sender, or null if unknown
     * @return the name, or null if the type is unknown or if its meaning depends on an unknown family
     */
    public static @Nullable String nameOf(int type, @Nullable Family family) {
        Entry entry = find(type, family);
        return entry == null ? null : entry.name;
    }

    static Form formOf(int type, @Nullable Family family) {
        Entry entry = find(type, family);
        return entry == null || (type == REPLICA_PRIORITY && family == Family.REDIS) ? Form.UNKNOWN : entry.form;
    }

    private static @Nullable Entry find(int type, @Nullable Family family) {
        Entry redis = type < REDIS.length ? REDIS[type] : null;
        Entry valkey = type < VALKEY.length ? VALKEY[type] : null;
        if (redis == null || valkey == null || redis.family == null) {
            return redis == null ? valkey : redis;
        }
        return family == null ? null : family == Family.REDIS ? redis : valkey;
    }
}

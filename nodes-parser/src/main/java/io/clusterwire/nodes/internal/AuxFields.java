package io.clusterwire.nodes.internal;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.ServerVersion.Family;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The auxiliary fields of a node, {@code name=value} in nodes.conf: which releases have them. */
public final class AuxFields {
    /** The zone of a node; the only field that CLUSTER SLOTS and SHARDS have too. */
    public static final String AVAILABILITY_ZONE = "availability-zone";

    /** The id of a node's shard, in every nodes.conf from 7.2 on. */
    public static final String SHARD_ID = "shard-id";

    private static final int UNSTABLE = 255;

    /** The first release that has a field; without a family, both have it. */
    private record Since(@Nullable Family family, int major, int minor) {}

    private static final Map<String, Since> FIELDS = Map.ofEntries(
            Map.entry(AVAILABILITY_ZONE, new Since(Family.VALKEY, 9, 1)),
            Map.entry("replica-priority", new Since(Family.VALKEY, 9, 2)),
            Map.entry("client-tls-port", new Since(Family.VALKEY, 9, 0)),
            Map.entry("client-tcp-port", new Since(Family.VALKEY, 9, 0)),
            Map.entry("client-ipv6", new Since(Family.VALKEY, 8, 0)),
            Map.entry("client-ipv4", new Since(Family.VALKEY, 8, 0)),
            Map.entry("tls-port", new Since(null, 7, 2)),
            Map.entry("tcp-port", new Since(null, 7, 2)),
            Map.entry("nodename", new Since(null, 7, 2)),
            Map.entry("shard-id", new Since(null, 7, 2)));

    private AuxFields() {}

    /** Whether any known release has a field. */
    public static boolean isKnown(String name) {
        return FIELDS.containsKey(name);
    }

    /** The greatest value of a field that is a number; -1 for any other field. */
    public static long maxOf(String name) {
        return !isKnown(name)
                ? -1
                : name.endsWith("-port") ? 65_535 : name.equals("replica-priority") ? 0xffff_ffffL : -1;
    }

    /** Whether a release has a field. Of unknown ones only unstable builds do: other servers refuse a nodes.conf with them. */
    public static boolean isIn(ServerVersion version, String name) {
        Since since = FIELDS.get(name);
        if (since == null) {
            return version.major() == UNSTABLE;
        }
        return (since.family == null || since.family == version.family())
                && version.isAtLeast(since.major, since.minor, 0);
    }
}

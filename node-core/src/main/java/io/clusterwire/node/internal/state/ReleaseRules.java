package io.clusterwire.node.internal.state;

import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.Family;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.Randomness;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The rules in which releases differ on purpose. Where a later release corrects an earlier one, all cores follow the correction: it changes
 * nothing for the peers.
 */
public final class ReleaseRules {
    private static final long MAX_UNIT = 500;
    private static final long RANK_DELAY = 1000;
    private static final int GOSSIP_FLAGS = NodeFlags.MASTER
            | NodeFlags.SLAVE
            | NodeFlags.PFAIL
            | NodeFlags.FAIL
            | NodeFlags.NOADDR
            | NodeFlags.MIGRATE_TO
            | NodeFlags.NOFAILOVER;

    public final Family family;
    public final BusLayout layout;
    /** What a node's own header says that it understands. */
    public final int ownFlags;
    /** What gossip says about others. */
    public final int gossipFlags;
    /** Redis 7.0 and 6.2 do not say that they read extensions: all get them. */
    public final boolean extendsAlways;

    private final boolean extendsPings;
    private final boolean extendsAll;
    /** Redis, Valkey 7.2 and 8.0: a voter refuses a second vote for the replicas of one primary within two node timeouts. */
    public final boolean limitsVotesPerPrimary;
    /** Valkey 8.0: replicas of a primary without slots may be elected. */
    public final boolean replacesEmptyPrimaries;
    /** Valkey 8.1: replicas of different failed primaries start their elections one after the other. */
    public final boolean ranksFailedPrimaries;
    /** Valkey 9.0: election delays are a share of the node timeout. */
    private final boolean scalesDelays;
    /** Redis 7.2: nodes with the same data have a shard id in common. */
    private final boolean hasShards;
    /** Valkey 9.1: the best replica starts without delay once all replicas of the shard see the failure. */
    public final boolean startsBestAtOnce;
    /** Valkey 9.1: no vote in the first two seconds. */
    public final boolean waitsBeforeVoting;
    /** Valkey 9.2: a voter says why it refuses a vote, and a candidate gives up an election that it cannot win. */
    public final boolean reportsRefusals;
    /** Valkey 9.2: {@code cluster-replica-priority} decides between replicas with the same data. */
    public final boolean ranksByPriority;

    public ReleaseRules(ServerVersion version) {
        if (!version.isAtLeast(6, 2, 0)) {
            throw new IllegalArgumentException("version: " + version + " (expected: 6.2.0 or later)");
        }
        boolean valkey = version.family() == ServerVersion.Family.VALKEY;
        boolean valkey80 = version.isValkey(8, 0);
        boolean valkey81 = version.isValkey(8, 1);
        boolean valkey90 = version.isValkey(9, 0);
        reportsRefusals = version.isValkey(9, 2);
        ranksByPriority = reportsRefusals;
        family = valkey ? Family.VALKEY : Family.REDIS;
        layout = version.isAtLeast(7, 0, 0) ? BusLayout.V1_7_0 : BusLayout.V1_6_2;
        ownFlags = (valkey80 ? NodeFlags.LIGHT_HDR_PUBLISH : 0)
                | (valkey81 ? NodeFlags.LIGHT_HDR_MODULE : 0)
                | (valkey90 ? NodeFlags.EXTENSIONS_SUPPORTED : 0)
                | (reportsRefusals ? NodeFlags.AUTH_NACK_SUPPORTED : 0);
        boolean showsExtensions = valkey ? version.isAtLeast(7, 2, 5) : version.isAtLeast(8, 0, 0);
        gossipFlags = GOSSIP_FLAGS
                | (ownFlags & NodeFlags.AUTH_NACK_SUPPORTED)
                | (showsExtensions ? NodeFlags.EXTENSIONS_SUPPORTED : 0)
                | (valkey80 ? NodeFlags.LIGHT_HDR_PUBLISH | NodeFlags.LIGHT_HDR_MODULE | NodeFlags.MY_PRIMARY_FAIL : 0);
        extendsPings = version.isAtLeast(7, 2, 0);
        extendsAlways = !extendsPings;
        extendsAll = version.isRedis(8, 0);
        limitsVotesPerPrimary = !valkey81;
        replacesEmptyPrimaries = valkey80;
        ranksFailedPrimaries = valkey81;
        scalesDelays = valkey90;
        hasShards = version.isAtLeast(7, 2, 0);
        startsBestAtOnce = version.isValkey(9, 1);
        waitsBeforeVoting = startsBestAtOnce;
    }

    /** The message flags of a frame that is not special: whether it says that the sender reads extensions. */
    public int messageFlags(int type) {
        return extendsAll || (extendsPings && BusMessageType.isPing(type)) ? MessageFlags.EXT_DATA : 0;
    }

    public @Nullable NodeId newShard(Randomness random) {
        return hasShards ? random.id() : null;
    }

    /** The unit of election delays in milliseconds; 0 for a node timeout below 30, where servers divide by zero. */
    public long delayUnit(long nodeTimeout) {
        return scalesDelays ? Math.min(nodeTimeout / 30, MAX_UNIT) : MAX_UNIT;
    }

    /** The delay for each replica of the same primary that is better. */
    public long rankDelay(long nodeTimeout) {
        return scalesDelays ? 2 * delayUnit(nodeTimeout) : RANK_DELAY;
    }

    /** The delay of a replica that has received nothing. */
    public long emptyReplicaDelay() {
        return scalesDelays ? MAX_UNIT : 0;
    }
}

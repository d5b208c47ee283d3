package io.clusterwire.node.internal.failover;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.Settings;
import io.clusterwire.slot.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Moves this core, as a replica, from a primary that has several healthy replicas to one that has none left. */
public final class ReplicaMigration {
    private static final long DELAY = 5000;
    private static final int MIN_REPLICAS = 2;

    private final Settings settings;
    private final Clock clock;
    private final NodeTable table;
    private final ServingState serving;
    /** The version of the table that the result below is from. */
    private int searched = -1;
    /** The primary that this core will replicate, if nothing changes. */
    private @Nullable KnownNode target;

    /** Since when each primary has been without healthy replicas. */
    private final Map<KnownNode, Long> orphanedSince = new HashMap<>();

    private Set<NodeId> avoided = Set.of();

    public ReplicaMigration(Settings settings, Clock clock, NodeTable table, ServingState serving) {
        this.settings = settings;
        this.clock = clock;
        this.table = table;
        this.serving = serving;
    }

    public boolean isWaiting() {
        return target != null;
    }

    public Set<NodeId> orphans() {
        return orphanedSince.keySet().stream().map(KnownNode::id).collect(Collectors.toUnmodifiableSet());
    }

    public void avoid(Set<NodeId> primaries) {
        avoided = Set.copyOf(primaries);
        searchAgain();
    }

    void searchAgain() {
        searched = -1;
    }

    /** Returns the primary to replicate from now on, null for no change. */
    @Nullable
    KnownNode tick() {
        if (searched != table.version()) {
            searched = table.version();
            target = findTarget();
        }
        if (target != null && clock.now() - orphanedSince.getOrDefault(target, clock.now()) > DELAY) {
            KnownNode orphan = target;
            target = null;
            return orphan;
        }
        return null;
    }

    /** The first orphaned primary, if this core is the replica that moves to it. */
    private @Nullable KnownNode findTarget() {
        KnownNode own = table.self().primary();
        if (!table.self().isReplica() || own == null || own.healthyReplicas() < MIN_REPLICAS) {
            return null;
        }
        KnownNode orphan = null;
        int most = 0;
        orphanedSince.keySet().removeIf(KnownNode::isRemoved);
        for (int i = 0; i < table.end(); i++) {
            KnownNode member = table.at(i);
            if (member == null) {
                continue;
            }
            boolean isAlive = member.isPrimary() && !member.hasFailed();
            int healthy = isAlive ? member.healthyReplicas() : 0;
            most = Math.max(most, healthy);
            if (!isAlive
                    || healthy > 0
                    || !member.canCopy(settings)
                    || member.slots().isEmpty()
                    || !member.is(NodeFlags.MIGRATE_TO)) {
                orphanedSince.remove(member);
            } else {
                orphanedSince.putIfAbsent(member, clock.now());
                orphan = orphan == null && !avoided.contains(member.id()) ? member : orphan;
            }
        }
        return orphan != null && isCandidate(own, most) ? orphan : null;
    }

    private boolean isCandidate(KnownNode primary, int most) {
        if (primary.is(KnownNode.SUSPECTED_OR_FAILED)
                || primary.healthyReplicas() != most
                || !settings.allowMigration
                || !serving.isOk()) {
            return false;
        }
        int reachable = 0;
        for (KnownNode replica : primary.replicas()) {
            reachable += replica.is(KnownNode.SUSPECTED_OR_FAILED) || !replica.canCopy(settings) ? 0 : 1;
        }
        return reachable > settings.migrationBarrier && hasSmallestId(most);
    }

    /** Chooses among the healthy replicas of the primaries that have the most. Servers also count failed replicas; then no replica moves. */
    private boolean hasSmallestId(int most) {
        for (int i = 0; i < table.end(); i++) {
            KnownNode other = table.at(i);
            if (other != null
                    && other.isReplica()
                    && !other.hasFailed()
                    && other.canCopy(settings)
                    && other.primary() != null
                    && other.primary().healthyReplicas() == most
                    && other.id().compareTo(table.self().id()) < 0) {
                return false;
            }
        }
        return true;
    }
}

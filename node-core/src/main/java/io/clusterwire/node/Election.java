package io.clusterwire.node;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import java.util.BitSet;

/** The election that this core starts as a replica when its primary has failed, or in a manual failover. */
final class Election {
    private static final long MIN_TIMEOUT = 2000;
    /** Added to the maximum age of the data: {@code repl-ping-replica-period}. */
    private static final long PING_PERIOD = 10_000;

    private final Node node;
    /** When the votes are requested, 0 if no election is scheduled. */
    private long time;

    private boolean requested;
    private long epoch;
    /** Number of replicas of the same primary with more data. */
    private int rank;
    /** Number of failed primaries that are replaced first. */
    private int primaryRank;

    private final BitSet voters = new BitSet();

    Election(Node node) {
        this.node = node;
    }

    /** {@return the epoch for which votes are requested} */
    long epoch() {
        return epoch;
    }

    /** Returns whether this core must replace its primary as soon as possible. */
    boolean isActive() {
        Member self = node.self;
        Member primary = self.primary;
        if (!self.isReplica() || primary == null) {
            return false;
        }
        boolean manual = node.manualFailover.mayStart();
        boolean automatic = primary.hasFailed() && !node.options.noFailover && !node.isCopyUnusable && !isDataTooOld();
        return (manual || automatic) && (!primary.slots.isEmpty() || node.options.rules.replacesEmptyPrimaries);
    }

    /** Performs the next due step: schedules the election, requests votes, or takes over. */
    void step() {
        if (!isActive()) {
            return;
        }
        long timeout = Math.max(2 * node.options.nodeTimeout, MIN_TIMEOUT);
        if (time == 0 || node.now - time > 2 * timeout) {
            schedule();
        }
        if (!requested && !node.manualFailover.isRunning()) {
            updateRanks();
        }
        if (node.now < time || node.now - time > timeout) {
            return;
        }
        if (!requested) {
            request();
        }
        if (votes() >= node.serving.majority()) {
            win();
        }
    }

    private void schedule() {
        requested = false;
        voters.clear();
        rank = 0;
        primaryRank = 0;
        time = node.now;
        if (!node.manualFailover.isRunning()) {
            ReleaseRules rules = node.options.rules;
            int unit = (int) rules.delayUnit(node.options.nodeTimeout);
            time += unit + node.random.below(unit);
            time += node.replicationOffset == 0 ? rules.emptyReplicaDelay() : 0;
        }
        // The other replicas learn the offset of this one.
        node.outbox.broadcast(BusMessageType.PONG, node.self.primary);
    }

    private void updateRanks() {
        ReleaseRules rules = node.options.rules;
        int newRank = betterReplicas();
        int newPrimaryRank = rules.ranksFailedPrimaries ? primariesBefore() : 0;
        time += (newRank - rank) * rules.rankDelay(node.options.nodeTimeout);
        time += (newPrimaryRank - primaryRank) * rules.delayUnit(node.options.nodeTimeout);
        rank = newRank;
        primaryRank = newPrimaryRank;
        if (isBest()) {
            time = Math.min(time, node.now);
        }
    }

    private int betterReplicas() {
        int count = 0;
        for (Member other : node.self.slotOwner().replicas) {
            int order = Long.compareUnsigned(other.replicationOffset, node.replicationOffset);
            boolean isBetter = order > 0 || (order == 0 && other.id.compareTo(node.self.id) < 0);
            count += other != node.self && isBetter && !other.is(NodeFlags.NOFAILOVER) ? 1 : 0;
        }
        return count;
    }

    private int primariesBefore() {
        long limit = node.options.nodeTimeout * node.options.validityFactor;
        int count = 0;
        for (int i = 0; i < node.members.end(); i++) {
            Member other = node.members.at(i);
            if (other != null
                    && other.hasFailed()
                    && other.isVoter()
                    && other.replicas.length > 0
                    && (limit == 0 || node.now - other.failTime <= limit)
                    && other.shard != null
                    && node.self.shard != null
                    && other.shard.compareTo(node.self.shard) < 0) {
                count++;
            }
        }
        return count;
    }

    /** Valkey 9.1: returns whether all replicas know of the failure and none has more data. */
    boolean isBest() {
        if (!node.options.rules.startsBestAtOnce
                || node.replicationOffset == 0
                || rank != 0
                || primaryRank != 0
                || !node.self.slotOwner().hasFailed()) {
            return false;
        }
        for (Member other : node.self.slotOwner().replicas) {
            if (other != node.self && !other.is(NodeFlags.MY_PRIMARY_FAIL)) {
                return false;
            }
        }
        return true;
    }

    private void request() {
        node.epochs.current++;
        epoch = node.epochs.current;
        requested = true;
        node.disk.saveDurably();
        node.outbox.broadcast(BusMessageType.FAILOVER_AUTH_REQUEST, null);
    }

    /** A node has voted for this core. */
    void voted(Member voter, BusMessage frame) {
        if (requested && voter.isVoter() && !Epochs.isLess(frame.currentEpoch, epoch)) {
            voters.set(voter.index);
        }
    }

    int votes() {
        return voters.cardinality();
    }

    /** Called when a node is removed: another one can get its position. */
    void removed(Member member) {
        voters.clear(member.index);
    }

    private void win() {
        if (Epochs.isLess(node.self.configEpoch, epoch)) {
            node.epochs.setConfigEpoch(node.self, epoch);
        }
        node.roles.takeOver();
    }

    /** Called when another primary takes a config epoch: this election cannot be won with the same one. */
    void epochTaken(long configEpoch) {
        if (requested && !Epochs.isLess(configEpoch, epoch)) {
            reset();
        }
    }

    /** Ends the election, so that the next one can start at once. */
    void reset() {
        if (!node.options.countsOldVotes) {
            time = 0;
        }
    }

    private boolean isDataTooOld() {
        int factor = node.options.validityFactor;
        if (factor == 0) {
            return false;
        }
        if (node.dataTime == 0) {
            return true;
        }
        long timeout = node.options.nodeTimeout;
        long age = node.now - node.dataTime;
        return (age > timeout ? age - timeout : age) > PING_PERIOD + timeout * factor;
    }
}

package io.clusterwire.node.internal.state;

import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.host.SaveRequests;

/** The epochs and the votes of a core. All are unsigned; the epoch of the cluster never decreases. */
public final class Epochs {
    /** The most that one frame may raise the epoch of the cluster. Servers accept 2^64-1, after which the next election starts from 0. */
    private static final long MAX_STEP = 1L << 32;

    private final Clock clock;
    private final SaveRequests saves;
    private final NodeTable table;
    private long current;
    private long lastVote;

    /** The greatest config epoch that another node was seen to take. */
    private long taken;

    public Epochs(Clock clock, SaveRequests saves, NodeTable table) {
        this.clock = clock;
        this.saves = saves;
        this.table = table;
    }

    public long current() {
        return current;
    }

    public long lastVote() {
        return lastVote;
    }

    /** Adopts the variables of a saved state. */
    public void restore(long currentEpoch, long lastVoteEpoch) {
        lastVote = lastVoteEpoch;
        current = max(current, max(currentEpoch, lastVoteEpoch));
    }

    /** Adopts a config epoch of a saved state. */
    public void restore(KnownNode member, long configEpoch) {
        member.configEpoch(configEpoch);
        current = max(current, configEpoch);
    }

    /** Starts a new epoch for an election, and returns it. */
    public long startElection() {
        saves.saveDurably();
        return ++current;
    }

    /** Returns whether another node has taken this config epoch or a greater one. */
    public boolean isTaken(long epoch) {
        return !isLess(taken, epoch);
    }

    /** Uses the vote of the current epoch for a replica. */
    public void vote(KnownNode candidate) {
        lastVote = current;
        candidate.slotOwner().votedTime(clock.now());
        saves.saveDurably();
    }

    private static long max(long one, long other) {
        return isLess(one, other) ? other : one;
    }

    public static boolean isLess(long one, long other) {
        return Long.compareUnsigned(one, other) < 0;
    }

    /**
     * Takes over the epochs of a header.
     *
     * @return false if they are implausibly high: ignore the frame
     */
    public boolean observe(KnownNode sender, long currentEpoch, long configEpoch, boolean isPrimary) {
        long epoch = max(currentEpoch, configEpoch);
        if (isLess(current, epoch)) {
            if (isLess(MAX_STEP, epoch - current)) {
                return false;
            }
            current = epoch;
            saves.save();
        }
        if (isPrimary && isLess(sender.configEpoch(), configEpoch)) {
            setConfigEpoch(sender, configEpoch);
        }
        return true;
    }

    /** A node has taken a new config epoch. */
    public void setConfigEpoch(KnownNode member, long epoch) {
        member.configEpoch(epoch);
        table.changed();
        saves.saveDurably();
        if (member != table.self() && isLess(taken, epoch)) {
            taken = epoch;
        }
    }

    /** Resolves a collision: of two primaries with the same config epoch, the one with the smaller id takes a new one. */
    public void settleCollision(KnownNode sender, long configEpoch) {
        KnownNode self = table.self();
        if (self.isPrimary() && configEpoch == self.configEpoch() && sender.id().compareTo(self.id()) > 0) {
            takeNext();
        }
    }

    /**
     * Takes a new config epoch without votes, unless the own one is the current epoch and no other node has it.
     *
     * @return whether it took one
     */
    public boolean bump() {
        if (table.self().configEpoch() != 0 && table.self().configEpoch() == current && isGreatest(current)) {
            return false;
        }
        takeNext();
        return true;
    }

    /** Gives a new node its first config epoch. */
    public void start(long epoch) {
        current = max(current, epoch);
        setConfigEpoch(table.self(), epoch);
    }

    public void reset() {
        current = 0;
        lastVote = 0;
        taken = 0;
        setConfigEpoch(table.self(), 0);
    }

    /** Returns whether no known node has the current epoch: the result of an election may be missing. */
    public boolean hasUnknownHolder() {
        return table.self().configEpoch() != current && isGreatest(current);
    }

    private boolean isGreatest(long epoch) {
        for (int i = 0; i < table.end(); i++) {
            KnownNode member = table.at(i);
            if (member != null && member != table.self() && !isLess(member.configEpoch(), epoch)) {
                return false;
            }
        }
        return true;
    }

    private void takeNext() {
        current++;
        setConfigEpoch(table.self(), current);
        table.announce();
    }
}

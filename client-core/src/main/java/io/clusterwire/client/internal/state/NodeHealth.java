package io.clusterwire.client.internal.state;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The one judge of a node. Other parts report evidence: failed connections, temporary errors, overdue replies, and
 * what topologies say. Routing, commands for all nodes, subscriptions and the choice of a cluster use the verdicts.
 *
 * <table>
 * <caption>The states of a node. Several can hold at once. NodeHealthTest checks each row.</caption>
 * <tr><th>State</th><th>Evidence</th><th>True predicates</th></tr>
 * <tr><td>healthy</td><td>none, or errors for less than a second</td><td>isUsable, isSound</td></tr>
 * <tr><td>in backoff</td><td>a connection has failed, and the next one is not due</td><td>none</td></tr>
 * <tr><td>doubtful</td><td>a connection has failed, and the next one is due</td><td>isUsable</td></tr>
 * <tr><td>unreachable</td><td>two connections have failed in a row</td>
 *     <td>isUnreachable; after the backoff isUsable; after a second isFailing, keepsFailing</td></tr>
 * <tr><td>unconfirmed</td><td>no reply in the second after an error, or a second of TRYAGAIN</td>
 *     <td>isUsable, isSound, isFailing</td></tr>
 * <tr><td>refusing</td><td>other errors have recurred for a second</td>
 *     <td>isUsable, isSound, isFailing, keepsFailing</td></tr>
 * <tr><td>without reads</td><td>a replica read got LOADING, MASTERDOWN or MOVED</td><td>none</td></tr>
 * <tr><td>silent</td><td>a reply is overdue for a second</td><td>isSilent, hangs, isFailing</td></tr>
 * <tr><td>given up</td><td>a silent connection was closed in the last 5 seconds</td>
 *     <td>hangs, isFailing, keepsFailing</td></tr>
 * </table>
 *
 * <p>Routing prefers a sound node to a usable one. The memory limits and commands for all nodes use {@link #isFailing}.
 * Only failing fast uses {@link #keepsFailing} and {@link #hangs}, together with the {@link Service}s of the
 * {@link Node}.
 */
public final class NodeHealth {
    /** A node fails if it owes a reply for this time without sending a byte, or has only errors for this time. */
    public static final long FAILING_AFTER = 1_000;

    /** The longest backoff after a refusal, so that each new command soon gets a current answer. */
    public static final long REFUSED_DELAY = 200;

    private static final long NONE = Long.MIN_VALUE;
    private static final long FIRST_DELAY = 50;
    static final long LONGEST_DELAY = 5_000;

    private static final long FIRST_EXCLUSION = 1_000;
    private static final long LONGEST_EXCLUSION = 30_000;
    private static final long SILENT_EXCLUSION = 5_000;

    /** What went wrong last; null after a reply to a caller's command. */
    private @Nullable Trouble trouble;
    /** Connections that failed in a row, without a reply to a command in between. */
    private int failures;

    private final Streak errors = new Streak();
    private boolean isLastErrorOfMigration;
    /** When it last turned out that nothing of this cluster listens at the address. */
    private long absentAt = NONE;

    private long lastSignAt = NONE;
    private long busyAt = NONE;
    private int overdueLinks;
    private int silences;
    /** No connection is opened before this time. */
    private long retryAt = NONE;
    /** Before this time, other nodes are preferred. */
    private long excludedUntil = NONE;

    private long hangsUntil = NONE;
    /** How often in a row it was excluded. */
    private int exclusions;
    /** Greetings in a row that took too long. */
    private int slowGreetings;

    private boolean isMember;
    /** How many addresses its name has, and how many connections have ended since its last topology. */
    private int addresses = 1;

    private int attempts;

    /** A connection could not be opened, or was lost while it was in use. */
    public void connectionFailed(Trouble cause, boolean wasReady, long now, RandomGenerator random) {
        refused(cause, false, now);
        failures++;
        long limit = Math.min(FIRST_DELAY << Math.min(failures - 1, Byte.SIZE), LONGEST_DELAY);
        long delay = (wasReady && failures == 1) || hasOtherAddress() ? 0 : 1 + random.nextLong(limit);
        retryAt = now + (cause.isRefusal() ? Math.min(delay, REFUSED_DELAY) : delay);
    }

    /** Shortens the backoff. */
    public void retryBy(long time) {
        retryAt = Math.min(retryAt, time);
    }

    /** The node has replied with a temporary error. */
    public void refused(Trouble cause, boolean ofMigration, long now) {
        trouble = cause;
        errors.add(now, now);
        isLastErrorOfMigration = ofMigration;
    }

    /** The address refuses connections, or has a node that is not in this cluster. */
    public void absent(long now) {
        absentAt = now;
    }

    /** The node has replied BUSY: it lives, and runs a script. */
    public void busy(long now) {
        busyAt = now;
    }

    public boolean wasBusyAfter(long time) {
        return busyAt > time;
    }

    /** The node is loading, or has lost its primary. */
    public void servesNoReads(long now) {
        if (excludedUntil <= now) {
            excludedUntil = now + Math.min(FIRST_EXCLUSION << Math.min(exclusions++, Byte.SIZE), LONGEST_EXCLUSION);
        }
    }

    /** A connection has become overdue, or is not any more. */
    void countOverdue(int change) {
        overdueLinks += change;
        silences += Math.max(0, change);
    }

    /** {@return how often a connection has become overdue} */
    int silences() {
        return silences;
    }

    /** An overdue connection has ended without its reply. */
    void stayedSilent(long since, long now) {
        errors.add(since, now);
        hangsUntil = now + SILENT_EXCLUSION;
        excludedUntil = Math.max(excludedUntil, hangsUntil);
    }

    /** {@return whether the node is silent, or was so when its last connection was given up} */
    public boolean hangs(long now) {
        return isSilent() || hangsUntil > now;
    }

    public void greeted(boolean inTime) {
        slowGreetings = inTime ? 0 : slowGreetings + 1;
    }

    /** The node has accepted a connection, so its earlier errors may be over. */
    void outdateErrors() {
        errors.outdate();
    }

    /** The node has answered a command. */
    public void answered(boolean ofCaller, boolean forReplicas, long now) {
        failures = 0;
        absentAt = NONE;
        lastSignAt = now;
        // A node that loads its data refuses commands, but reports the topology.
        if (ofCaller) {
            trouble = null;
            errors.end();
        }
        if (forReplicas) {
            exclusions = 0;
        }
    }

    /** Returns whether the node has to be asked for a sign of life. Only the first of several callers gets true. */
    public boolean claimProbe(long interval, long now) {
        boolean isDue = lastSignAt <= now - interval;
        lastSignAt = isDue ? now : lastSignAt;
        return isDue;
    }

    /** Says whether the last topology lists the node. */
    void listed(boolean isListed) {
        isMember = isListed;
        absentAt = NONE;
    }

    /** The name of the node has this many addresses, which the driver tries in turn. */
    public void resolved(int count) {
        addresses = count;
    }

    /** A shared connection has ended. */
    public void attemptEnded() {
        attempts = Math.min(attempts + 1, addresses);
    }

    public void reportedTopology() {
        attempts = 0;
    }

    /** {@return whether the node is a seed whose name has an address for the attempt after the current one} */
    public boolean hasOtherAddress() {
        return !isMember && attempts + 1 < addresses;
    }

    /** {@return whether the node is a seed without a connection, and its name has an address for the next one} */
    public boolean hasUntriedAddress() {
        return !isMember && attempts > 0 && attempts < addresses;
    }

    public @Nullable Trouble trouble() {
        return trouble;
    }

    /** {@return the earliest time for another connection} */
    public long retryAt() {
        return retryAt;
    }

    public int slowGreetings() {
        return slowGreetings;
    }

    public boolean isMember() {
        return isMember;
    }

    /** {@return whether a connection to the node is overdue} */
    public boolean isSilent() {
        return overdueLinks > 0;
    }

    /** {@return whether more than one connection has failed in a row} */
    public boolean isUnreachable() {
        return failures > 1;
    }

    /** {@return whether commands for other nodes must not wait for this one} */
    public boolean isFailing(long now) {
        return isSilent() || hasOldError(now);
    }

    private boolean hasOldError(long now) {
        return now - errors.since(now) >= FAILING_AFTER;
    }

    /** {@return whether errors go on, and the node is not just idle after one error or migrating a slot} */
    public boolean keepsFailing(long now) {
        return isUnreachable() ? hasOldError(now) : errors.lasts(now) && !isLastErrorOfMigration;
    }

    /** {@return whether the last error still describes the node} Without a connection, it does until the next try. */
    boolean hasCurrentError(boolean isConnected, long now) {
        return isConnected ? errors.isCurrent(now) : errors.isCurrent(Math.max(retryAt, hangsUntil), now);
    }

    /** {@return whether the node can be connected to, and can be expected to serve reads} */
    public boolean isUsable(long now) {
        return retryAt <= now && excludedUntil <= now && !isSilent();
    }

    /** {@return whether the node is usable, and no connection has failed since its last reply} */
    public boolean isSound(long now) {
        return failures == 0 && isUsable(now);
    }

    /** {@return whether the address has recently had no node of this cluster} Silence does not show that. */
    boolean isGone(long now) {
        return absentAt != NONE && now - absentAt <= Streak.LIFETIME;
    }
}

package io.clusterwire.client.internal.state;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What connections and replies have shown about a node. It answers three questions:
 *
 * <ul>
 *   <li><b>{@linkplain #mayConnect May a connection be opened?}</b> Not during the backoff after a failed one.
 *   <li><b>{@linkplain #isPreferred Is the node preferred}</b> for a call that other nodes can serve too? If none is,
 *       routing takes a {@linkplain #isUsable usable} node. For a replica read, a usable node is enough.
 *   <li><b>{@linkplain #isUnavailable Is the node unavailable?}</b> It is after a second of silence, of failed
 *       connections or of errors. The memory limits and commands for all nodes then protect the other shards from it.
 * </ul>
 *
 * <p>Recovery also needs the symptom: the node {@linkplain #isSilent is silent} or
 * {@linkplain #isUnreachable unreachable}. Whether it is <em>failing</em> is decided by its {@link CircuitBreaker}.
 */
public final class NodeHealth {
    /** A node is unavailable if it owes a reply for this time without sending a byte, or has only errors for it. */
    public static final long UNAVAILABLE_AFTER = 1_000;

    /** The longest backoff after a refusal, so that each new command soon gets a current answer. */
    public static final long REFUSED_DELAY = 200;

    private static final long NONE = Long.MIN_VALUE;
    private static final long FIRST_DELAY = 50;
    static final long LONGEST_DELAY = 5_000;

    private static final long FIRST_EXCLUSION = 1_000;
    private static final long LONGEST_EXCLUSION = 30_000;
    static final long SILENT_EXCLUSION = 5_000;

    /** What went wrong last; null after a reply to a caller's command. */
    private @Nullable Trouble trouble;
    /** Connections that failed in a row, without a reply to a command in between. */
    private int failures;

    private final Streak errors = new Streak();
    /** When it last turned out that nothing of this cluster listens at the address. */
    private long absentAt = NONE;

    private long lastSignAt = NONE;
    private long busyAt = NONE;
    private int overdueLinks;
    /** No connection is opened before this time. */
    private long retryAt = NONE;
    /** Before this time, other nodes are preferred. */
    private long excludedUntil = NONE;

    /** How often in a row it was excluded. */
    private int exclusions;
    /** Greetings in a row that took too long. */
    private int slowGreetings;

    /** A connection could not be opened, or was lost while it was in use. */
    public void connectionFailed(
            Trouble cause, boolean wasReady, boolean hasOtherAddress, long now, RandomGenerator random) {
        refused(cause, now);
        failures++;
        long limit = Math.min(FIRST_DELAY << Math.min(failures - 1, Byte.SIZE), LONGEST_DELAY);
        long delay = (wasReady && failures == 1) || hasOtherAddress ? 0 : 1 + random.nextLong(limit);
        retryAt = now + (cause.isRefusal() ? Math.min(delay, REFUSED_DELAY) : delay);
    }

    /** Shortens the backoff. */
    public void retryBy(long time) {
        retryAt = Math.min(retryAt, time);
    }

    /** The node has replied with a temporary error. */
    public void refused(Trouble cause, long now) {
        trouble = cause;
        errors.add(now, now);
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
    }

    /** An overdue connection has ended without its reply. */
    void stayedSilent(long since, long now) {
        errors.add(since, now);
        excludedUntil = Math.max(excludedUntil, now + SILENT_EXCLUSION);
    }

    public void greeted(boolean inTime) {
        slowGreetings = inTime ? 0 : slowGreetings + 1;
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

    /** A new topology has arrived. */
    void forgetAbsence() {
        absentAt = NONE;
    }

    Streak errors() {
        return errors;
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

    /** {@return whether a connection to the node is overdue} */
    public boolean isSilent() {
        return overdueLinks > 0;
    }

    /** {@return whether more than one connection has failed in a row} */
    public boolean isUnreachable() {
        return failures > 1;
    }

    /** {@return whether commands for other nodes must not wait for this one} */
    public boolean isUnavailable(long now) {
        return isSilent() || now - errors.since(now) >= UNAVAILABLE_AFTER;
    }

    /** {@return whether the backoff after a failed connection is over} */
    public boolean mayConnect(long now) {
        return retryAt <= now;
    }

    /** {@return whether the node can be connected to, and can be expected to serve reads} */
    public boolean isUsable(long now) {
        return mayConnect(now) && excludedUntil <= now && !isSilent();
    }

    /** {@return whether the node is usable, and no connection has failed since its last reply} */
    public boolean isPreferred(long now) {
        return failures == 0 && isUsable(now);
    }

    /** {@return whether the address has recently had no node of this cluster} Silence does not show that. */
    boolean isGone(long now) {
        return absentAt != NONE && now - absentAt <= Streak.LIFETIME;
    }
}

package io.clusterwire.client.internal.state;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What is known about the state of a node. Other parts report evidence, and ask for verdicts. */
public final class NodeHealth {
    /** The longest backoff after a refusal, so that each new command soon gets a current answer. */
    public static final long REFUSED_DELAY = 200;

    private static final long FIRST_DELAY = 50;
    private static final long LONGEST_DELAY = 5_000;
    private static final long FIRST_EXCLUSION = 1_000;
    private static final long LONGEST_EXCLUSION = 30_000;
    private static final long SILENT_EXCLUSION = 5_000;

    /** What went wrong last; null after a reply to a caller's command. */
    private @Nullable Trouble trouble;
    /** Connections that failed in a row, without a reply to a command in between. */
    private int failures;
    /** No connection is opened before this time. */
    private long retryAt = Long.MIN_VALUE;
    /** Before this time, other nodes are preferred for reads. */
    private long excludedUntil = Long.MIN_VALUE;
    /** How often in a row it was excluded. */
    private int exclusions;
    /** Greetings in a row that took too long. */
    private int slowGreetings;

    /** A connection could not be opened, or was lost while it was in use. */
    public void connectionFailed(Trouble cause, boolean wasReady, long now, RandomGenerator random) {
        trouble = cause;
        failures++;
        long limit = Math.min(FIRST_DELAY << Math.min(failures - 1, Byte.SIZE), LONGEST_DELAY);
        long delay = wasReady && failures == 1 ? 0 : 1 + random.nextLong(limit);
        retryAt = now + (cause.isRefusal() ? Math.min(delay, REFUSED_DELAY) : delay);
    }

    /** The node has replied with a temporary error. */
    public void refused(Trouble cause) {
        trouble = cause;
    }

    /** The node is loading, or has lost its primary. */
    public void servesNoReads(long now) {
        if (excludedUntil <= now) {
            excludedUntil = now + Math.min(FIRST_EXCLUSION << Math.min(exclusions++, Byte.SIZE), LONGEST_EXCLUSION);
        }
    }

    public void silent(long now) {
        excludedUntil = Math.max(excludedUntil, now + SILENT_EXCLUSION);
    }

    public void greeted(boolean inTime) {
        slowGreetings = inTime ? 0 : slowGreetings + 1;
    }

    /** The node has answered a command. */
    public void answered(boolean ofCaller, boolean forReplicas) {
        failures = 0;
        if (ofCaller) {
            trouble = null;
        }
        if (forReplicas) {
            exclusions = 0;
        }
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

    /** {@return whether more than one connection has failed in a row} */
    public boolean isUnreachable() {
        return failures > 1;
    }

    /** {@return whether the node can be connected to, and serves reads} */
    public boolean isUsable(long now) {
        return retryAt <= now && excludedUntil <= now;
    }
}

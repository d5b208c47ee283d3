package io.clusterwire.client.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a command that makes a server close its connection from stopping the other calls for that node. A server does
 * so at a request or a reply above its buffer limits, and drops the earlier replies that it has not sent.
 *
 * <p>If a connection is closed before its retries have made progress, its first retry becomes a <em>suspect</em>. A
 * suspect is sent alone. The next connection starts with a window of one unanswered call, and each reply adds one, as
 * in the slow start of TCP. So closes that no command has caused cost a pipeline only a few round trips.
 *
 * <p>One object serves the successive shared connections at one place of a node. Any other connection has its own.
 */
public final class SlowStart {
    private static final long UNLIMITED = Integer.MAX_VALUE;
    private static final long FIRST_PAUSE = 20;
    private static final long LONGEST_PAUSE = 1_000;
    /** After this time, the retries have had their turn, and a new pipeline starts at full speed. */
    private static final long LIFETIME = 10_000;

    /** How many calls may be unanswered. */
    private long window = UNLIMITED;
    /** A suspect has been written, and is unanswered. */
    private boolean awaitsSuspect;
    /** The lowest sequence number of a call that the current connection has answered, unless it is ignored. */
    private long oldestAnswered = Long.MAX_VALUE;

    private long lostAt;

    void opened() {
        oldestAnswered = Long.MAX_VALUE;
        awaitsSuspect = false;
    }

    /** A call is written again after its reply was lost. */
    void resent(Attempts call) {
        awaitsSuspect |= isSuspect(call);
    }

    void answered(long sequence) {
        oldestAnswered = Math.min(oldestAnswered, sequence);
        window++;
        awaitsSuspect = false;
    }

    /**
     * The other side has closed the connection after its greeting.
     *
     * @param retry the first unanswered call that had lost a reply before; null if there is none
     * @param sequence the sequence number of that call
     */
    void lost(@Nullable Attempts retry, long sequence, long now) {
        lostAt = now;
        if (retry != null && (isSuspect(retry) || sequence < oldestAnswered)) {
            retry.suspicions++;
            window = 1;
        } else {
            window = UNLIMITED;
        }
    }

    /** The connection writes again after it has owed nothing. */
    void resumed(long now) {
        if (window < UNLIMITED && now - lostAt >= LIFETIME) {
            window = UNLIMITED;
        }
    }

    /** {@return whether a call has had no trouble, and the connection runs at full speed} */
    boolean ignores(@Nullable Attempts next) {
        return next == null && window >= UNLIMITED && !awaitsSuspect;
    }

    /** {@return whether a call may be written while some are unanswered} */
    boolean allows(int unanswered, @Nullable Attempts next) {
        return unanswered == 0 || (unanswered < window && !awaitsSuspect && !isSuspect(next));
    }

    private static boolean isSuspect(@Nullable Attempts call) {
        return call != null && call.suspicions > 0;
    }

    /** {@return whether a connection was closed again at a suspect, which was alone on it} */
    public static boolean closesConnections(Attempts call) {
        return call.suspicions > 1;
    }

    /**
     * {@return when to retry a call that could be sent at a time} One that closes connections leaves the next ones to
     * other calls. It may be innocent, so it gets attempts until its deadline.
     */
    public static long retryAt(Attempts call, long earliest, long deadline) {
        if (!closesConnections(call)) {
            return earliest;
        }
        long pause = Math.min(FIRST_PAUSE << Math.min(call.suspicions - 2, Byte.SIZE), LONGEST_PAUSE);
        return earliest + Math.max(0, Math.min(pause, deadline / 2 - earliest / 2));
    }
}

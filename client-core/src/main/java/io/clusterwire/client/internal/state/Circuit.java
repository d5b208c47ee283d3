package io.clusterwire.client.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link CircuitBreaker} for the commands of one {@link Purpose}: their recent failures, and their probe.
 *
 * @param <C> the type of the calls, of which this class keeps only the identity
 */
public final class Circuit<C> {
    /** How a timely reply compares with the usual timeout of the client. */
    public enum Speed {
        FAST,
        SLOW,
        /** It took longer, but the command may have blocked. */
        UNKNOWN
    }

    private final Streak errors = new Streak();
    private final Streak lateReplies = new Streak();

    /** Whether the last error says that the node still serves reads. */
    private boolean refusesOnlyWrites;
    /** The milliseconds that the last late reply took, or a quicker one since then. */
    private long latency;

    private @Nullable C probe;

    /** The node has refused a command, or has had no working connection from {@code since} on. */
    void failed(boolean onlyWrites, long since, long now) {
        errors.add(since, now);
        refusesOnlyWrites = onlyWrites;
    }

    /** A reply took longer than the timeout of its call. Errors before that now count as a delay. */
    void answeredLate(boolean isRead, long millis, long now) {
        lateReplies.add(isExempt(isRead) ? now : errors.since(now), now);
        latency = millis;
    }

    /** The node does not refuse commands like this one any more. */
    void endErrors(boolean isRead) {
        if (!isExempt(isRead)) {
            errors.end();
            refusesOnlyWrites = false;
        }
    }

    /** The node has answered a call within its timeout, after this many milliseconds. */
    void answeredWithin(long millis) {
        latency = Math.min(latency, millis);
    }

    /** The node has executed a command within its timeout. */
    void served(boolean isRead, long millis, Speed speed, long now) {
        endErrors(isRead);
        answeredWithin(millis);
        if (speed == Speed.FAST) {
            lateReplies.end();
        } else if (speed == Speed.SLOW && lateReplies.isActive(now)) {
            // A call with a long timeout of its own must not hide that the replies are too late for the others.
            lateReplies.add(now, now);
        }
    }

    /** {@return whether the errors do not concern a call} Its reply then says nothing about their end. */
    private boolean isExempt(boolean isRead) {
        return refusesOnlyWrites && isRead;
    }

    void outdate() {
        errors.outdate();
        lateReplies.outdate();
    }

    /** {@return whether a call would have got an error, or a reply after its deadline, when the node was last tried} */
    public boolean fails(boolean isRead, long deadline, long startedAt, long now) {
        return (errors.lasts(now) && !isExempt(isRead)) || (lateReplies.lasts(now) && deadline <= startedAt + latency);
    }

    boolean keepsFailing(long now) {
        return errors.lasts(now) || lateReplies.lasts(now);
    }

    /** {@return whether the last failure still describes the node} */
    public boolean hasCurrentFailure(long now) {
        return errors.isCurrent(now) || lateReplies.isCurrent(now);
    }

    /** {@return the time of the last error or late reply} */
    public long lastFailureAt() {
        return Math.max(errors.lastAt(), lateReplies.lastAt());
    }

    /** Makes an accepted call the probe, unless there are failures that do not concern it. */
    void admit(C call, boolean isConcerned, long now) {
        if (isConcerned || !keepsFailing(now)) {
            probe = call;
        }
    }

    /** {@return the last call that was accepted; null after its end} */
    public @Nullable C probe() {
        return probe;
    }

    void release(C call) {
        if (probe == call) {
            probe = null;
        }
    }
}

package io.clusterwire.client.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * How a node has lately served the commands of one {@link Purpose}, and which call waits to find out more. Only failing
 * fast reads this state. It is apart from {@link NodeHealth}, so that the option changes no limit of {@link Admission}.
 *
 * @param <C> the type of the calls, of which this class keeps only the identity
 */
public final class Service<C> {
    private final Streak errors = new Streak();
    private final Streak lateReplies = new Streak();

    /** Whether the last error says that the node still serves reads. */
    private boolean refusesOnlyWrites;
    /** The milliseconds that the last late reply took, or a quicker one since then. */
    private long latency;

    private @Nullable C probe;

    /** The node has refused a command, or has had no working connection from {@code since} on. */
    public void failed(boolean onlyWrites, long since, long now) {
        errors.add(since, now);
        refusesOnlyWrites = onlyWrites;
    }

    /** A reply took longer than the timeout of its call. Errors before that now count as a delay. */
    public void answeredLate(boolean isRead, long millis, long now) {
        lateReplies.add(isExempt(isRead) ? now : errors.since(now), now);
        latency = millis;
    }

    /** The node does not refuse commands like this one any more. */
    public void endErrors(boolean isRead) {
        if (!isExempt(isRead)) {
            errors.end();
            refusesOnlyWrites = false;
        }
    }

    /** The node has answered a call within its timeout, after this many milliseconds. */
    public void answeredWithin(long millis) {
        latency = Math.min(latency, millis);
    }

    /** A reply was in time for its own call, but too late for the usual timeout. That starts no streak. */
    public void continueLateReplies(long now) {
        if (lateReplies.isActive(now)) {
            lateReplies.add(now, now);
        }
    }

    public void endLateReplies() {
        lateReplies.end();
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
    boolean hasCurrentFailure(long now) {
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

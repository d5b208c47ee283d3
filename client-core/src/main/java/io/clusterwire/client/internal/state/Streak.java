package io.clusterwire.client.internal.state;

/** Failures in a row, without a success in between. */
final class Streak {
    /** A failure is ignored after this time. A node that is needed is retried sooner, so a lasting one stays known. */
    static final long LIFETIME = NodeHealth.LONGEST_DELAY + NodeHealth.UNAVAILABLE_AFTER;

    /** For this time, a failure is a reason to fail fast. It is below the two seconds of the guarantee. */
    static final long CURRENT_FOR = 1_500;

    private static final long NONE = Long.MIN_VALUE;

    private long firstAt = NONE;
    private long lastAt = NONE;
    private boolean isOutdated;

    /** Adds a failure that began at {@code since}. */
    void add(long since, long now) {
        firstAt = isActive(now) ? Math.min(firstAt, since) : since;
        lastAt = now;
        isOutdated = false;
    }

    /** The failures may be over, but the next one continues the streak. */
    void outdate() {
        isOutdated = true;
    }

    /** {@return whether the last failure still describes the node} */
    boolean isCurrent(long now) {
        return isCurrent(NONE, now);
    }

    /** The same if the node could not be tried again before {@code retryAt}. */
    boolean isCurrent(long retryAt, long now) {
        return isActive(now) && !isOutdated && now <= Math.max(lastAt, retryAt) + CURRENT_FOR;
    }

    void end() {
        firstAt = NONE;
    }

    boolean isActive(long now) {
        return firstAt != NONE && now - lastAt <= LIFETIME;
    }

    /** {@return the time of the first failure; {@code now} if there is none} */
    long since(long now) {
        return isActive(now) ? firstAt : now;
    }

    long lastAt() {
        return lastAt;
    }

    /** {@return whether failures have recurred for a second} One failure and a second without calls is not enough. */
    boolean lasts(long now) {
        return isActive(now) && lastAt - firstAt >= NodeHealth.UNAVAILABLE_AFTER;
    }
}

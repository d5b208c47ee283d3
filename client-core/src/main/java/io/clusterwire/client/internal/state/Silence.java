package io.clusterwire.client.internal.state;

/** The time since a connection last made progress, and what has been concluded from it. Progress ends all of that. */
public final class Silence {
    /** Silence in the middle of a pipeline after which the server may have stalled, and needs further bytes. */
    public static final long STALL = 100;

    private static final long NONE = Long.MIN_VALUE;

    private final NodeHealth health;
    private long since;
    private long givenUpAt = NONE;
    private long probedAt = NONE;
    private boolean isOverdue;
    private boolean nodeAnswers;
    private boolean mayStall;

    Silence(NodeHealth health) {
        this.health = health;
    }

    /** The connection has made progress, or has begun to owe a reply. */
    public void restart(long now) {
        since = now;
        givenUpAt = NONE;
        probedAt = NONE;
        nodeAnswers = false;
        setOverdue(false);
    }

    /** The connection has ended. */
    public void end(long now) {
        if (isOverdue) {
            health.stayedSilent(since, now);
        }
        setOverdue(false);
    }

    public void setOverdue(boolean overdue) {
        if (overdue != isOverdue) {
            isOverdue = overdue;
            health.countOverdue(overdue ? 1 : -1);
        }
    }

    /** Sets whether the server has answered a part of the pipeline, and has been sent nothing since. */
    public void setMayStall(boolean value) {
        mayStall = value;
    }

    public boolean mayStall() {
        return mayStall;
    }

    public boolean isOverdue() {
        return isOverdue;
    }

    public long since() {
        return since;
    }

    /** {@return whether the time at which the connection is closed has been set} */
    public boolean hasLimit() {
        return givenUpAt != NONE;
    }

    public void limit(long time) {
        givenUpAt = time;
    }

    public boolean isOver(long now) {
        return hasLimit() && now >= givenUpAt;
    }

    /** Returns true once: the node is then asked for a sign of life on another connection. */
    public boolean claimProbe(long now) {
        boolean isFirst = probedAt == NONE;
        probedAt = isFirst ? now : probedAt;
        return isFirst;
    }

    public long probedAt() {
        return probedAt;
    }

    /** The node has answered the probe that was sent at a time. */
    public void answered(long sentAt) {
        nodeAnswers |= sentAt == probedAt;
    }

    public boolean nodeAnswers() {
        return nodeAnswers;
    }
}

package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.state.CallList;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Timer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Commands of one slot that wait for others of the same slot, in the order in which they were submitted. Part of {@link SlotOrder}. */
final class SlotQueue extends Timer implements Timer.Action {
    private final Consumer<SlotQueue> wake;
    int slot;

    /** Unanswered writes that are a {@linkplain CoreCall#isBarrier barrier}. */
    private int writeBarriers;

    /** The same for reads. They stop only writes. */
    private int readBarriers;

    /** Unanswered writes and reads whose keys are in the {@link KeyGroups}. */
    private int writeGroups;

    private int readGroups;

    /** Until this time, the slot counts as migrating. */
    long migratesUntil = Long.MIN_VALUE;

    /** A command was refused, or the slot changed its owner: nothing is sent before all commands on their way have been answered. */
    boolean held;

    /** When {@link #held}, the earliest time to send again. */
    long retryAt;

    /** When {@link #held}, what has been executed since; null for nothing. */
    @Nullable
    ExecutedCommands effects;

    /** The {@link CoreCall#connectionKey} of the commands on their way. */
    @Nullable
    Object connectionKey;

    /** The queue waits for {@link SlotOrder#run}. */
    boolean awake;

    final CallList waiting = new CallList();

    SlotQueue(Consumer<SlotQueue> wake) {
        this.wake = wake;
    }

    /** Whether a command has to wait until another one has been answered. */
    boolean isBlocked(CoreCall call) {
        return held || writeBarriers > 0 || (readBarriers > 0 && !call.traits().isRead());
    }

    /** Whether a command with several keys is unanswered, and it or a new command writes. */
    boolean hasGroupsFor(CoreCall call) {
        return writeGroups > 0 || (readGroups > 0 && !call.traits().isRead());
    }

    boolean isUnused() {
        return !held
                && waiting.first() == null
                && connectionKey == null
                && writeBarriers + readBarriers + writeGroups + readGroups == 0;
    }

    /** Counts an unanswered barrier with a change of 1, and removes it with -1. */
    void countBarrier(CoreCall call, int change) {
        if (call.isBarrier()) {
            if (call.traits().isRead()) {
                readBarriers += change;
            } else {
                writeBarriers += change;
            }
        }
    }

    void countGroup(CoreCall call, int change) {
        if (call.traits().isRead()) {
            readGroups += change;
        } else {
            writeGroups += change;
        }
    }

    @Override
    public void due() {
        wake.accept(this);
    }
}

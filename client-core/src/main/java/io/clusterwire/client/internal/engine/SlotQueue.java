package io.clusterwire.client.internal.engine;

import org.jspecify.annotations.Nullable;

/** Commands of one slot that wait for others of the same slot, in the order in which they were submitted. Part of {@link SlotOrder}. */
final class SlotQueue extends Timer {
    private final SlotOrder order;
    int slot;

    /** Unanswered writes that are a {@link Call#barrier}. */
    private int writeBarriers;

    /** The same for reads. They stop only writes. */
    private int readBarriers;

    /** A command was refused, or the slot changed its owner: nothing is sent before all commands on their way have been answered. */
    boolean held;

    /** When {@link #held}, the earliest time to send again. */
    long retryAt;

    /** When {@link #held}, what has been executed since; null for nothing. */
    @Nullable
    Effects effects;

    /** The {@link Call#lane} of the commands on their way. */
    @Nullable
    Object lane;

    /** The queue waits for {@link SlotOrder#run}. */
    boolean awake;

    private @Nullable Call first;
    private @Nullable Call last;
    /** The last refused command that came back into the queue. The next one belongs near it. */
    private @Nullable Call returned;

    SlotQueue(SlotOrder order) {
        this.order = order;
    }

    @Nullable
    Call first() {
        return first;
    }

    /** Whether a command has to wait until another one has been answered. */
    boolean isBlocked(Call call) {
        return held || writeBarriers > 0 || (readBarriers > 0 && !call.read);
    }

    boolean isUnused() {
        return !held && first == null && lane == null && writeBarriers + readBarriers == 0;
    }

    /** A command is on its way, or not any more. */
    void countBarrier(Call call, int change) {
        if (call.barrier) {
            if (call.read) {
                readBarriers += change;
            } else {
                writeBarriers += change;
            }
        }
    }

    /** Inserts a command by its sequence number. New commands have the highest one, refused ones come back in nearly the old order. */
    void insert(Call call) {
        Call before = last;
        if (before != null && before.sequence > call.sequence) {
            before = predecessor(call);
            returned = call;
        }
        Call after = before == null ? first : before.next;
        call.previous = before;
        call.next = after;
        if (before == null) {
            first = call;
        } else {
            before.next = call;
        }
        if (after == null) {
            last = call;
        } else {
            after.previous = call;
        }
        call.state = Call.State.QUEUED;
    }

    private @Nullable Call predecessor(Call call) {
        Call before = returned;
        while (before != null && before.sequence > call.sequence) {
            before = before.previous;
        }
        Call after = before == null ? first : before.next;
        while (after != null && after.sequence < call.sequence) {
            before = after;
            after = after.next;
        }
        return before;
    }

    void remove(Call call) {
        if (returned == call) {
            returned = call.previous;
        }
        Call before = call.previous;
        Call after = call.next;
        if (before == null) {
            first = after;
        } else {
            before.next = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.previous = before;
        }
        call.previous = null;
        call.next = null;
        call.state = Call.State.LOOSE;
    }

    @Override
    void due() {
        order.wake(this);
    }
}

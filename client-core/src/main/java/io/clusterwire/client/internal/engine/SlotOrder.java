package io.clusterwire.client.internal.engine;

import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.slot.SlotHash;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the commands of each slot in the order in which they were submitted, whatever servers refuse or redirect.
 *
 * <ul>
 *   <li>The commands of a slot that are on their way use one connection. One that needs another connection waits.
 *   <li>After a refused command, a lost connection or a change of the owner, the slot is held: nothing is sent until
 *       all commands on their way have been answered. Then the refused ones are sent in their original order.
 *   <li>A refused command fails if a later one that conflicts with it was executed meanwhile, or may have been.
 *   <li>To make that rare, nothing is sent after an unanswered {@link Call#barrier}. Reads do not wait for reads.
 * </ul>
 *
 * <p>A command <em>enters</em> before it is sent and <em>leaves</em> when it has been answered, or is <em>refused</em>
 * and waits again. Waiting commands move only in {@link #run}. Commands without a slot have one more queue.
 */
final class SlotOrder {
    private final Timers timers;
    private final CommandParser parser;
    private final Consumer<Call> send;
    private final Consumer<Call> overtaken;
    // By slot + 1.
    private final int[] unanswered = new int[SlotHash.SLOT_COUNT + 1];
    private final @Nullable SlotQueue[] queues = new SlotQueue[SlotHash.SLOT_COUNT + 1];

    private final ArrayDeque<SlotQueue> awake = new ArrayDeque<>();
    /** Queues that no slot needs at present. */
    private final ArrayDeque<SlotQueue> spare = new ArrayDeque<>();

    /**
     * @param send takes a command that has waited, and has entered now
     * @param overtaken takes a command that has been removed because it must not be sent again
     */
    SlotOrder(Timers timers, CommandParser parser, Consumer<Call> send, Consumer<Call> overtaken) {
        this.timers = timers;
        this.parser = parser;
        this.send = send;
        this.overtaken = overtaken;
    }

    /** {@return whether the command may be sent now; if not, it waits} */
    boolean enter(Call call) {
        if (queues[call.slot + 1] == null && !call.barrier && call.lane() == null) {
            unanswered[call.slot + 1]++;
            return true;
        }
        SlotQueue queue = queue(call.slot);
        if (queue.first() != null || isBlocked(queue, call)) {
            queue.insert(call);
            return false;
        }
        admit(queue, call);
        return true;
    }

    private boolean isBlocked(SlotQueue queue, Call call) {
        return queue.isBlocked(call) || (unanswered[call.slot + 1] > 0 && queue.lane != call.lane());
    }

    private void admit(SlotQueue queue, Call call) {
        queue.lane = call.lane();
        queue.countBarrier(call, 1);
        unanswered[call.slot + 1]++;
    }

    /** A command that had left holds its slot until it leaves again. */
    void reenter(Call call) {
        call.ordered = true;
        admit(hold(call.slot, timers.now()), call);
    }

    /** A command on its way was executed, or may have been. */
    void executed(Call call) {
        SlotQueue queue = queues[call.slot + 1];
        if (queue != null && queue.held) {
            if (queue.effects == null) {
                queue.effects = new Effects();
            }
            queue.effects.add(call, parser.footprint(call.command()));
        }
    }

    /** The command has no place in the order any more: it has been answered, will never be, or blocks. */
    void leave(Call call) {
        call.ordered = false;
        SlotQueue queue = queues[call.slot + 1];
        if (queue == null) {
            unanswered[call.slot + 1]--;
            return;
        }
        if (call.state == Call.State.QUEUED) {
            queue.remove(call);
        } else {
            unanswered[call.slot + 1]--;
            queue.countBarrier(call, -1);
        }
        wake(queue);
    }

    /**
     * The command waits to be sent again.
     *
     * @param retryAt the earliest time; {@link Timers#NEVER} to wait for {@link #wakeAll}
     */
    void refuse(Call call, long retryAt) {
        SlotQueue queue = hold(call.slot, retryAt);
        unanswered[call.slot + 1]--;
        queue.countBarrier(call, -1);
        queue.insert(call);
        wake(queue);
    }

    /** Lets new commands of a slot wait until all commands on their way have been answered. */
    void hold(int slot) {
        if (unanswered[slot + 1] > 0) {
            hold(slot, timers.now());
        }
    }

    private SlotQueue hold(int slot, long retryAt) {
        SlotQueue queue = queue(slot);
        queue.retryAt = queue.held ? Math.max(queue.retryAt, retryAt) : retryAt;
        queue.held = true;
        return queue;
    }

    /** Lets the commands of held slots go as soon as those on their way have been answered, without further delay. */
    void wakeAll() {
        for (SlotQueue queue : queues) {
            if (queue != null && queue.held) {
                queue.retryAt = timers.now();
                wake(queue);
            }
        }
    }

    void wake(SlotQueue queue) {
        if (!queue.awake) {
            queue.awake = true;
            awake.add(queue);
        }
    }

    /** Sends the waiting commands whose turn has come. Returns whether any queue had changed. */
    boolean run() {
        if (awake.isEmpty()) {
            return false;
        }
        for (SlotQueue queue = awake.poll(); queue != null; queue = awake.poll()) {
            queue.awake = false;
            if (!queue.held || release(queue)) {
                sendNext(queue);
            }
        }
        return true;
    }

    private boolean release(SlotQueue queue) {
        if (unanswered[queue.slot + 1] > 0) {
            return false;
        }
        failOvertaken(queue);
        Call first = queue.first();
        if (first != null && queue.retryAt > timers.now()) {
            timers.schedule(queue, queue.retryAt);
            return false;
        }
        if (first != null) {
            // A refusal may end between two commands, so the first one goes alone.
            first.barrier |= first.isDoubtful();
        }
        queue.held = false;
        return true;
    }

    private void failOvertaken(SlotQueue queue) {
        Effects effects = queue.effects;
        queue.effects = null;
        Call call = queue.first();
        while (effects != null && call != null && effects.hasLaterThan(call)) {
            Call next = call.next;
            if (effects.overtakes(call, parser.footprint(call.command()))) {
                leave(call);
                overtaken.accept(call);
            }
            call = next;
        }
    }

    private void sendNext(SlotQueue queue) {
        for (Call call = queue.first(); call != null && !isBlocked(queue, call); call = queue.first()) {
            queue.remove(call);
            admit(queue, call);
            send.accept(call);
        }
        if (unanswered[queue.slot + 1] == 0) {
            queue.lane = null;
        }
        if (queue.isUnused() && !queue.awake) {
            timers.cancel(queue);
            queues[queue.slot + 1] = null;
            spare.push(queue);
        }
    }

    private SlotQueue queue(int slot) {
        SlotQueue queue = queues[slot + 1];
        if (queue == null) {
            queue = spare.isEmpty() ? new SlotQueue(this) : spare.pop();
            queue.slot = slot;
            queues[slot + 1] = queue;
        }
        return queue;
    }
}

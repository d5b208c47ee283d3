package io.clusterwire.client.internal.send;

import io.clusterwire.client.ReadRule;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.state.CallState;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.slot.SlotHash;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the commands of each slot in the order in which they were submitted, whatever servers refuse or redirect.
 *
 * <ul>
 *   <li>The commands of a slot that are on their way use one connection. One that needs another connection waits.
 *   <li>After a refused command, a lost connection or a change of the owner, the slot is held: nothing is sent until
 *       all commands on their way have been answered. Then the refused ones are sent in their original order.
 *   <li>A refused command fails if a later one that conflicts with it was executed meanwhile, or may have been.
 *   <li>To make that rare, nothing is sent after an unanswered {@linkplain CoreCall#isBarrier barrier}. Reads do
 *       not wait for reads.
 * </ul>
 *
 * <p>A migration can start at any time. Its source then refuses a command if one of the keys is missing, and that key
 * stays missing. A later command that names all these keys is refused too, and one that names none of them does not
 * conflict. So a command waits for one with several keys only if it names a part of them, or has no known keys. At the
 * target, keys arrive between two commands, and so they do at the source when the migration is cancelled. While a slot
 * is known to migrate, each command with several keys is therefore a barrier.
 *
 * <p>The caller of an <em>awaited</em> command submits nothing until its end, so all later commands are those of other
 * callers. They do not wait for its keys, and cannot overtake it. It waits for earlier commands as any other does. It
 * takes a place only behind unanswered ones, which it could overtake. If its caller goes on while it may still be
 * executed, it must take a place, with {@link #follow} or {@link #reenter}.
 *
 * <p>A command <em>enters</em> before it is sent and <em>leaves</em> when it has been answered, or is <em>refused</em>
 * and waits again. Waiting commands move only in {@link #run}. Commands without a slot have one more queue.
 */
public final class SlotOrder {
    /** For this time after ASK or TRYAGAIN, a slot counts as migrating. */
    private static final long MIGRATION_TIME = 1_000;

    private final Timers timers;
    private final CommandParser parser;
    private final KeyGroups groups = new KeyGroups();

    // By slot + 1.
    private final int[] unanswered = new int[SlotHash.SLOT_COUNT + 1];
    private final @Nullable SlotQueue[] queues = new SlotQueue[SlotHash.SLOT_COUNT + 1];

    private final ArrayDeque<SlotQueue> awake = new ArrayDeque<>();
    /** Queues that no slot needs at present. */
    private final ArrayDeque<SlotQueue> spare = new ArrayDeque<>();

    /**
     * Takes the commands that stop waiting. Re-entry is safe: it only marks queues, and {@link #run} reads each anew.
     */
    public interface Outlet {
        /** The command has entered now. */
        void send(CoreCall call);

        /** The command has been removed, because it must not be sent again. */
        void overtaken(CoreCall call);
    }

    public SlotOrder(Timers timers, CommandParser parser) {
        this.timers = timers;
        this.parser = parser;
    }

    /** {@return whether the command may be sent now; if not, it waits} */
    public boolean enter(CoreCall call) {
        if (queues[call.slot() + 1] == null
                && unanswered[call.slot() + 1] == 0
                && call.traits().isAwaited()) {
            call.goWithoutPlace();
            return true;
        }
        if (queues[call.slot() + 1] == null
                && !call.isBarrier()
                && call.connectionKey() == null
                && !protectsKeys(call)) {
            unanswered[call.slot() + 1]++;
            return true;
        }
        SlotQueue queue = queue(call.slot());
        if (queue.waiting.first() != null || isBlocked(queue, call)) {
            queue.waiting.insert(call);
            return false;
        }
        admit(queue, call);
        return true;
    }

    /** {@return whether a new read for a replica would wait for an earlier command to the primary} */
    boolean waitsForPrimary(CoreCall read) {
        SlotQueue queue = queues[read.slot() + 1];
        Object key = queue == null ? null : queue.connectionKey;
        boolean isAtPrimary = key != ReadRule.REPLICA_PREFERRED && !(key instanceof Node);
        CoreCall next = nextWaiting(read.slot());
        return read.isOrdered()
                && ((unanswered[read.slot() + 1] > 0 && isAtPrimary) || (next != null && !next.mayUseReplica()));
    }

    /** {@return whether a new call would wait for an earlier command of its slot} */
    boolean wouldWait(CoreCall call) {
        if (!call.isOrdered()) {
            return false;
        }
        SlotQueue queue = queues[call.slot() + 1];
        return queue == null
                ? unanswered[call.slot() + 1] > 0 && call.connectionKey() != null
                : queue.waiting.first() != null || isBlocked(queue, call);
    }

    /** {@return whether later commands wait if they name only a part of the keys of a command} */
    private boolean protectsKeys(CoreCall call) {
        return call.traits().mayHaveSeveralKeys()
                && !call.traits().isAwaited()
                && call.keys(parser).count() > 1;
    }

    private boolean isBlocked(SlotQueue queue, CoreCall call) {
        return queue.isBlocked(call)
                || (unanswered[call.slot() + 1] > 0 && queue.connectionKey != call.connectionKey())
                || (queue.hasGroupsFor(call)
                        && (call.keys(parser).count() == 0 || groups.splits(call, call.keys(parser))));
    }

    private void admit(SlotQueue queue, CoreCall call) {
        // The commands on their way to a replica are reads, which cannot overtake each other.
        if (call.traits().isAwaited() && (unanswered[call.slot() + 1] == 0 || call.mayUseReplica())) {
            call.goWithoutPlace();
            wake(queue); // It may be unused now.
        } else {
            place(queue, call);
        }
    }

    private void place(SlotQueue queue, CoreCall call) {
        queue.connectionKey = call.connectionKey();
        // A session must not go on after a refused command, whatever keys the next one has.
        if (protectsKeys(call)
                && (call.asked() != null
                        || queue.migratesUntil > timers.now()
                        || call.session() != null
                        || !groups.hasRoom(call.keys(parser)))) {
            call.makeBarrier(true);
        }
        count(queue, call, 1);
    }

    /** Counts a command as unanswered with a change of 1, and removes it with -1. */
    private void count(SlotQueue queue, CoreCall call, int change) {
        unanswered[call.slot() + 1] += change;
        queue.countBarrier(call, change);
        if (!call.isBarrier() && protectsKeys(call)) {
            queue.countGroup(call, change);
            groups.count(call, call.keys(parser), change);
        }
    }

    /** Puts a command into the order after {@link #leave}, or one without a place. Its slot is held until it leaves. */
    public void reenter(CoreCall call) {
        call.keepOrder(true);
        place(hold(call.slot(), timers.now()), call);
    }

    /**
     * Gives a place to a command on its way to the primary of its slot. Later commands may follow on its connection.
     */
    public void follow(CoreCall call) {
        SlotQueue queue = queue(call.slot());
        if (unanswered[call.slot() + 1] > 0 && queue.connectionKey != call.connectionKey()) {
            reenter(call);
        } else {
            call.keepOrder(true);
            place(queue, call);
        }
    }

    /** A command on its way was executed, or may have been. */
    public void executed(CoreCall call) {
        SlotQueue queue = queues[call.slot() + 1];
        if (queue != null && queue.held) {
            if (queue.effects == null) {
                queue.effects = new ExecutedCommands();
            }
            queue.effects.add(call, parser.footprint(call.command()));
        }
    }

    /** The command has no place in the order any more: it has been answered, will never be, or blocks. */
    public void leave(CoreCall call) {
        boolean hadPlace = !call.isWithoutPlace();
        call.keepOrder(false);
        if (!hadPlace) {
            return;
        }
        SlotQueue queue = queues[call.slot() + 1];
        if (queue == null) {
            unanswered[call.slot() + 1]--;
            return;
        }
        if (call.state() == CallState.QUEUED) {
            queue.waiting.remove(call);
        } else {
            count(queue, call, -1);
        }
        wake(queue);
    }

    /**
     * The command waits to be sent again.
     *
     * @param retryAt the earliest time; {@link Timers#NEVER} to wait for {@link #wakeAll}
     */
    public void refuse(CoreCall call, long retryAt) {
        SlotQueue queue = hold(call.slot(), retryAt);
        count(queue, call, -1);
        if (call.attempts().hasMetMigration()) {
            queue.migratesUntil = timers.now() + MIGRATION_TIME;
        }
        queue.waiting.insert(call);
        wake(queue);
    }

    /** {@return the next command that waits for the unanswered ones of a slot; null for none} */
    public @Nullable CoreCall nextWaiting(int slot) {
        SlotQueue queue = queues[slot + 1];
        return queue == null ? null : queue.waiting.first();
    }

    /** Lets new commands of a slot wait until all commands on their way have been answered. */
    public void hold(int slot) {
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

    private void wake(SlotQueue queue) {
        if (!queue.awake) {
            queue.awake = true;
            awake.add(queue);
        }
    }

    /** Sends the waiting commands whose turn has come. Returns whether any queue had changed. */
    public boolean run(Outlet outlet) {
        if (awake.isEmpty()) {
            return false;
        }
        for (SlotQueue queue = awake.poll(); queue != null; queue = awake.poll()) {
            queue.awake = false;
            if (!queue.held || release(queue, outlet)) {
                sendNext(queue, outlet);
            }
        }
        return true;
    }

    private boolean release(SlotQueue queue, Outlet outlet) {
        if (unanswered[queue.slot + 1] > 0) {
            return false;
        }
        failOvertaken(queue, outlet);
        CoreCall first = queue.waiting.first();
        if (first != null && queue.retryAt > timers.now()) {
            timers.schedule(queue, queue.retryAt);
            return false;
        }
        if (first != null) {
            // A refusal may end between two commands, so the first one goes alone.
            first.makeBarrier(first.isBarrier() || first.isLikelyRefused());
        }
        queue.held = false;
        return true;
    }

    private void failOvertaken(SlotQueue queue, Outlet outlet) {
        ExecutedCommands effects = queue.effects;
        queue.effects = null;
        CoreCall call = queue.waiting.first();
        while (effects != null && call != null && effects.hasLaterThan(call)) {
            CoreCall next = queue.waiting.after(call);
            if (!call.traits().isAwaited() && effects.overtakes(call, parser.footprint(call.command()))) {
                leave(call);
                outlet.overtaken(call);
            }
            call = next;
        }
    }

    private void sendNext(SlotQueue queue, Outlet outlet) {
        for (CoreCall call = queue.waiting.first();
                call != null && !isBlocked(queue, call);
                call = queue.waiting.first()) {
            queue.waiting.remove(call);
            admit(queue, call);
            outlet.send(call);
        }
        if (unanswered[queue.slot + 1] == 0) {
            queue.connectionKey = null;
        }
        if (queue.isUnused() && queue.migratesUntil > timers.now()) {
            timers.schedule(queue, queue.migratesUntil);
        } else if (queue.isUnused() && !queue.awake) {
            timers.cancel(queue);
            queues[queue.slot + 1] = null;
            spare.push(queue);
        }
    }

    private SlotQueue queue(int slot) {
        SlotQueue queue = queues[slot + 1];
        if (queue == null) {
            queue = spare.isEmpty() ? new SlotQueue(this::wake) : spare.pop();
            queue.slot = slot;
            queues[slot + 1] = queue;
        }
        return queue;
    }
}

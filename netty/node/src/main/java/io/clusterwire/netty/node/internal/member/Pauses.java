package io.clusterwire.netty.node.internal.member;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which requests wait, and the clients that wait. A waiting request is a reason too: no later write to
 * its slot overtakes it, and no later change of a slot overtakes a waiting change of that slot.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure ends a pause too.
public final class Pauses {
    /** A client whose next request waits. */
    public interface Waiter {
        void resume();
    }

    /** What CLIENT PAUSE stops, in ascending order. */
    public enum Mode {
        NONE,
        WRITE,
        ALL
    }

    private record Hold(int slot, CompletionStage<?> until) {}

    /** In place of a slot. */
    public static final int ALL_SLOTS = -1;

    private final EventLoop loop;
    private final Executor later;
    private final Set<Waiter> waiting = new LinkedHashSet<>();
    /** The slots whose writes wait, once for each reason. */
    private final List<Hold> held = new ArrayList<>();
    /** The ends of the MIGRATE commands that are running. */
    private final List<CompletableFuture<?>> transfers = new ArrayList<>();

    /** The CLIENT PAUSE commands that wait for transfers. Each is complete when it has run or is cancelled. */
    private final List<CompletableFuture<Boolean>> plannedPauses = new ArrayList<>();
    /** The slots of the writes that wait. */
    private final Set<Integer> queuedSlots = new HashSet<>();
    /** The slots of the changes that wait for their turn. */
    private final Set<Integer> queuedChanges = new HashSet<>();
    /** The slots of the changes that wait for a commit or for the replicas. */
    private final List<Integer> runningChanges = new ArrayList<>();

    private boolean isResumePlanned;
    private boolean isFailingOver;
    private Mode mode = Mode.NONE;
    private @Nullable ScheduledFuture<?> modeEnd;

    Pauses(EventLoop loop, Executor later) {
        this.loop = loop;
        this.later = later;
    }

    /** Executes {@link NodeCore.Event#PAUSE}. The core ends each pause that it starts, so no clock is compared here. */
    void failOver(long until) {
        isFailingOver = until != 0;
        planResume();
    }

    /** Makes the writes to a slot wait, and those without keys. */
    public void hold(int slot, CompletionStage<?> until) {
        Hold hold = new Hold(slot, until);
        held.add(hold);
        until.whenComplete((result, failure) -> later.execute(() -> {
            held.remove(hold);
            resume();
        }));
    }

    /** A {@link #hold} for a MIGRATE, which deletes keys until it ends. */
    public void transfer(int slot, CompletableFuture<?> until) {
        transfers.add(until);
        until.whenComplete((result, failure) -> later.execute(() -> transfers.removeIf(CompletableFuture::isDone)));
        hold(slot, until);
    }

    /**
     * Returns a stage that completes normally when the present {@link #transfer}s have ended, null if there are none.
     */
    public @Nullable CompletionStage<Boolean> endOfTransfers() {
        return transfers.isEmpty()
                ? null
                : CompletableFuture.allOf(transfers.toArray(CompletableFuture<?>[]::new))
                        .handle((result, failure) -> true);
    }

    /** Makes further changes of a slot wait until the present one has run. */
    public void change(int slot, CompletionStage<?> until) {
        runningChanges.add(slot);
        until.whenComplete((result, failure) -> later.execute(() -> {
            runningChanges.remove(Integer.valueOf(slot));
            resume();
        }));
    }

    /**
     * Stops writes for a CLIENT PAUSE that has to wait. Complete the result before the pause begins; if it is complete
     * by then, CLIENT UNPAUSE has come in between.
     */
    public CompletableFuture<Boolean> planPause() {
        CompletableFuture<Boolean> planned = new CompletableFuture<>();
        plannedPauses.removeIf(CompletableFuture::isDone);
        plannedPauses.add(planned);
        hold(ALL_SLOTS, planned);
        return planned;
    }

    /** Returns the end of a {@link #hold} of exactly this slot, null if there is none. */
    public @Nullable CompletionStage<?> holdOf(int slot) {
        for (int i = 0; i < held.size(); i++) {
            if (held.get(i).slot == slot) {
                return held.get(i).until;
            }
        }
        return null;
    }

    /** CLIENT PAUSE. As at servers, a second pause neither shortens nor weakens the first. */
    public void pauseClients(Mode wanted, long millis) {
        mode = mode == Mode.ALL ? mode : wanted;
        if (modeEnd == null || modeEnd.getDelay(TimeUnit.MILLISECONDS) < millis) {
            cancelTimer();
            modeEnd = loop.schedule(this::endPause, millis, TimeUnit.MILLISECONDS);
        }
    }

    public void unpauseClients() {
        plannedPauses.forEach(planned -> planned.complete(false));
        endPause();
    }

    private void endPause() {
        cancelTimer();
        mode = Mode.NONE;
        planResume();
    }

    void cancelTimer() {
        if (modeEnd != null) {
            modeEnd.cancel(false);
            modeEnd = null;
        }
    }

    public boolean isFailingOver() {
        return isFailingOver;
    }

    public Mode mode() {
        return mode;
    }

    /** Whether a write to a slot has to wait. */
    public boolean stopsWrite(int slot) {
        return isFailingOver
                || mode != Mode.NONE
                || (!held.isEmpty() && (slot == ALL_SLOTS || holdOf(slot) != null || holdOf(ALL_SLOTS) != null))
                || overlaps(queuedSlots, slot);
    }

    /** Whether a change of a slot has to wait for an earlier one. As at servers, CLIENT PAUSE stops only SETSLOT. */
    public boolean stopsChange(int slot) {
        return overlaps(runningChanges, slot) || (mode == Mode.NONE && overlaps(queuedChanges, slot));
    }

    private static boolean overlaps(Collection<Integer> slots, int slot) {
        return !slots.isEmpty() && (slot == ALL_SLOTS || slots.contains(slot) || slots.contains(ALL_SLOTS));
    }

    public void await(Waiter client) {
        waiting.add(client);
    }

    /** The request that is about to {@link #await} writes to this slot. */
    public void queueWrite(int slot) {
        queuedSlots.add(slot);
    }

    /** The request that is about to {@link #await} changes this slot. */
    public void queueChange(int slot) {
        queuedChanges.add(slot);
    }

    public void remove(Waiter client) {
        if (waiting.remove(client)) {
            planResume();
        }
    }

    private void planResume() {
        if (!isResumePlanned) {
            isResumePlanned = true;
            later.execute(this::resume);
        }
    }

    /** A client that still has to wait is added again, so the order stays. */
    private void resume() {
        List<Waiter> clients = List.copyOf(waiting);
        waiting.clear();
        queuedSlots.clear();
        queuedChanges.clear();
        isResumePlanned = false;
        clients.forEach(Waiter::resume);
    }
}

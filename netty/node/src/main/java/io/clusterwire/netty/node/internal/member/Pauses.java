package io.clusterwire.netty.node.internal.member;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The reasons for which requests wait, and the clients that wait. */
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
        later.execute(this::resume);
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
            modeEnd = loop.schedule(this::unpauseClients, millis, TimeUnit.MILLISECONDS);
        }
    }

    public void unpauseClients() {
        cancelTimer();
        mode = Mode.NONE;
        later.execute(this::resume);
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
                || (!held.isEmpty() && (slot == ALL_SLOTS || holdOf(slot) != null || holdOf(ALL_SLOTS) != null));
    }

    public void await(Waiter client) {
        waiting.add(client);
    }

    public void remove(Waiter client) {
        waiting.remove(client);
    }

    /** A client that still has to wait is added again, so the order stays. */
    private void resume() {
        List<Waiter> clients = List.copyOf(waiting);
        waiting.clear();
        clients.forEach(Waiter::resume);
    }
}

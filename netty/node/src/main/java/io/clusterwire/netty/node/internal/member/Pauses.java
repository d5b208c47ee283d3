package io.clusterwire.netty.node.internal.member;

import io.clusterwire.node.NodeCore;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The reasons for which writes wait, and the clients that wait. */
public final class Pauses {
    /** A client whose next request waits. */
    public interface Waiter {
        void resume();
    }

    private final Executor loop;
    private final Set<Waiter> waiting = new LinkedHashSet<>();
    private boolean isFailingOver;
    private int holds;

    Pauses(Executor loop) {
        this.loop = loop;
    }

    /** Executes {@link NodeCore.Event#PAUSE}. The core ends each pause that it starts, so no clock is compared here. */
    void failOver(long until) {
        isFailingOver = until != 0;
        loop.execute(this::resume);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure ends the pause too.
    public void hold(CompletionStage<?> until) {
        holds++;
        until.whenComplete((result, failure) -> loop.execute(() -> {
            holds--;
            resume();
        }));
    }

    public boolean isFailingOver() {
        return isFailingOver;
    }

    public boolean isPaused() {
        return isFailingOver || holds > 0;
    }

    public void await(Waiter client) {
        waiting.add(client);
    }

    public void remove(Waiter client) {
        waiting.remove(client);
    }

    private void resume() {
        while (!isPaused() && !waiting.isEmpty()) {
            Waiter first = waiting.iterator().next();
            waiting.remove(first);
            first.resume();
        }
    }
}

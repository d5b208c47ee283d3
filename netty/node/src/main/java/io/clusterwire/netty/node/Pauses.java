package io.clusterwire.netty.node;

import io.clusterwire.node.NodeCore;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The reasons for which writes wait, and the clients that wait. */
final class Pauses {
    private final Lifetime lifetime;
    private final Set<ClientConnection> waiting = new LinkedHashSet<>();
    private boolean isFailingOver;
    private int holds;

    Pauses(Lifetime lifetime) {
        this.lifetime = lifetime;
    }

    /** Executes {@link NodeCore.Event#PAUSE}. The core ends each pause that it starts, so no clock is compared here. */
    void failOver(long until) {
        isFailingOver = until != 0;
        lifetime.later(this::resume);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure ends the pause too.
    void hold(CompletionStage<?> until) {
        holds++;
        until.whenComplete((result, failure) -> lifetime.later(() -> {
            holds--;
            resume();
        }));
    }

    boolean isFailingOver() {
        return isFailingOver;
    }

    boolean isPaused() {
        return isFailingOver || holds > 0;
    }

    void await(ClientConnection client) {
        waiting.add(client);
    }

    void remove(ClientConnection client) {
        waiting.remove(client);
    }

    private void resume() {
        while (!isPaused() && !waiting.isEmpty()) {
            ClientConnection first = waiting.iterator().next();
            waiting.remove(first);
            first.resume();
        }
    }
}

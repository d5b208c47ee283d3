package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.resp.RespValue;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The clients that wait in a command such as BLPOP. Ends the wait when this node no longer serves their keys, as
 * servers do.
 */
final class BlockedClients {
    private record Wait(
            int slot,
            boolean isReading,
            CompletionStage<? extends RespValue> stage,
            CompletableFuture<RespValue> reply) {}

    private final Member member;
    private final Map<ClientConnection, Wait> waits = new LinkedHashMap<>();
    /** How many clients wait for each stage of the store. */
    private final IdentityHashMap<CompletionStage<?>, Integer> users = new IdentityHashMap<>();

    BlockedClients(Member member) {
        this.member = member;
        member.onRoutesChanged(this::routesChanged);
    }

    /** Returns the outcome of the stage, or the error with which the node has ended the wait. */
    @SuppressWarnings("FutureReturnValueIgnored") // The outcome is passed on.
    CompletionStage<RespValue> add(
            ClientConnection client, int slot, boolean isWrite, CompletionStage<? extends RespValue> stage) {
        Wait wait = new Wait(slot, client.session().isReadOnly && !isWrite, stage, new CompletableFuture<>());
        waits.put(client, wait);
        users.merge(stage, 1, Integer::sum);
        stage.whenComplete((value, failure) -> member.later(() -> {
            remove(client, wait);
            if (failure == null) {
                wait.reply.complete(value);
            } else {
                wait.reply.completeExceptionally(failure);
            }
        }));
        return wait.reply;
    }

    void closed(ClientConnection client) {
        end(client, "UNBLOCKED the client has disconnected");
    }

    private void routesChanged() {
        if (!waits.isEmpty()) {
            redirect("MOVED");
            // A transaction of a tool deletes a slot for a moment before it adds the slot again.
            member.later(() -> redirect("CLUSTERDOWN"));
        }
    }

    private void redirect(String code) {
        for (Map.Entry<ClientConnection, Wait> entry : List.copyOf(waits.entrySet())) {
            ClientConnection client = entry.getKey();
            Wait wait = entry.getValue();
            String error = client.view().redirection(wait.slot, true, wait.isReading, 1, 0);
            if (error != null && error.startsWith(code)) {
                end(client, error);
            }
        }
    }

    /**
     * If the store has replied meanwhile, that reply counts: it may contain an element that the store no longer has.
     */
    private void end(ClientConnection client, String error) {
        Wait wait = waits.get(client);
        if (wait != null) {
            remove(client, wait);
            CompletableFuture<?> future = wait.stage.toCompletableFuture();
            if (users.containsKey(wait.stage) ? !future.isDone() : future.cancel(false)) {
                wait.reply.completeExceptionally(new CommandException(error));
            }
        }
    }

    private void remove(ClientConnection client, Wait wait) {
        if (waits.remove(client, wait)) {
            users.computeIfPresent(wait.stage, (same, count) -> count == 1 ? null : count - 1);
        }
    }
}

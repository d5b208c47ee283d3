package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.member.Data;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.member.Pauses;
import io.clusterwire.node.ClusterHandler;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes CLUSTER to the core. Before a change of slots, the store makes its data durable, and the replicas get a
 * SETSLOT.
 */
final class ClusterRequests {
    /** After these, a crash must not bring back the keys that the store has deleted. */
    private static final Set<String> CHANGING_SLOTS = Set.of(
            "setslot", "addslots", "addslotsrange", "delslots", "delslotsrange", "flushslots", "reset", "replicate");

    private final Member member;
    private final Data store;
    private final ClusterHandler commands;

    ClusterRequests(Member member, Data store) {
        this.store = store;
        this.member = member;
        commands = member.newClusterHandler();
    }

    static boolean isSetSlot(Call request) {
        return request.name().equals("cluster") && request.word(1).equals("setslot");
    }

    /** Whether a request has the name of a change of slots. It may be invalid. */
    static boolean isChange(Call request) {
        return request.name().equals("cluster") && CHANGING_SLOTS.contains(request.word(1));
    }

    private boolean isValidChange(Call request) {
        return isChange(request) && commands.changesSlots(request.arguments(), Member.now());
    }

    /** Keeps the place of a change that has to wait. */
    void enqueue(Call request) {
        member.pauses().queueChange(slotOf(request));
        if (isSetSlot(request) && isValidChange(request)) {
            member.pauses().queueWrite(slotOf(request));
        }
    }

    boolean isRefusedWhileLoading(Call request) {
        return commands.isRefusedWhileLoading(request.arguments());
    }

    void execute(Call request) {
        if (!isValidChange(request)) {
            run(request);
            return;
        }
        CompletableFuture<?> durable = request.client().transaction().isRunning()
                ? CompletableFuture.completedFuture(true)
                : member.commits().commit();
        CompletableFuture<Boolean> executed = new CompletableFuture<>();
        if (durable.isDone()) {
            durable.join();
            replicateAndRun(request, executed);
            if (!executed.isDone()) {
                member.pauses().change(slotOf(request), executed);
            }
            return;
        }
        member.pauses().change(slotOf(request), executed);
        // No further key of the slot may be deleted before the command has run.
        member.pauses().hold(slotOf(request), executed);
        request.client().await(request, durable.handle((result, failure) -> true), ended -> {
            try {
                durable.join();
                require(
                        !member.isLoading() && !member.pauses().isFailingOver(),
                        "TRYAGAIN a failover or a load has begun while the store made its data durable");
                replicateAndRun(request, executed);
            } catch (Throwable e) {
                executed.complete(false);
                throw e;
            }
        });
    }

    static int slotOf(Call request) {
        return isSetSlot(request) && request.size() > 2 && request.word(2).matches("[0-9]{1,5}")
                ? Integer.parseInt(request.word(2))
                : Pauses.ALL_SLOTS;
    }

    private void replicateAndRun(Call request, CompletableFuture<Boolean> executed) {
        OptionalLong timeout =
                store.replicates() ? commands.replicaTimeout(request.arguments(), Member.now()) : OptionalLong.empty();
        if (timeout.isPresent() && request.client().transaction().isRunning()) {
            // SETSLOT STABLE. A transaction cannot wait, so the replicas get the command after it.
            member.later(() -> {
                if (member.isPrimary() && !member.pauses().isFailingOver()) {
                    store.sendToReplicas(request.arguments(), timeout.getAsLong());
                }
            });
        } else if (timeout.isPresent()) {
            CompletionStage<Boolean> sent = store.sendToReplicas(request.arguments(), timeout.getAsLong())
                    .whenComplete((isConfirmed, failure) -> {
                        if (failure != null) {
                            executed.complete(false);
                        }
                    });
            request.client().await(request, sent, isConfirmed -> {
                executed.complete(isConfirmed);
                require(isConfirmed, "NOREPLICAS Not enough good replicas to write.");
                run(request);
            });
            return;
        }
        executed.complete(true);
        run(request);
    }

    private void run(Call request) {
        member.call(core -> {
            commands.execute(request.arguments(), request.client().view(), Member.now(), request.reply());
            return true;
        });
    }
}

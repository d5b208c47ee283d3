package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.member.Data;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.node.ClusterHandler;
import java.util.OptionalLong;

/** Passes CLUSTER to the core, and SETSLOT to the replicas before that. */
final class ClusterRequests {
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

    void execute(Call request) {
        if (store.replicates()) {
            OptionalLong timeout = commands.replicaTimeout(request.arguments(), Member.now());
            if (timeout.isPresent() && request.client().transaction().isRunning()) {
                // SETSLOT STABLE. A transaction cannot wait, so the replicas get the command after it.
                member.later(() -> {
                    if (member.isPrimary() && !member.pauses().isFailingOver()) {
                        store.sendToReplicas(request.arguments(), timeout.getAsLong());
                    }
                });
            } else if (timeout.isPresent()) {
                request.client()
                        .await(request, store.sendToReplicas(request.arguments(), timeout.getAsLong()), isConfirmed -> {
                            require(isConfirmed, "NOREPLICAS Not enough good replicas to write.");
                            run(request);
                        });
                return;
            }
        }
        run(request);
    }

    private void run(Call request) {
        member.call(core -> {
            commands.execute(request.arguments(), request.client().view(), Member.now(), request.reply());
            return true;
        });
    }
}

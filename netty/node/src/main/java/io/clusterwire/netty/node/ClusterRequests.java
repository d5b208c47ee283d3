package io.clusterwire.netty.node;

import io.clusterwire.node.ClusterHandler;
import java.util.OptionalLong;

/** Passes CLUSTER to the core, and SETSLOT to the replicas before that. */
final class ClusterRequests {
    private final Member member;
    private final ClusterHandler commands;

    ClusterRequests(Member member) {
        this.member = member;
        commands = new ClusterHandler(member.core, member.store);
    }

    static boolean isSetSlot(Request request) {
        return request.name().equals("cluster") && request.word(1).equals("setslot");
    }

    void execute(Request request) {
        if (member.store instanceof ReplicatingStore store) {
            OptionalLong timeout = commands.replicaTimeout(request.arguments(), Member.now());
            if (timeout.isPresent()) {
                request.client.await(
                        request, store.sendToReplicas(request.arguments(), timeout.getAsLong()), isConfirmed -> {
                            CommandException.require(isConfirmed, "NOREPLICAS Not enough good replicas to write.");
                            run(request);
                        });
                return;
            }
        } else {
            boolean needsCopy = (request.word(1).equals("replicate") && request.size() == 3)
                    || (request.word(1).equals("failover") && !member.isPrimary());
            CommandException.require(!needsCopy, "ERR The store of this node does not replicate");
        }
        run(request);
    }

    private void run(Request request) {
        member.call(core -> {
            commands.execute(request.arguments(), request.client.view, Member.now(), request.reply());
            return true;
        });
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.Optional;

/** Ends two states that Redis can enter at a failover and never leaves by itself. Valkey and Java nodes need no help. */
final class RedisRepairs {
    private RedisRepairs() {}

    /** A node that imports a slot ignores a new owner of it. */
    static void updateOwners(Control control, Survey survey) throws IOException {
        for (int slot : control.cluster.heldMoves.keySet()) {
            for (Status member : survey.members) {
                if (isRedis(member)
                        && member.isPrimary()
                        && member.self().importing().stream()
                                .anyMatch(open -> open.slots().first() == slot)) {
                    Node owner = survey.owner(slot);
                    boolean isKnown = member.view()
                            .owner(slot)
                            .filter(known -> known.id().equals(owner.id()))
                            .isPresent();
                    // No member knows the new id of an owner that has lost its disk.
                    if (!isKnown && !control.cluster.strays.contains(owner.id())) {
                        control.ask(member.node(), "CLUSTER", "SETSLOT", slot, "NODE", owner.id());
                    }
                }
            }
        }
    }

    /** A replica that learns of two failovers at once can follow a replica. For members that agree. */
    static void shortenChains(Control control, Survey survey) throws IOException {
        for (Status member : survey.members) {
            Optional<Status> primary = survey.member(member.self().primaryId())
                    .flatMap(followed -> survey.member(followed.self().primaryId()))
                    .filter(Status::isPrimary);
            if (primary.isPresent() && isRedis(member)) {
                control.ask(
                        member.node(),
                        "CLUSTER",
                        "REPLICATE",
                        primary.get().self().id());
            }
        }
    }

    /** Valkey 7.2 is Redis 7.2. */
    private static boolean isRedis(Status member) {
        return !member.version().isValkey(8, 0);
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Makes a replica the primary of its shard. */
public final class Failover {
    /** Nodes give up a manual failover after 5 seconds. */
    private static final Duration RETRY = Duration.ofSeconds(6);

    private final Control control;
    private final Node successor;
    private long retryAt = System.nanoTime();

    private Failover(Control control, Node successor) {
        this.control = control;
        this.successor = successor;
    }

    /** Promotes a node if it is a replica, otherwise its best replica, and returns the new primary. */
    public static Node run(Control control, Node node) throws IOException {
        control.settle("agreement before the failover");
        Node successor = successor(control, node);
        if (control.survey()
                .member(control.status(successor).self().primaryId())
                .isPresent()) {
            successor.requireUnpaused(); // A reachable primary hands over only to a replica that has all writes.
        }
        Failover failover = new Failover(control, successor);
        Goals goals = new Goals(control);
        control.awaitGossip("the failover to " + successor, () -> failover.step(goals));
        return successor;
    }

    private static Node successor(Control control, Node node) throws IOException {
        Survey survey = control.survey();
        if (survey.withRole(false).contains(node)) {
            return node;
        }
        Integer slot = control.cluster.lastSlots.get(node);
        if (slot != null && !node.isReachable() && survey.owner(slot).isReachable()) {
            return survey.owner(slot); // An election was faster.
        }
        return survey.replicasOf(node).stream()
                .max(Comparator.comparingLong(Status::offset)
                        .thenComparing(replica -> !replica.node().isReplicationPaused()))
                .orElseThrow(() -> survey.refusal(
                        "no failover for " + node + " (expected: a reachable replica, or a primary that has one)"))
                .node();
    }

    private Optional<String> step(Goals goals) throws IOException {
        if (control.status(successor).isPrimary()) {
            Optional<String> problem = goals.settled();
            return problem.isPresent()
                    ? problem
                    : Poll.unless(control.status(successor).isPrimary(), "it was demoted");
        }
        if (System.nanoTime() - retryAt >= 0) {
            request();
            retryAt = System.nanoTime() + RETRY.toNanos();
        }
        return Optional.of("it is still a replica");
    }

    private void request() throws IOException {
        Survey survey = control.survey();
        Status replica = control.status(successor);
        Status primary = survey.member(replica.self().primaryId()).orElse(null);
        boolean canElect =
                survey.hasMajority() && !hasOldElection(replica) && (primary == null || !hasOldElection(primary));
        if (primary == null) {
            control.ask(successor, "CLUSTER", "FAILOVER", canElect ? "FORCE" : "TAKEOVER");
        } else if (canElect) {
            control.ask(successor, "CLUSTER", "FAILOVER");
        } else if (survey.hasMajority() || primary.isServing()) {
            handOver(primary.node());
        } else {
            takeOver();
        }
    }

    /**
     * For four node timeouts after an election, Redis and older Valkey refuse another one in that shard, or count the old votes again: the winner then
     * confirms writes in its old epoch, and loses them.
     */
    private static boolean hasOldElection(Status node) {
        return !node.version().isValkey(9, 0)
                && !node.field("cluster_stats_messages_auth-req_sent").isEmpty();
    }

    /** The steps of a manual failover without its election. */
    private void handOver(Node primary) throws IOException {
        long limit = control.cluster.backend.setup.waitLimit().toMillis();
        control.ask(primary, "CLIENT", "PAUSE", 2 * limit, "WRITE");
        try {
            takeOver();
            control.awaitGossip(
                    primary + " to step down",
                    () -> Poll.unless(!control.status(primary).isPrimary(), "it is still a primary"));
        } finally {
            control.ask(primary, "CLIENT", "UNPAUSE");
        }
    }

    private void takeOver() throws IOException {
        control.await("the last writes", new Goals(control)::replicated);
        control.ask(successor, "CLUSTER", "FAILOVER", "TAKEOVER");
    }
}

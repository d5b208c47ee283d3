package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.Quorum;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.nodes.internal.check.rules.ReplicationCheck;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Repairs that promote replicas. FORCE needs the votes of a majority; TAKEOVER does not, and also works when the other nodes have forgotten the primary.
 */
final class FailoverRepair {
    private final ViewFacts facts;
    private final Set<NodeId> alive;
    private final Premises premises;
    private final ReplicationCheck replication;
    /** Whether a majority can vote. A voter without an address cannot, although Redis never marks it as failed. */
    private final boolean majority;

    /** Repairs for one view; nodes that are {@code alive} have printed a view themselves. */
    FailoverRepair(ViewFacts facts, Set<NodeId> alive, Premises premises, ReplicationCheck replication) {
        this.premises = premises;
        this.replication = replication;
        long silent = facts.view.nodes().stream()
                .filter(node -> node.hasFlag(ClusterNode.NOADDR) && facts.quorum.reachable.contains(node.id()))
                .count();
        majority = !facts.quorum.isLost()
                && (silent == 0 || facts.quorum.reachable.size() - silent >= facts.quorum.needed());
        this.facts = facts;
        this.alive = alive;
    }

    /** Promotes a replica of a primary that is down, unless {@link #ofQuorum} has to come first. */
    List<Repair> ofPrimary(NodeId primary) {
        return facts.quorum.isLost() || !needsSuccessor(primary) ? List.of() : ofLostPrimary(primary, null);
    }

    /** False if the primary runs, or if running nodes claim all its slots, so that this view is outdated. */
    private boolean needsSuccessor(NodeId primary) {
        return !alive.contains(primary)
                && !premises.claimed.containsAll(
                        facts.view.node(primary).orElseThrow().slots());
    }

    /** Promotes a replica, by vote if that is possible; {@code stray} is the primary under a new id. */
    List<Repair> ofLostPrimary(NodeId primary, @Nullable NodeCli stray) {
        return promote(replicas(primary), !majority, stray);
    }

    /** The replica that would be promoted; null if there is none, or if keys are needed and it has none. */
    @Nullable
    NodeCli successor(NodeId primary, boolean withKeys) {
        return replicas(primary).stream()
                .filter(replica -> !withKeys || !replication.isEmpty(replica.id()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Promotes a replica of each unreachable voter, if that restores a majority: servers elect none after a long
     * outage. An empty replica is promoted only if the majority needs it.
     */
    List<Repair> ofQuorum() {
        Quorum quorum = facts.quorum;
        long living = quorum.unreachable.stream().filter(alive::contains).count();
        long missing = quorum.needed() - quorum.reachable.size() - living;
        List<List<NodeCli>> promotable = quorum.unreachable.stream()
                .filter(this::needsSuccessor)
                .map(this::replicas)
                .filter(replicas -> !replicas.isEmpty())
                .sorted(Comparator.comparing(
                        replicas -> replication.isEmpty(replicas.get(0).id())))
                .toList();
        long notEmpty = promotable.stream()
                .filter(replicas -> !replication.isEmpty(replicas.get(0).id()))
                .count();
        return missing <= 0 || missing > promotable.size()
                ? List.of()
                : promotable.stream()
                        .limit(Math.max(missing, notEmpty))
                        .flatMap(replicas -> promote(replicas, true, null).stream())
                        .toList();
    }

    /** Promotes replicas whose primary is not in the text: it did not reply to the tool, or the nodes have forgotten it. */
    List<Repair> ofUnlistedPrimaries() {
        if (facts.quorum.isLost()) {
            return List.of();
        }
        List<NodeCli> orphans = reachable(facts.view.nodes().stream()
                .filter(node -> node.role() == NodeRole.REPLICA && node.primaryId() == null)
                .filter(node -> !premises.hasRunningPrimary(node))
                .toList());
        return promote(orphans, true, null);
    }

    /** The replicas of a primary that can be sent commands, best candidate first. */
    List<NodeCli> replicas(NodeId primary) {
        return reachable(facts.replicasOf(primary));
    }

    /** Those that can be sent commands, best candidate first. */
    private List<NodeCli> reachable(List<ClusterNode> replicas) {
        ToLongFunction<ClusterNode> offsets = replication.offsets(replicas);
        return replicas.stream()
                .filter(node -> node.role() == NodeRole.REPLICA)
                .map(node -> NodeCli.of(facts, node))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing((NodeCli each) -> replication.isEmpty(each.id()))
                        .thenComparing(each -> -offsets.applyAsLong(each.node))
                        .thenComparing(each -> each.node.linkState().equals(ClusterNode.DISCONNECTED))
                        .thenComparing(NodeCli::id))
                .toList();
    }

    private List<Repair> promote(List<NodeCli> replicas, boolean takeover, @Nullable NodeCli stray) {
        if (replicas.isEmpty()) {
            return List.of();
        }
        NodeCli best = replicas.get(0);
        String how = takeover ? "TAKEOVER" : "FORCE";
        String stale =
                replication.isUnsynced(best.id()) ? " The input does not show that this replica has all writes." : "";
        String warning = replication.isEmpty(best.id()) ? " This replica had no keys." : stale;
        NodeId old = best.node.primaryId();
        List<Object> arguments = new ArrayList<>(List.of(old == null ? "-" : old, how, stray == null ? "-" : stray));
        arguments.addAll(replicas);
        String summary = "Promote " + best.address() + (replicas.size() > 1 ? ", or a replica with newer data," : "")
                + " with CLUSTER FAILOVER " + how + "; writes that it has not received are lost." + warning;
        return List.of(
                Repair.of(Repair.Kind.PROMOTE, old == null ? best.id() : old, Risk.DATA_LOSS, summary, arguments));
    }
}

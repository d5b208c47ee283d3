package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding.RepairStep;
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
    private static final String EMPTY =
            "If this lists no keys, stop, and start the old primary instead. After a promotion, it would copy the"
                    + " empty replica, and lose its own keys.";
    private static final String WIPED =
            "If this lists no keys, the replica has copied its empty primary, and the keys are gone: restore a backup, or go on with empty slots.";
    private static final String COMPARE =
            "Compare the keys of the stray node and of the replica. If the stray node has more, stop, and use the script of --repair.";
    private static final String OFFSETS = "Compare slave_repl_offset: promote the replica with the greatest one."
            + " For those with the same master_replid, compare master_repl_offset instead."
            + " A slave_repl_offset of 1 can hide the newest copy, so then compare the data,"
            + " not only the number of keys.";
    private static final String FORCE =
            "Only if no replica was promoted within a few node timeouts. Loses the writes that this replica has not"
                    + " received.";
    private static final String TAKEOVER =
            "Only if the old primary is really down: otherwise both accept writes, and those of one are lost. If you"
                    + " run this, keep the old nodes stopped until it has succeeded.";
    private static final String ELECTION =
            " After a TAKEOVER in another shard, the servers can elect a replica of this one: wait a few node timeouts,"
                    + " and repeat the first check.";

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
        return facts.quorum.isLost() || alive.contains(primary) ? List.of() : ofLostPrimary(primary, null);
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
                .filter(id -> !alive.contains(id))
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
        if (facts.format() == TopologyFormat.CLUSTER_CHECK) {
            return facts.unlisted.stream()
                    .filter(primary -> !alive.contains(primary))
                    .flatMap(primary -> promote(replicas(primary), false, null).stream())
                    .toList();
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

    /** The read-only steps that test whether the primary is down, and which replica has the newest data. */
    private List<RepairStep> questions(List<NodeCli> replicas, boolean isPrimaryStray) {
        NodeCli best = replicas.get(0);
        List<RepairStep> steps = new ArrayList<>(List.of(Premises.askForPrimary(best)));
        if (!isPrimaryStray && !premises.mayCopyAnotherNode(facts, best.node)) {
            String further = replicas.size() > 1 ? " " + OFFSETS : "";
            replicas.forEach(replica -> steps.add(Premises.askForLink(replica, further)));
        } else if (replicas.size() > 1) {
            replicas.forEach(replica -> steps.add(replica.step(Risk.NONE, OFFSETS, "INFO replication")));
        }
        return steps;
    }

    private List<Repair> promote(List<NodeCli> replicas, boolean takeover, @Nullable NodeCli stray) {
        if (replicas.isEmpty()) {
            return List.of();
        }
        List<RepairStep> steps = new ArrayList<>(questions(replicas, stray != null));
        NodeCli best = replicas.get(0);
        String how = takeover ? "TAKEOVER" : "FORCE";
        String stale =
                replication.isUnsynced(best.id()) ? " The input does not show that this replica has all writes." : "";
        String warning = replication.isEmpty(best.id()) ? " This replica had no keys." : stale;
        boolean wiped = stray != null && stray.node.slotRangeCount() == 0;
        if (stray != null && !wiped) {
            steps.add(stray.listKeys(COMPARE));
        }
        steps.add(best.listKeys(stray == null ? EMPTY : wiped ? WIPED : COMPARE));
        String election = facts.quorum.isLost() && facts.quorum.unreachable.size() > 1 ? ELECTION : "";
        steps.add(best.step(
                Risk.DATA_LOSS, (takeover ? TAKEOVER + election : FORCE) + warning, "CLUSTER FAILOVER " + how));
        NodeId old = best.node.primaryId();
        List<Object> arguments = new ArrayList<>(List.of(old == null ? "-" : old, how, stray == null ? "-" : stray));
        arguments.addAll(replicas);
        String summary = "Promote " + best.address() + (replicas.size() > 1 ? ", or a replica with newer data," : "")
                + " with CLUSTER FAILOVER " + how + "; writes that it has not received are lost." + warning;
        return List.of(Repair.of(
                Repair.Kind.PROMOTE, old == null ? best.id() : old, Risk.DATA_LOSS, summary, arguments, steps));
    }
}

package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes that lost their nodes.conf, and the members that they were. Such a node has a new id, knows no other node, and claims the slots in which
 * it has keys. Its former id is {@code noaddr} if it kept its address, and has failed if it did not.
 */
public final class Strays {
    /** Most clusters of one input in which former ids are looked for. */
    private static final int MOST_CLUSTERS = 16;

    /**
     * A node that lost its nodes.conf.
     *
     * @param facts its view
     * @param cluster a view of its cluster
     * @param former the member that it probably was; null if the cluster has forgotten it
     * @param certain whether that member cannot be another node, which may return
     */
    public record Stray(
            ViewFacts facts, ViewFacts cluster, @Nullable ClusterNode former, boolean certain) {
        public ClusterNode node() {
            return self(facts);
        }

        /** The owner of the slots of its former shard; null if that is unknown. */
        @Nullable
        public ClusterNode shard() {
            ClusterNode primary = former == null ? null : shardOf(cluster, former);
            return primary != null ? primary : ownerOfKeys(cluster, node());
        }

        /** Adds its finding; unless it was {@code collected} with the cluster, it can be of another one. */
        public void report(Findings findings, boolean collected) {
            NodeCli cli = NodeCli.of(facts, node());
            String name = cli == null ? Findings.name(node()) : cli.address() + " (" + Findings.shortId(cli.id()) + ")";
            String message = "Node " + name + " knows no other node: it "
                    + (certain || facts.hasOwners() ? "" : "is new, or ") + "lost its nodes.conf.";
            if (former != null) {
                message += (certain && (collected || (cli != null && cli.hasAddressOf(former)))
                                ? " It was "
                                : " It may have been ")
                        + (former.role() == NodeRole.PRIMARY ? "primary " : "replica ") + Findings.shortId(former.id())
                        + (former.slotRangeCount() > 0 ? ", which still owns " + Findings.slots(former.slots()) : "")
                        + ".";
            }
            Map<String, @Nullable Object> details =
                    former == null ? Map.of() : Map.of(Finding.DETAIL_FORMER_ID, former.id());
            findings.add(Severity.WARNING, Finding.STRAY_NODE, List.of(node().id()), SlotSet.EMPTY, message, details);
        }
    }

    private final Map<ViewFacts, Stray> found = new HashMap<>();
    /** Nodes that have a view of their own, or that a stray node was. */
    private final Set<NodeId> accounted = new HashSet<>();

    private Strays() {}

    /** The stray nodes by their views. */
    static Map<ViewFacts, Stray> find(Collection<ViewFacts> views) {
        List<ViewFacts> alone =
                new ArrayList<>(views.stream().filter(ViewFacts::isAlone).toList());
        if (alone.isEmpty()) {
            return Map.of();
        }
        Strays strays = new Strays();
        Set<NodeId> listed = new HashSet<>();
        List<ViewFacts> clusters = new ArrayList<>();
        for (ViewFacts facts : views.stream()
                .sorted(Comparator.comparing(ViewFacts::forbidsRepair)
                        .thenComparing(each -> each.format() != TopologyFormat.NODES))
                .toList()) {
            if (facts.format() == TopologyFormat.NODES) {
                facts.view.myself().ifPresent(node -> strays.accounted.add(node.id()));
            }
            if (!facts.isAlone()) {
                if (facts.hasOwners()
                        && clusters.size() < MOST_CLUSTERS
                        && facts.view.nodes().stream().noneMatch(node -> listed.contains(node.id()))) {
                    clusters.add(facts);
                }
                facts.view.nodes().forEach(node -> listed.add(node.id()));
            }
        }
        alone.removeIf(facts -> listed.contains(self(facts).id()));
        alone.sort(Comparator.comparingInt((ViewFacts facts) -> -self(facts).slotCount())
                .thenComparing(facts -> self(facts).id()));
        clusters.forEach(cluster -> strays.matchAddresses(cluster, alone));
        if (clusters.size() == 1) { // Of several clusters it could belong to any.
            alone.removeIf(strays.found::containsKey);
            strays.matchLostMembers(clusters.get(0), alone);
        }
        return strays.found;
    }

    private void matchAddresses(ViewFacts cluster, List<ViewFacts> alone) {
        Map<String, ClusterNode> members = new HashMap<>();
        for (ClusterNode node : cluster.view.nodes()) {
            if (!node.hasFlag(ClusterNode.HANDSHAKE)) {
                members.put(node.host() + ":" + node.portOrTlsPort(), node);
            }
        }
        for (ViewFacts facts : alone) {
            NodeCli cli = NodeCli.of(facts, self(facts));
            ClusterNode former = cli == null ? null : members.get(cli.address());
            if (former != null && !isClusterOfOneNode(facts, cluster) && accounted.add(former.id())) {
                found.put(facts, new Stray(facts, cluster, former, true));
            }
        }
    }

    private void matchLostMembers(ViewFacts cluster, List<ViewFacts> alone) {
        List<ClusterNode> lost = new ArrayList<>(cluster.view.nodes().stream()
                .filter(node -> !ViewFacts.isHealthy(node)
                        && !node.hasFlag(ClusterNode.HANDSHAKE)
                        && !accounted.contains(node.id()))
                .sorted(Comparator.comparing((ClusterNode node) -> !node.hasFlag(ClusterNode.NOADDR))
                        .thenComparing(node -> node.slotRangeCount() == 0)
                        .thenComparing(ClusterNode::id))
                .toList());
        boolean allReturned =
                lost.stream().filter(node -> node.hasFlag(ClusterNode.NOADDR)).count() <= alone.size();
        for (ViewFacts facts : alone) {
            if (isClusterOfOneNode(facts, cluster)) {
                continue;
            }
            ClusterNode owner = ownerOfKeys(cluster, self(facts));
            List<ClusterNode> possible = lost.stream()
                    .filter(node -> !facts.hasOwners() || Objects.equals(owner, shardOf(cluster, node)))
                    .limit(2)
                    .toList();
            if (possible.isEmpty()) { // A reshard has taken most of its slots to another shard.
                possible = lost.stream()
                        .filter(node -> hasKeysOf(self(facts), shardOf(cluster, node)))
                        .limit(2)
                        .toList();
            }
            if (possible.isEmpty()) { // After a failover the former primary is in no shard.
                possible = lost.stream()
                        .filter(node -> shardOf(cluster, node) == null)
                        .limit(2)
                        .toList();
            }
            if (!possible.isEmpty()) {
                ClusterNode former = possible.get(0);
                lost.remove(former);
                boolean certain = (facts.hasOwners() && possible.size() == 1)
                        || (allReturned && former.hasFlag(ClusterNode.NOADDR));
                found.put(facts, new Stray(facts, cluster, former, certain));
            } else if (facts.hasOwners()
                    && !facts.missingSlots().isEmpty()
                    && self(facts).configEpoch() == 0) {
                found.put(facts, new Stray(facts, cluster, null, false));
            }
        }
    }

    /** Whether a node claims all slots, although no shard of the cluster can have left it keys in all. */
    private static boolean isClusterOfOneNode(ViewFacts alone, ViewFacts cluster) {
        return alone.missingSlots().isEmpty()
                && cluster.view.nodes().stream().noneMatch(node -> node.slotCount() == SlotHash.SLOT_COUNT);
    }

    private static boolean hasKeysOf(ClusterNode stray, @Nullable ClusterNode owner) {
        return owner != null && owner.slots().intersects(stray.slots());
    }

    private static ClusterNode self(ViewFacts alone) {
        return alone.view.myself().orElseThrow();
    }

    /** The owner of most of the slots that a stray node claims: an interrupted move can have left it keys of another shard. */
    private static @Nullable ClusterNode ownerOfKeys(ViewFacts cluster, ClusterNode stray) {
        ClusterNode first = stray.slotRangeCount() == 0 ? null : cluster.owner(stray.firstSlot(0));
        if (first == null || first.slots().containsAll(stray.slots())) {
            return first;
        }
        return cluster.voters().stream()
                .min(Comparator.comparingInt(
                        voter -> stray.slots().minus(voter.slots()).size()))
                .orElse(first);
    }

    /** The member or its primary, whichever owns slots. */
    private static @Nullable ClusterNode shardOf(ViewFacts cluster, ClusterNode member) {
        return cluster.view
                .node(Objects.requireNonNullElse(ViewFacts.primaryId(member), member.id()))
                .filter(node -> node.slotRangeCount() > 0)
                .orElse(null);
    }
}

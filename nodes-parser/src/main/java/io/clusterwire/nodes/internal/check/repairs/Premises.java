package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.Strays;
import io.clusterwire.nodes.internal.check.facts.UnplacedViews;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.nodes.internal.check.facts.ViewGroup;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the dangerous repairs of one cluster assume. Each premise is tested twice:
 *
 * <ol>
 *   <li>In the input. Every view can veto a repair, even one too incomplete to justify a repair.
 *   <li>On the node, by a read-only step before the command, because an old file can look like a current one. The
 *       repair script makes these tests in {@code meet}, {@code require_no_other_cluster}, {@code reclaim},
 *       {@code require_known_cluster} and {@code require_down}.
 * </ol>
 */
public final class Premises {
    /** Several, because a peer can have been removed since the dump. */
    private static final int NAMED_PEERS = 3;

    private final ViewGroup group;
    private final UnplacedViews unplaced;
    /** The runs of the collect script that have visited a member. */
    private final Set<String> runs = new HashSet<>();

    /** Nodes that have printed a view themselves. */
    final Set<NodeId> alive = new HashSet<>();
    /** The slots that these nodes claim in their own views. */
    final SlotSet claimed;
    /** Whether two of them claim a slot, and one does not know the other. After a MEET, one would delete its keys. */
    final boolean hasRivalOwners;

    // These are computed on first use, because they need every line of every view.
    private final Map<Optional<NodeId>, SlotSet> slotsOfOthers = new HashMap<>();
    private @Nullable SlotSet possiblyClaimed;
    private @Nullable Set<NodeId> withRunningPrimary;

    public Premises(ViewGroup group, UnplacedViews unplaced) {
        this.group = group;
        this.unplaced = unplaced;
        group.views.stream()
                .filter(facts -> !facts.isAlone())
                .forEach(facts -> facts.collectRun().ifPresent(runs::add));
        SlotSet.Builder own = SlotSet.builder();
        long claims = 0;
        for (ClusterNode node : group.runningNodes()) {
            claims += alive.add(node.id()) ? node.slotCount() : 0;
            own.addAll(node.slots());
        }
        claimed = own.build();
        hasRivalOwners =
                claims > claimed.size() && group.runningNodes().stream().anyMatch(this::isUnknownToARival);
    }

    private boolean isUnknownToARival(ClusterNode owner) {
        return group.current.stream()
                .filter(facts -> facts.format() == TopologyFormat.NODES && !facts.mayOmitMembers)
                .filter(facts -> !facts.isMember(owner.id()))
                .flatMap(facts -> facts.view.myself().stream())
                .anyMatch(rival -> rival.slots().intersects(owner.slots()));
    }

    // ADDSLOTS assumes that no running node owns the slots.

    /** Whether a node of which the input has only CLUSTER INFO knows owners that no listing of this cluster has. */
    boolean lacksOwners() {
        return exceedsListings(unplaced.assignedSlots());
    }

    private boolean exceedsListings(long slots) {
        return slots > 0
                && group.current.stream()
                        .allMatch(facts -> facts.missingSlots().complement().size() < slots);
    }

    /** The slots that a running node may claim itself. CLUSTER SLOTS and SHARDS do not show which node replied. */
    SlotSet possiblyClaimed() {
        if (possiblyClaimed == null) {
            SlotSet.Builder slots = SlotSet.builder().addAll(claimed).addAll(unplaced.ownedSlots());
            slots.addAll(ascribed(format -> format == TopologyFormat.SLOTS || format == TopologyFormat.SHARDS, null));
            // The other stray nodes give up their claims, after the script has compared the copies.
            group.strays.stream()
                    .filter(stray -> fillsGap(stray) || !belongs(stray))
                    .forEach(stray -> slots.addAll(stray.node().slots()));
            // A summary, or the CLUSTER INFO of an excerpt, does not say which slots it counts.
            long counted = group.current.stream()
                    .mapToLong(ViewFacts::countedSlots)
                    .max()
                    .orElse(0);
            possiblyClaimed = exceedsListings(counted) ? SlotSet.ALL : slots.build();
        }
        return possiblyClaimed;
    }

    /** The slots that some view ascribes to a running node other than {@code heir}. */
    SlotSet slotsOfOthers(@Nullable NodeId heir) {
        return slotsOfOthers.computeIfAbsent(Optional.ofNullable(heir), key -> ascribed(format -> true, heir));
    }

    /** The own view of a node outranks what the others ascribe to it. */
    private SlotSet ascribed(Predicate<TopologyFormat> formats, @Nullable NodeId except) {
        SlotSet.Builder slots = SlotSet.builder();
        group.current.stream()
                .filter(facts -> formats.test(facts.format()))
                .flatMap(ViewFacts::healthyOwners)
                .filter(node -> !alive.contains(node.id()) && !Objects.equals(node.id(), except))
                .forEach(node -> slots.addAll(node.slots()));
        return slots.build();
    }

    // MEET assumes that both nodes are of one cluster, and that no slot gets two owners.

    /** Whether the input ties a stray node to this cluster. A node without slots has no keys to lose. */
    public boolean belongs(Strays.Stray stray) {
        Optional<String> run = stray.facts().collectRun();
        if (!stray.facts().hasOwners() || run.filter(runs::contains).isPresent()) {
            return true;
        }
        // A node that loses its nodes.conf starts with the epoch 0. Another epoch suggests one line of a listing.
        if (stray.node().configEpoch() != 0) {
            return isBeingRestored(stray);
        }
        // Clusters are often divided alike, so a node that was collected apart can fit a lost member by chance.
        boolean isCollectedApart =
                run.filter(Premises::isMarked).isPresent() && runs.stream().anyMatch(Premises::isMarked);
        return stray.isAtFormerAddress() || (!isCollectedApart && (stray.former() != null || fillsGap(stray)));
    }

    private static boolean isMarked(String run) {
        return !run.equals(ViewFacts.UNMARKED_RUN);
    }

    /** Whether a stray node claims only slots that its cluster lacks. Another lone node lacks nearly all. */
    static boolean fillsGap(Strays.Stray stray) {
        return stray.cluster().view.nodes().size() > 1
                && stray.cluster().unownedSlots().containsAll(stray.node().slots());
    }

    /** Whether a repair has given a stray node the slots of its shard, and an epoch with which it wins them. */
    private static boolean isBeingRestored(Strays.Stray stray) {
        ClusterNode shard = stray.shard();
        return shard != null
                && !ViewFacts.isHealthy(shard)
                && shard.slots().equals(stray.node().slots())
                && Long.compareUnsigned(stray.node().configEpoch(), shard.configEpoch()) > 0;
    }

    /** Another node can have got the address. */
    static RepairStep askForId(NodeCli node) {
        return node.step(Risk.NONE, "Stop unless it returns " + node.id() + ".", "CLUSTER MYID");
    }

    /** A node keeps its id in another cluster. The slots of a forgotten primary can have a new owner. */
    static RepairStep askForCluster(NodeCli node, NodeCli other) {
        String note = "Compare with CLUSTER NODES at " + other.address() + ". Run that yourself, and compare node ids,"
                + " not addresses. Stop if a healthy primary is in only one reply, and the other reply has a different"
                + " owner for any of its slots. That primary is in another cluster, or has been replaced.";
        return node.step(Risk.NONE, note, "CLUSTER NODES");
    }

    /** The node can have joined a cluster since the dump, and one line of a listing looks like a lone node. */
    static RepairStep askWhetherAlone(NodeCli stray) {
        String note = stray.node.slotRangeCount() == 0
                ? "Stop if it lists other nodes or slots: it can be in another cluster now."
                : "Stop if it lists other nodes: it can be in another cluster now. " + assumeOwnKeys(stray);
        return stray.step(Risk.NONE, note, "CLUSTER NODES");
    }

    /** No reply shows from which cluster the keys of a lone node are. */
    static String assumeOwnKeys(NodeCli stray) {
        return "This repair assumes that the keys of " + stray.address() + " are from this cluster.";
    }

    /** A stray node joins whichever cluster the primary of its shard is in now. */
    static RepairStep askForPeers(NodeCli primary, ViewFacts cluster, int slot) {
        List<String> peers = cluster.view.nodes().stream()
                .filter(node -> ViewFacts.isHealthy(node) && !node.id().equals(primary.id()))
                .map(ClusterNode::id)
                .sorted()
                .limit(NAMED_PEERS)
                .map(Findings::shortId)
                .toList();
        String note = "Stop unless it owns slot " + slot
                + (peers.isEmpty() ? "" : ", and lists " + String.join(" or ", peers))
                + ". Otherwise it can be in another cluster now.";
        return primary.step(Risk.NONE, note, "CLUSTER NODES");
    }

    /** A restored node wins its slots from whoever owns them in the cluster that it meets. */
    static RepairStep askForLostOwner(NodeCli member, ClusterNode owner) {
        String note = "Stop unless " + Findings.shortId(owner.id()) + " still owns " + Findings.slots(owner.slots())
                + ", and has the flag fail, fail? or noaddr. Otherwise the slots are served, or this node is in"
                + " another cluster.";
        return member.step(Risk.NONE, note, "CLUSTER NODES");
    }

    // A forced failover assumes that the primary is down.

    /** Whether another view shows that the primary of a replica runs, although the replica's line has none. */
    boolean hasRunningPrimary(ClusterNode orphan) {
        if (withRunningPrimary == null) {
            Set<NodeId> replicas = new HashSet<>();
            for (ViewFacts facts : group.current) {
                // The other formats do not show that a node is suspected.
                boolean showsHealth = facts.format() == TopologyFormat.NODES;
                facts.healthyOwners()
                        .filter(node -> alive.contains(node.id())
                                || (showsHealth && node.linkState().equals(ClusterNode.CONNECTED)))
                        .flatMap(node -> facts.replicasOf(node.id()).stream())
                        .forEach(replica -> replicas.add(replica.id()));
            }
            withRunningPrimary = replicas;
        }
        return withRunningPrimary.contains(orphan.id());
    }

    /** Whether another node can have the address of a replica's primary. The replica's link is then up to that node. */
    boolean mayCopyAnotherNode(ViewFacts facts, ClusterNode replica) {
        return Optional.ofNullable(replica.primaryId())
                .flatMap(facts.view::node)
                .map(primary -> primary.hasFlag(ClusterNode.NOADDR))
                .orElse(!group.strays.isEmpty());
    }

    /**
     * A primary that has returned can keep the flag fail for two node timeouts. The link to a frozen one stays up until
     * repl-timeout, so only recent traffic shows that it runs.
     */
    static RepairStep askForLink(NodeCli replica, String further) {
        String note = "If master_link_status is up, ask again after 15 seconds. Stop if it is still up and"
                + " master_last_io_seconds_ago is below 15: the primary runs."
                + " This assumes the default repl-ping-replica-period.";
        return replica.step(Risk.NONE, note + further, "INFO replication");
    }

    /** The link of a replica can be down although its primary runs, for example until a full synchronisation ends. */
    static RepairStep askForPrimary(NodeCli replica) {
        String note = "Stop if this node is a primary, or if its primary has none of the flags fail, fail? and noaddr."
                + " Its shard has recovered then, or it is in another cluster.";
        return replica.step(Risk.NONE, note, "CLUSTER NODES");
    }
}

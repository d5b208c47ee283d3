package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The views of one cluster. Nothing follows from differences between clusters, and MEET would merge them. */
public final class ViewGroup {
    /** All views, in their order. */
    public final List<ViewFacts> views = new ArrayList<>();
    /** The views that show the present state of the cluster: neither older ones nor those of stray or gone nodes. */
    public final List<ViewFacts> current = new ArrayList<>();
    /** The nodes that lost their nodes.conf. */
    public final List<Strays.Stray> strays = new ArrayList<>();

    /** The views of nodes that were gone when the collect script ended. They stay current if no other view is. */
    public final List<ViewFacts> gone = new ArrayList<>();

    private ViewGroup() {}

    /** Groups views by their members; at least one group. Views of new nodes or of no nodes belong to the first. */
    public static List<ViewGroup> of(List<ViewFacts> views) {
        Set<ViewFacts> latest = latest(views);
        Map<ViewFacts, Strays.Stray> strays = Strays.find(latest);
        // A node that was reset keeps its id, which must not link its former cluster to the one of its address.
        Map<ViewFacts, ViewFacts> links = link(views.stream()
                .filter(facts -> facts.hasOwners() || !strays.containsKey(facts))
                .toList());
        Map<ViewFacts, ViewFacts> homes = new HashMap<>();
        strays.forEach((facts, stray) -> homes.put(root(links, facts), root(links, stray.cluster())));
        links.putAll(homes);
        Map<ViewFacts, ViewGroup> groups = new LinkedHashMap<>();
        // Nodes without slots that know only each other are no part of a cluster beside them.
        boolean hasCluster = views.stream().anyMatch(ViewGroup::showsCluster);
        views.stream()
                .filter(facts -> showsCluster(facts) || (hasCluster && hasSeveralMembers(facts)))
                .sorted(Comparator.comparing((ViewFacts facts) -> !showsVoters(facts))
                        .thenComparing(facts -> !facts.hasOwners()))
                .forEach(facts -> groups.computeIfAbsent(root(links, facts), key -> new ViewGroup()));
        List<ViewGroup> all = groups.isEmpty() ? List.of(new ViewGroup()) : List.copyOf(groups.values());
        for (ViewFacts facts : views) {
            ViewGroup group = groups.getOrDefault(root(links, facts), all.get(0));
            group.views.add(facts);
            if (strays.containsKey(facts)) {
                group.strays.add(strays.get(facts));
            } else if (latest.contains(facts)) {
                group.current.add(facts);
            }
        }
        all.forEach(ViewGroup::findGone);
        return all;
    }

    /** Nothing records what changed after the view of such a node, so that view cannot be compared with others. */
    private void findGone() {
        current.stream().filter(facts -> facts.secondLook.isGone()).forEach(gone::add);
        if (current.stream().anyMatch(facts -> !facts.secondLook.isGone() && showsVoters(facts))) {
            current.removeIf(facts -> facts.secondLook.isGone());
        }
    }

    /** The own lines of the nodes of {@link #gone} that run, and only refuse clients. */
    public List<ClusterNode> refusingNodes() {
        return gone.stream()
                .filter(facts -> !facts.secondLook.refusal().isEmpty())
                .map(facts -> facts.view.myself().orElseThrow())
                .toList();
    }

    /** The own lines of the nodes that have replied. A node that loads its data is marked as failed, but returns. */
    public List<ClusterNode> runningNodes() {
        Stream<ClusterNode> serving = current.stream()
                .filter(facts -> facts.format() == TopologyFormat.NODES)
                .flatMap(facts -> facts.view.myself().stream());
        return Stream.concat(serving, refusingNodes().stream()).toList();
    }

    /** False for excerpts that lack slots: those of one cluster need have no node in common. */
    public boolean isClusterOfItsOwn() {
        return views.stream()
                .anyMatch(facts -> facts.missingSlots().isEmpty()
                        || facts.uncountedSlots() == 0
                        || (isWhole(facts) && !isRawReply(facts)));
    }

    /** Whether the view has slot owners or a replica, or has nodes and can have left out the owners. */
    private static boolean showsCluster(ViewFacts facts) {
        boolean countsSlots = facts.dump.context().counts().values().stream().anyMatch(counts -> counts.slots() > 0);
        return facts.hasOwners()
                || countsSlots
                || facts.view.nodes().stream().anyMatch(node -> ViewFacts.primaryId(node) != null)
                || (facts.mayOmitMembers && !facts.view.nodes().isEmpty());
    }

    private static boolean hasSeveralMembers(ViewFacts facts) {
        long members = facts.view.nodes().stream()
                .filter(node -> !node.hasFlag(ClusterNode.HANDSHAKE))
                .count();
        return members > 1;
    }

    private static boolean showsVoters(ViewFacts facts) {
        return facts.hasOwners() && ViewFacts.showsVoters(facts.format());
    }

    /** Whether the view is a whole listing of a server or a tool, with slot owners. */
    private static boolean isWhole(ViewFacts facts) {
        return facts.hasOwners()
                && !facts.mayOmitMembers
                && facts.format() != TopologyFormat.CLIENT
                && facts.view.nodes().stream().noneMatch(ViewFacts::lacksId);
    }

    /** Raw output does not mark the ends of CLUSTER SLOTS or SHARDS, so a part of a reply can look whole. */
    private static boolean isRawReply(ViewFacts facts) {
        return !ViewFacts.showsVoters(facts.format()) && facts.dump.form().startsWith("raw");
    }

    /**
     * Links views that share a member into trees. Only a whole view joins two trees that have whole views, because an
     * excerpt or a log can have nodes of several clusters.
     */
    private static Map<ViewFacts, ViewFacts> link(List<ViewFacts> views) {
        Set<ViewFacts> whole = views.stream().filter(ViewGroup::isWhole).collect(Collectors.toSet());
        List<ViewFacts> wholeFirst = new ArrayList<>(views);
        wholeFirst.sort(Comparator.comparing(facts -> !whole.contains(facts)));
        KnownIds ids = new KnownIds(views);
        Map<ViewFacts, ViewFacts> links = new HashMap<>();
        Map<NodeId, ViewFacts> first = new HashMap<>();
        for (ViewFacts facts : wholeFirst) {
            ViewFacts linked = facts;
            for (ClusterNode node : facts.view.nodes()) {
                ViewFacts other = first.putIfAbsent(ids.of(node), facts);
                if (other != null && !other.equals(linked)) {
                    // If a tree has a whole view, its root is whole.
                    ViewFacts ownRoot = root(links, facts);
                    ViewFacts otherRoot = root(links, other);
                    if (whole.contains(facts) || !whole.contains(ownRoot)) {
                        links.put(ownRoot, otherRoot);
                    } else if (!whole.contains(otherRoot)) {
                        links.put(otherRoot, ownRoot);
                    }
                    linked = other;
                }
            }
        }
        return links;
    }

    private static ViewFacts root(Map<ViewFacts, ViewFacts> links, ViewFacts facts) {
        ViewFacts at = facts;
        for (ViewFacts up = links.getOrDefault(at, at); !up.equals(at); up = links.getOrDefault(at, at)) {
            links.put(at, links.getOrDefault(up, up));
            at = up;
        }
        return at;
    }

    /** Of several views of one node the newest or else the last, unless the cluster was changed after it. */
    private static Set<ViewFacts> latest(List<ViewFacts> views) {
        Map<Object, ViewFacts> last = new HashMap<>();
        Map<NodeId, Long> lastPongs = new HashMap<>();
        views.stream()
                .filter(facts -> !facts.observation.isOutdated())
                .flatMap(facts -> facts.impaired.stream())
                .filter(node -> node.hasFlag(ClusterNode.FAIL))
                .forEach(node -> lastPongs.merge(node.id(), node.pongReceived(), Math::max));
        ViewTimes listings = new ViewTimes(
                views.stream().filter(facts -> !facts.mayOmitMembers).map(facts -> facts.observation));
        // An excerpt that shows no change must not hide what a whole listing shows.
        ViewTimes excerpts = new ViewTimes(
                views.stream().filter(facts -> facts.mayOmitMembers).map(facts -> facts.observation));
        for (ViewFacts facts : views) {
            boolean isOld = facts.observation.isOutdated()
                    || listings.isSuperseded(facts.observation)
                    || excerpts.isContradicted(facts.view)
                    || precedesFailure(facts, lastPongs);
            if (!isOld || views.size() == 1) {
                last.put(facts.view.myself().<Object>map(ClusterNode::id).orElse(facts), facts);
            }
        }
        Set<ViewFacts> latest = new LinkedHashSet<>(views);
        latest.retainAll(new HashSet<>(last.values()));
        return latest;
    }

    /**
     * Whether a pasted view was printed before its node failed: all its times precede that node's last pong elsewhere.
     * A node that is only cut off suspects the others, whatever its clock says.
     */
    private static boolean precedesFailure(ViewFacts facts, Map<NodeId, Long> lastPongs) {
        Long lastPong =
                facts.view.myself().map(node -> lastPongs.get(node.id())).orElse(null);
        if (lastPong == null
                || facts.secondLook.isGone()
                || !facts.impaired.isEmpty()
                || !facts.observation.replication().isEmpty()) {
            return false;
        }
        long printed = ViewTimes.lastTime(facts.view.nodes().stream());
        return printed > 0 && printed < lastPong;
    }

    /** Beside a view with all slots, those of new or reset nodes: they know no other node, and no view ascribes a slot to them. */
    public List<ViewFacts> ofEmptyNodes() {
        List<ViewFacts> alone = current.stream()
                .filter(facts -> !facts.hasOwners() && (facts.isAlone() || facts.showsOneNode()))
                .toList();
        if (alone.isEmpty()
                || current.stream().noneMatch(facts -> facts.missingSlots().isEmpty())) {
            return List.of();
        }
        Set<NodeId> owners = new HashSet<>();
        for (ViewFacts facts : current) {
            // A primary can have been drained and removed since this view.
            facts.voters().stream()
                    .filter(node -> !facts.secondLook
                            .possibleSlots(node.id(), node.slots())
                            .isEmpty())
                    .forEach(node -> owners.add(node.id()));
        }
        return alone.stream()
                .filter(facts -> facts.view.nodes().stream().noneMatch(node -> owners.contains(node.id())))
                .toList();
    }

    /** Whether the views seem to be of two clusters. No repair follows from them. */
    public boolean hasTwoClusters() {
        List<ViewFacts> whole = current.stream()
                .filter(facts -> isWhole(facts) && !facts.forbidsRepair())
                .toList();
        // A node keeps its id when it is removed from one cluster and added to another, and so links their views.
        return whole.stream()
                .anyMatch(facts -> lacksManyOwners(facts, whole.get(0)) || lacksManyOwners(whole.get(0), facts));
    }

    /**
     * Whether a view has an owner for most slots, although it lists at most half of the owners of another. False if it
     * lacks their slots too, as it does after CLUSTER FORGET.
     */
    private static boolean lacksManyOwners(ViewFacts facts, ViewFacts other) {
        SlotSet missing = facts.missingSlots();
        if (2 * missing.size() >= SlotHash.SLOT_COUNT) {
            return false;
        }
        long listed = Stream.concat(other.quorum.reachable.stream(), other.quorum.unreachable.stream())
                .filter(facts::isMember)
                .count();
        return 2 * listed <= other.quorum.voters()
                && (missing.isEmpty()
                        || other.voters().stream()
                                .anyMatch(node -> !facts.isMember(node.id()) && !missing.containsAll(node.slots())));
    }

    /** The number of views; INFO replication or DBSIZE beside a listing is none. */
    public int size() {
        long replies = views.stream()
                .filter(facts -> facts.dump.content() instanceof Dump.Empty
                        && (!facts.observation.replication().isEmpty()
                                || facts.observation.keys().isPresent()))
                .count();
        return replies == views.size() ? views.size() : views.size() - (int) replies;
    }
}

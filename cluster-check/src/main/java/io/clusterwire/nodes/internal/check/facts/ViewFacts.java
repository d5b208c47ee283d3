package io.clusterwire.nodes.internal.check.facts;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Facts about one view that several checks use: replicas of each primary, owners of slots, missing parts of the text. Computed once, in linear time. */
public final class ViewFacts {
    /** The form of a dump that was made from a view, so that nothing follows from the lack of text around it. */
    public static final String WITHOUT_TEXT = "view";

    public final String name;
    public final Dump dump;
    public final Observation observation;

    public final ClusterView view;
    /** Ids that some line mentions and that have no line, ascending. */
    public final SortedSet<NodeId> unlisted = new TreeSet<>();
    /** Whether members can be missing, so that nothing follows from the absence of a node or of an owner. */
    public final boolean mayOmitMembers;
    /** Whether a line or a slot could not be read, or the server does not show an owner. */
    private final boolean mayOmitFields;

    /** Whether the queried node has the address at which it is found, instead of the one that it listed. */
    public final boolean moved;

    /** Whether some slot is in more than one line. */
    public final boolean repeatsSlots;

    /** The nodes that are not healthy or have no address: usually few, so that checks need not read all nodes again. */
    public final List<ClusterNode> impaired = new ArrayList<>();

    public final HiddenOwners hidden;

    public final Quorum quorum;

    public final SecondLook secondLook;

    /** The nodes that have a primary, sorted by its id on first use: a map for each of a thousand views would be too large. */
    private final List<ClusterNode> replicas = new ArrayList<>();

    private boolean replicasSorted;
    private final SlotSet covered;
    /** Kept, because checks compare it for each pair of views. */
    private final SlotSet withoutOwner;

    /** The facts of a listing; {@code movedSelf} replaces the line of the queried node. */
    public ViewFacts(String name, Observation observation, @Nullable ClusterNode movedSelf) {
        this.name = name;
        this.observation = observation;
        this.dump = observation.dump();
        this.moved = movedSelf != null;
        this.view = dump.view()
                .map(listed -> movedSelf == null ? listed : listed.withNode(movedSelf))
                .orElseGet(() -> ClusterView.of(TopologyFormat.CLIENT, List.of()));

        boolean unknownPrimary = false;
        boolean shortened = false;
        long claims = 0;
        SlotSet.Builder owned = SlotSet.builder();
        for (ClusterNode node : view.nodes()) {
            NodeId primary = primaryId(node);
            shortened |= node.id().length() < ID_LENGTH;
            if (primary != null) {
                replicas.add(node);
                unknownPrimary |= !mention(primary) && primary.length() == ID_LENGTH;
            }
            if (hasOpenSlots(node)) {
                node.migrating().forEach(open -> mention(open.node()));
                node.importing().forEach(open -> mention(open.node()));
            }
            if (!isHealthy(node) || isWithoutAddress(node)) {
                impaired.add(node);
            }
            claims += node.slotCount();
            for (int i = 0; i < node.slotRangeCount(); i++) {
                owned.addRange(node.firstSlot(i), node.lastSlot(i));
            }
        }
        covered = owned.build();
        repeatsSlots = claims > covered.size();
        mayOmitMembers = dump.lacksLines()
                || (isNodesText(format()) && (unknownPrimary || view.myself().isEmpty() || isSmallerThanInfoSays()))
                || (covered.size() < SlotHash.SLOT_COUNT && (mayHideOwners(dump) || lacksVerdictOfTool()));
        hidden = new HiddenOwners(view, covered);
        SlotSet gap = mayOmitMembers ? SlotSet.EMPTY : covered.complement().minus(hidden.slots);
        withoutOwner = gap.isEmpty() ? SlotSet.EMPTY : gap;
        mayOmitFields = dump.lacksParts() || !hidden.slots.isEmpty() || (shortened && isNodesText(format()));
        quorum = new Quorum(this);
        secondLook = SecondLook.of(observation.usage(), view.myself().orElse(null));
    }

    /** A tool always says why its entries lack slots. If the text does not, entries or the end of the output were left out. */
    private boolean lacksVerdictOfTool() {
        return format() == TopologyFormat.CLUSTER_CHECK
                && !dump.form().equals(WITHOUT_TEXT)
                && dump.context().troubles().stream().noneMatch(trouble -> switch (trouble.kind()) {
                    case UNCOVERED_SLOTS, UNREACHABLE, UNKNOWN_PRIMARY -> true;
                    default -> false;
                });
    }

    /** Whether the text is known to be a part of the output, so that a node that it only mentions is no finding. */
    public boolean explainsMissingNodes() {
        return dump.lacksLines() || (mayOmitMembers && !isNodesText(format()));
    }

    /** Returns whether the id is that of a member. */
    private boolean mention(NodeId id) {
        boolean member = isMember(id);
        if (!member) {
            unlisted.add(id);
        }
        return member;
    }

    /** Whether an address takes the place of the id, as in CLUSTER SLOTS of Redis 3. */
    public static boolean lacksId(ClusterNode node) {
        return node.id().length() != ID_LENGTH && node.id().toString().contains(":");
    }

    public static boolean hasOpenSlots(ClusterNode node) {
        return !node.migrating().isEmpty() || !node.importing().isEmpty();
    }

    private boolean isSmallerThanInfoSays() {
        ClusterInfo info = info();
        return info != null
                && (info.number("cluster_known_nodes").orElse(0) > view.nodes().size()
                        || info.number("cluster_slots_assigned").orElse(0) > covered.size());
    }

    /** Whether the missing slots can be in text that could not be read. A slot above 16383 is no copying error: the listing itself is invalid. */
    private static boolean mayHideOwners(Dump dump) {
        return dump.hasUnreadText()
                && dump.problems().stream().noneMatch(problem -> problem.code().equals(Problem.SLOT_OUT_OF_RANGE));
    }

    public TopologyFormat format() {
        return view.format();
    }

    /** Whether a member, a slot or an id can be missing. Such a view gets the finding {@code extract}. */
    public boolean forbidsRepair() {
        return mayOmitMembers || mayOmitFields;
    }

    /** Whether the view was printed by this node; a tool lists the node that it was given first. */
    public boolean isQueried(ClusterNode node) {
        return node.isMyself()
                || (format() == TopologyFormat.CLUSTER_CHECK
                        && node.id().equals(view.nodes().get(0).id()));
    }

    /** The line of a node as the text has it, even if the node has {@linkplain #moved moved}. */
    public ClusterNode asListed(ClusterNode node) {
        return moved && node.isMyself()
                ? dump.view().flatMap(ClusterView::myself).orElseThrow()
                : node;
    }

    /** Whether a node printed this view, and was queried at the address that it lists for itself. */
    public boolean hasAnsweredAtItsAddress(ClusterNode node) {
        Endpoint queried = dump.context().queried();
        return node.isMyself()
                && queried != null
                && Objects.equals(queried.host(), node.host())
                && queried.port() == node.portOrTlsPort();
    }

    public boolean isMember(NodeId id) {
        return view.node(id).isPresent();
    }

    /** The id of the node's primary; null for none. */
    public static @Nullable NodeId primaryId(ClusterNode node) {
        return node.role() == NodeRole.PRIMARY ? null : node.primaryId();
    }

    private static NodeId followed(ClusterNode replica) {
        return Objects.requireNonNull(replica.primaryId());
    }

    /** Whether the node that printed the view knows no other node. */
    public boolean isAlone() {
        return isNodesText(format())
                && !forbidsRepair()
                && view.nodes().stream().allMatch(node -> node.isMyself() || node.hasFlag(ClusterNode.HANDSHAKE));
    }

    /** Whether CLUSTER SHARDS lists one node, or {@code --cluster check} found one and tried to reach no other. */
    boolean showsOneNode() {
        boolean listsAll =
                format() == TopologyFormat.SHARDS || (format() == TopologyFormat.CLUSTER_CHECK && !lacksReplies());
        return listsAll && view.nodes().size() == 1 && !forbidsRepair();
    }

    /** Whether the collect script found the node alone, without slots and without keys. MEET cannot cost it data. */
    boolean isBlank() {
        return secondLook.answered()
                && isAlone()
                && !hasOwners()
                && observation.keys().orElse(-1) == 0;
    }

    /** The primaries that own slots, by their first slot. */
    public List<ClusterNode> voters() {
        return view.nodes().stream()
                .filter(node -> node.role() == NodeRole.PRIMARY && node.slotRangeCount() > 0)
                .sorted(Comparator.comparingInt((ClusterNode node) -> node.firstSlot(0))
                        .thenComparing(ClusterNode::id))
                .toList();
    }

    /** The healthy nodes that own slots. */
    public Stream<ClusterNode> healthyOwners() {
        return view.nodes().stream().filter(node -> node.slotRangeCount() > 0 && isHealthy(node));
    }

    /** The first member that owns a slot. {@link ClusterView#owner} would keep an index for each view. */
    @Nullable
    public ClusterNode owner(int slot) {
        for (ClusterNode node : view.nodes()) {
            for (int i = 0; i < node.slotRangeCount(); i++) {
                if (node.firstSlot(i) <= slot && slot <= node.lastSlot(i)) {
                    return node;
                }
            }
        }
        return null;
    }

    /** The nodes that replicate {@code id}, in the order of the text. */
    public List<ClusterNode> replicasOf(NodeId id) {
        if (!replicasSorted) {
            replicas.sort(Comparator.comparing(ViewFacts::followed));
            replicasSorted = true;
        }
        int first = 0;
        int end = replicas.size();
        while (first < end) {
            int middle = (first + end) >>> 1;
            if (followed(replicas.get(middle)).compareTo(id) < 0) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        while (end < replicas.size() && followed(replicas.get(end)).equals(id)) {
            end++;
        }
        return replicas.subList(first, end);
    }

    /** The slots without an owner, if the text shows them; else none. */
    public SlotSet unownedSlots() {
        boolean shown = switch (format()) {
            case NODES, NODES_CONF, SLOTS, SHARDS -> !mayOmitMembers;
            case CLUSTER_CHECK ->
                !mayOmitMembers
                        && (!covered.isEmpty() || !dump.context().counts().isEmpty());
            case CLUSTER_SUMMARY, CLUSTER_PLAN, CLIENT -> false;
        };
        return shown ? withoutOwner : SlotSet.EMPTY;
    }

    /** Whether a node can own slots that the view lacks: CLUSTER SHARDS of Redis can omit those of a failed primary. */
    public boolean mayOwnMissingSlots(ClusterNode node) {
        return format() == TopologyFormat.SHARDS
                && node.role() == NodeRole.PRIMARY
                && node.hasFlag(ClusterNode.FAIL)
                && node.slotRangeCount() == 0
                && covered.size() < SlotHash.SLOT_COUNT;
    }

    /** The slots whose owner is not shown, and whose possible owners have all failed. */
    public SlotSet failedHiddenSlots() {
        return mayOmitMembers ? SlotSet.EMPTY : hidden.failedSlots;
    }

    /** Returns the slots that no member of the text owns, even if the text does not list all members. */
    public SlotSet missingSlots() {
        return covered.complement();
    }

    /** The number of slots that the primaries of a complete summary lack; -1 for other texts. */
    public int uncountedSlots() {
        long counted = 0;
        for (Dump.Counts counts : dump.context().counts().values()) {
            if (counts.slots() < 0) {
                return -1;
            }
            counted += counts.slots();
        }
        return format() != TopologyFormat.CLUSTER_SUMMARY
                        || mayOmitMembers
                        || dump.context().counts().isEmpty()
                ? -1
                : (int) Math.max(0, SlotHash.SLOT_COUNT - counted);
    }

    /** Whether some member owns slots. */
    public boolean hasOwners() {
        return !covered.isEmpty();
    }

    /** Whether the node has none of the flags {@code fail}, {@code fail?}, {@code noaddr} and {@code handshake}. */
    public static boolean isHealthy(ClusterNode node) {
        return !node.hasFlag(ClusterNode.FAIL)
                && !node.hasFlag(ClusterNode.SUSPECTED)
                && !node.hasFlag(ClusterNode.NOADDR)
                && !node.hasFlag(ClusterNode.HANDSHAKE);
    }

    /** Whether the node that printed the view had no link to this one at that time. */
    public boolean lacksLinkTo(ClusterNode node) {
        return node.linkState().equals(ClusterNode.DISCONNECTED) && !node.isMyself() && !isSaved(node);
    }

    /**
     * Whether a line is of a nodes.conf, which a server does not save when a link opens or closes. An excerpt can lack
     * the last line of the file, but only the file has shard ids.
     */
    private boolean isSaved(ClusterNode node) {
        return format() == TopologyFormat.NODES_CONF || node.aux().containsKey(AuxFields.SHARD_ID);
    }

    /** Whether clients cannot reach the node because the text has no address of it. */
    public boolean isWithoutAddress(ClusterNode node) {
        if (node.hasFlag(ClusterNode.HANDSHAKE)) {
            return false;
        }
        boolean reply = format() == TopologyFormat.SLOTS || format() == TopologyFormat.SHARDS;
        return node.hasFlag(ClusterNode.NOADDR) || (reply && node.portOrTlsPort() == 0);
    }

    /** The slots that have no owner, or whose owners are all unavailable. */
    public SlotSet slotsNotServed() {
        if (impaired.isEmpty()) {
            return unownedSlots();
        }
        SlotSet.Builder served = SlotSet.builder();
        for (ClusterNode node : view.nodes()) {
            boolean down = node.hasFlag(ClusterNode.FAIL)
                    || isWithoutAddress(node)
                    || (quorum.isLost() && node.hasFlag(ClusterNode.SUSPECTED));
            for (int i = 0; !down && i < node.slotRangeCount(); i++) {
                served.addRange(node.firstSlot(i), node.lastSlot(i));
            }
        }
        return covered.minus(served.build()).union(unownedSlots()).union(failedHiddenSlots());
    }

    /** The number of slots without an owner or with a failed one in CLUSTER INFO, which can be newer than the view. */
    public int slotsDownByInfo() {
        ClusterInfo info = info();
        long all = SlotHash.SLOT_COUNT;
        long owned = info == null ? all : info.number("cluster_slots_assigned").orElse(all);
        long failed = info == null ? 0 : info.number("cluster_slots_fail").orElse(0);
        return (int) Math.max(0, Math.min(all, all - owned + failed));
    }

    /** Whether a tool could not reach a node, which is missing in its listing. */
    public boolean lacksReplies() {
        return format() == TopologyFormat.CLUSTER_CHECK
                && dump.context().troubles().stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.UNREACHABLE);
    }

    /** CLUSTER INFO of the same node; null if the text has none. */
    @Nullable
    public ClusterInfo info() {
        return dump.content() instanceof Dump.Info alone
                ? alone.info()
                : dump.context().info();
    }

    /**
     * {@code redis} or {@code valkey}; empty if unknown. Without the collect script, a field of Redis 8.4 shows it, or
     * addresses without a bus port, which only Redis 3 prints.
     */
    public String server() {
        ClusterInfo info = info();
        boolean redis = (info != null && info.get("cluster_slot_migration_active_tasks") != null)
                || (isNodesText(format())
                        && !view.nodes().isEmpty()
                        && view.nodes().stream().allMatch(node -> node.busPort() < 0));
        return observation.usage().getOrDefault("server", redis ? "redis" : "");
    }

    /**
     * Whether the view would show a lost majority. Dead primaries then stay suspected: only CLUSTER NODES prints that
     * flag, and it is no reason for a server to save its nodes.conf.
     */
    public boolean showsHealth() {
        ClusterInfo info = info();
        return (info != null && info.get(ClusterInfo.STATE) != null)
                || (format() == TopologyFormat.NODES
                        && !mayOmitMembers
                        && view.nodes().stream().noneMatch(this::isSaved));
    }

    /** Whether the text says that the cluster is down. */
    public boolean isReportedDown() {
        ClusterInfo info = info();
        return (info != null && "fail".equals(info.get(ClusterInfo.STATE)))
                || dump.context().troubles().stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.CLUSTER_DOWN);
    }

    /** Whether it is CLUSTER NODES or nodes.conf, which have epochs, flags, links, open slots and {@code myself}. */
    public static boolean isNodesText(TopologyFormat format) {
        return format == TopologyFormat.NODES || format == TopologyFormat.NODES_CONF;
    }

    /** Whether the format lists every member, so that a node that is missing is not a member. */
    public static boolean listsMembers(TopologyFormat format) {
        return isNodesText(format) || format == TopologyFormat.SHARDS;
    }

    /** Whether the format lists every primary with its slots and its health, so that votes can be counted. */
    public static boolean showsVoters(TopologyFormat format) {
        return isNodesText(format) || format == TopologyFormat.CLUSTER_CHECK;
    }

    /** Whether the format lists replicas completely. CLUSTER SLOTS omits those that have not finished their first synchronisation. */
    public static boolean showsReplicas(TopologyFormat format) {
        return showsVoters(format) || format == TopologyFormat.SHARDS || format == TopologyFormat.CLUSTER_SUMMARY;
    }
}

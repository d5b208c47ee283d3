package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What changed while the collect script ran. It reads the views one after the other, and asks each node again at the
 * end. Views can differ about a slot that changed meanwhile, although the nodes never disagreed. About all other slots
 * they must agree.
 */
public final class Changes {
    /** The slots whose owner or open state changed at some node. */
    public final SlotSet slots;

    /** The views of new nodes that have not finished joining. No client is sent to them. */
    public final Set<ViewFacts> ofJoiningNodes = new HashSet<>();

    /** The changed slots, and the open slots of the nodes at which a tool was working. */
    private final SlotSet moving;

    /** The nodes that own slots in some view. */
    private final Set<NodeId> owners = new HashSet<>();

    /** The new nodes without slots that have met the cluster. Gossip makes them known to all members. */
    private final Set<NodeId> newcomers = new HashSet<>();

    /** The nodes that some member does not list. */
    private final Set<NodeId> partlyKnown = new HashSet<>();

    /** Whether some node has learned of a member or forgotten one. */
    private final boolean membersChanged;

    /** Reads the changes from the views that show the present state. */
    public Changes(List<ViewFacts> views) {
        SlotSet.Builder changed = SlotSet.builder();
        SlotSet.Builder worked = SlotSet.builder();
        for (ViewFacts facts : views) {
            changed.addAll(facts.secondLook.changed());
            if (facts.secondLook.migrationRunning()) {
                facts.view.myself().stream()
                        .flatMap(Changes::openSlots)
                        .forEach(open -> worked.addRange(
                                open.slots().first(), open.slots().last()));
            }
        }
        slots = changed.build();
        moving = worked.addAll(slots).build();
        membersChanged = views.stream().anyMatch(facts -> facts.secondLook.membersChanged());
        boolean recorded = views.stream().anyMatch(facts -> facts.secondLook.answered());
        if (recorded && views.stream().anyMatch(Changes::servesAllSlots)) {
            views.forEach(facts -> facts.voters().forEach(node -> owners.add(node.id())));
            findPartlyKnown(views.stream().filter(facts -> !facts.isAlone()).toList());
            views.stream().filter(this::isJoining).forEach(ofJoiningNodes::add);
            views.forEach(this::addNewcomers);
        }
    }

    private void findPartlyKnown(List<ViewFacts> views) {
        Map<NodeId, Integer> listings = new HashMap<>();
        views.forEach(facts -> facts.view.nodes().forEach(node -> listings.merge(node.id(), 1, Integer::sum)));
        listings.forEach((id, count) -> {
            if (count < views.size()) {
                partlyKnown.add(id);
            }
        });
    }

    private static boolean isMeeting(ViewFacts facts) {
        return facts.impaired.stream().anyMatch(node -> node.hasFlag(ClusterNode.HANDSHAKE));
    }

    private void addNewcomers(ViewFacts facts) {
        boolean isMeeting = isMeeting(facts);
        for (ClusterNode node : facts.view.nodes()) {
            if (mayBeNew(node) && (!node.isMyself() || isMeeting)) {
                newcomers.add(node.id());
            }
        }
    }

    /** A new node has no slots. It can replicate an owner before all members have heard of it. */
    private boolean mayBeNew(ClusterNode node) {
        return !owners.contains(node.id())
                && (!owners.contains(ViewFacts.primaryId(node)) || partlyKnown.contains(node.id()));
    }

    /** Whether a node is new, and needs no further CLUSTER MEET. */
    public boolean isNewcomer(NodeId id) {
        return newcomers.contains(id);
    }

    private static Stream<OpenSlot> openSlots(ClusterNode node) {
        return Stream.concat(node.migrating().stream(), node.importing().stream());
    }

    private static boolean servesAllSlots(ViewFacts facts) {
        return facts.missingSlots().isEmpty() && !facts.isReportedDown();
    }

    /**
     * After CLUSTER MEET, a node learns the owners one by one, and reports {@code cluster_state:fail} for up to five
     * more seconds. A node that cannot reach the owners suspects them after the node timeout, and is not joining.
     */
    private boolean isJoining(ViewFacts facts) {
        ClusterNode self = facts.view.myself().orElse(null);
        return self != null
                && facts.secondLook.answered()
                && (!servesAllSlots(facts) || facts.slotsDownByInfo() > 0)
                && !facts.isAlone()
                && (mayBeNew(self) || (!owners.contains(self.id()) && facts.secondLook.membersChanged()))
                && !ViewFacts.hasOpenSlots(self)
                && facts.impaired.stream().allMatch(node -> node.hasFlag(ClusterNode.HANDSHAKE));
    }

    /** Whether the views are known to be of different states of the cluster. */
    public boolean any() {
        return !moving.isEmpty() || membersChanged;
    }

    /** Whether a finding is an epoch collision of a new node, which cannot decide the owner of a slot. */
    private boolean isCollisionOfNewNode(Finding finding) {
        return finding.code().equals(Finding.EPOCH_COLLISION)
                && !owners.isEmpty()
                && finding.nodes().stream().filter(owners::contains).count() < 2;
    }

    /** Returns a finding about one view as it counts in a cluster that is changing. */
    public Finding applyTo(Finding finding) {
        boolean changed = !finding.slots().isEmpty() && slots.containsAll(finding.slots());
        if (isCollisionOfNewNode(finding) || (changed && finding.code().equals(Finding.SLOTS_ON_REPLICA))) {
            return FindingCopy.asWarning(finding);
        }
        boolean running = finding.code().equals(Finding.OPEN_SLOT)
                && finding.severity() == Severity.WARNING
                && moving.intersects(finding.slots());
        return running ? FindingCopy.withDetail(finding, Details.MIGRATION, "running") : finding;
    }

    /** Adds the findings about the changes themselves. */
    public void report(Findings findings) {
        if (any()) {
            String message = (moving.isEmpty() ? "The members were " : Findings.sentence(moving, "was", "were"))
                    + "changing while the dump was collected.";
            findings.add(Severity.WARNING, Finding.TOPOLOGY_CHANGED, List.of(), moving, message);
        }
        for (ViewFacts facts : ofJoiningNodes) {
            ClusterNode node = facts.view.myself().orElseThrow();
            String message = Findings.subject(node) + " is still joining, and refuses keys. It has no slots.";
            findings.add(Severity.WARNING, Finding.HANDSHAKE, List.of(node.id()), SlotSet.EMPTY, message);
        }
    }
}

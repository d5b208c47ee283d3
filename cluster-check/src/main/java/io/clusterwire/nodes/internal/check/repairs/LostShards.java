package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Repairs for shards of which no node runs: their slots go to an empty primary, or else to the remaining primaries. The
 * keys are lost, except those that a migration has left at a running node.
 */
final class LostShards {
    /** Most primaries among which the slots of one shard are divided; a rebalance can follow. */
    private static final int MOST_HEIRS = 8;

    private final Map<NodeId, List<Repair>> repairs = new HashMap<>();

    /**
     * Finds the lost shards. {@code running} are the nodes that some view shows as healthy, {@code claimed} the slots
     * that nodes claim in their own views, {@code open} those that they migrate or import, and {@code returning} the
     * owners whose shards have a stray or loading node.
     */
    LostShards(Collection<ViewFacts> views, Set<NodeId> running, SlotSet claimed, SlotSet open, Set<NodeId> returning) {
        ViewFacts facts = views.stream()
                .filter(each -> !each.impaired.isEmpty())
                .min(Comparator.comparingInt(each -> each.missingSlots().size()))
                .orElse(null);
        if (facts == null) {
            return;
        }
        List<ClusterNode> lost = facts.voters().stream()
                .filter(node -> !running.contains(node.id())
                        && !returning.contains(node.id())
                        && !node.slots().intersects(claimed)
                        && views.stream()
                                .flatMap(view -> view.replicasOf(node.id()).stream())
                                .noneMatch(replica -> running.contains(replica.id())))
                .toList();
        if (lost.isEmpty()) {
            return;
        }
        List<NodeCli> primaries = facts.view.nodes().stream()
                .filter(node -> node.role() == NodeRole.PRIMARY && running.contains(node.id()))
                .map(node -> NodeCli.of(facts, node))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt((NodeCli each) -> each.node.slotCount())
                        .thenComparing(NodeCli::id))
                .toList();
        Deque<NodeCli> spares = primaries.stream()
                .filter(each -> each.node.slotRangeCount() == 0)
                .collect(Collectors.toCollection(ArrayDeque::new));
        MemberRepair members = new MemberRepair(facts, returning, SlotSet.EMPTY);
        for (ClusterNode primary : primaries.isEmpty() ? List.<ClusterNode>of() : lost) {
            List<NodeCli> heirs = spares.isEmpty()
                    ? primaries.subList(0, Math.min(Math.min(MOST_HEIRS, primary.slotCount()), primaries.size()))
                    : List.of(spares.remove());
            boolean survivors = open.intersects(primary.slots())
                    || views.stream().anyMatch(view -> suggestsKeys(view, primary, running));
            List<Repair> all = new ArrayList<>(List.of(replace(primary, divide(primary.slots(), heirs), survivors)));
            facts.replicasOf(primary.id())
                    .forEach(replica -> all.add(members.remove(replica.id()).onlyIfGone(true)));
            all.add(members.remove(primary.id()).onlyIfGone(true));
            repairs.put(primary.id(), all);
        }
    }

    /** Whether a view shows that a running node can have keys of a lost primary: stranded ones, or as their owner. */
    private static boolean suggestsKeys(ViewFacts facts, ClusterNode lost, Set<NodeId> running) {
        Map<String, String> usage = facts.observation.usage();
        return !usage.getOrDefault("stranded_keys", "0").equals("0")
                || usage.containsKey("not_checked_stranded_keys")
                || facts.voters().stream()
                        .anyMatch(node ->
                                running.contains(node.id()) && node.slots().intersects(lost.slots()));
    }

    /** Whether there is no lost shard. While there is one, empty primaries are reserved for its slots. */
    boolean isEmpty() {
        return repairs.isEmpty();
    }

    /** The repairs for the shard of a primary; none if it is not lost. */
    List<Repair> of(NodeId primary) {
        return repairs.getOrDefault(primary, List.of());
    }

    private static Map<NodeCli, SlotSet> divide(SlotSet slots, List<NodeCli> heirs) {
        Map<NodeCli, SlotSet> shares = new LinkedHashMap<>();
        int slot = -1;
        for (int i = 0; i < heirs.size(); i++) {
            SlotSet.Builder share = SlotSet.builder();
            for (int n = (slots.size() + i) / heirs.size(); n > 0; n--) {
                slot = slots.nextSet(slot + 1);
                share.addRange(slot, slot);
            }
            shares.put(heirs.get(i), share.build());
        }
        return shares;
    }

    /** With {@code survivors}, running nodes can have keys of the slots. Only the script finds them. */
    private static Repair replace(ClusterNode lost, Map<NodeCli, SlotSet> shares, boolean survivors) {
        String heirs =
                Findings.list(shares.keySet().stream().map(NodeCli::address).toList());
        String loss = survivors
                ? "A running primary can have keys of " + Findings.slots(lost.slots())
                        + " from a migration: it then gets their slots, and keeps these keys."
                        + " Keys that only the shard had are not restored"
                : "All keys of " + Findings.slots(lost.slots()) + " are lost";
        List<Object> arguments = new ArrayList<>(List.of(lost.id()));
        shares.forEach((heir, slots) -> arguments.addAll(List.of(heir, slots)));
        String summary =
                "Give the slots of the lost shard " + Findings.shortId(lost.id()) + " to " + heirs + ". " + loss + ".";
        return Repair.of(Repair.Kind.REPLACE_SHARD, lost.id(), Risk.DATA_LOSS, summary, arguments)
                .onlyIfGone(true);
    }
}

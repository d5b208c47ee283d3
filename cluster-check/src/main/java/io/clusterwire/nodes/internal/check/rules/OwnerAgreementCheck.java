package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.KnownIds;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the slot owners of views. A view in which a slot has no owner counts only if it lists an owner that others name: a node that has met nobody
 * cannot know.
 */
public final class OwnerAgreementCheck {
    private final List<ViewFacts> views;
    private final boolean epochsMatter;
    private final Findings findings;
    private final NavigableSet<String> collisions = new TreeSet<>();
    private final KnownIds ids;
    private final SlotSet.Builder disowned = SlotSet.builder();

    public OwnerAgreementCheck(List<ViewFacts> views, boolean epochsMatter, Findings findings) {
        this.views = views;
        this.ids = new KnownIds(views);
        this.epochsMatter = epochsMatter;
        this.findings = findings;
    }

    /** Compares the owners of all slots except those that {@code changed} between the views. */
    public void run(SlotSet changed) {
        int[] bounds = bounds();
        List<@Nullable NodeId[]> owners = new ArrayList<>();
        views.forEach(facts -> owners.add(owners(facts, bounds)));
        Map<List<@Nullable NodeId>, SlotSet.Builder> differing = new LinkedHashMap<>();
        for (int run = 0; run < bounds.length - 1; run++) {
            if (differ(owners, run)) {
                List<@Nullable NodeId> named = new ArrayList<>(owners.size());
                for (@Nullable NodeId[] view : owners) {
                    named.add(view[run]);
                }
                differing.computeIfAbsent(named, key -> SlotSet.builder()).addRange(bounds[run], bounds[run + 1] - 1);
            }
        }
        for (Map.Entry<List<@Nullable NodeId>, SlotSet.Builder> each : differing.entrySet()) {
            SlotSet slots = each.getValue().build().minus(changed);
            if (!slots.isEmpty()) {
                check(each.getKey(), slots);
            }
        }
    }

    /** The slots at which the owner changes in some view, ascending. */
    private int[] bounds() {
        BitSet bounds = new BitSet();
        for (ViewFacts facts : views) {
            for (ClusterNode node : facts.view.nodes()) {
                for (int i = 0; i < node.slotRangeCount(); i++) {
                    bounds.set(node.firstSlot(i));
                    bounds.set(node.lastSlot(i) + 1);
                }
            }
        }
        return bounds.stream().toArray();
    }

    /** The first owner of each run of slots between two bounds. */
    private @Nullable NodeId[] owners(ViewFacts facts, int[] bounds) {
        @Nullable NodeId[] owners = new NodeId[bounds.length];
        for (ClusterNode node : facts.view.nodes()) {
            for (int i = 0; i < node.slotRangeCount(); i++) {
                for (int run = Arrays.binarySearch(bounds, node.firstSlot(i)); bounds[run] <= node.lastSlot(i); run++) {
                    if (owners[run] == null) {
                        owners[run] = ids.of(node);
                    }
                }
            }
        }
        return owners;
    }

    /** The slots that every owner named by a view denies in its own view: clients are redirected in a loop. */
    public SlotSet disownedSlots() {
        return disowned.build();
    }

    private static boolean differ(List<@Nullable NodeId[]> owners, int run) {
        NodeId first = owners.get(0)[run];
        for (@Nullable NodeId[] view : owners) {
            if (!Objects.equals(view[run], first)) {
                return true;
            }
        }
        return false;
    }

    /** Checks slots for which the views, in their order, name these owners. */
    private void check(List<@Nullable NodeId> named, SlotSet slots) {
        NavigableSet<NodeId> owners = new TreeSet<>();
        named.stream().filter(Objects::nonNull).forEach(owners::add);
        Map<String, @Nullable NodeId> byView = new LinkedHashMap<>();
        boolean unowned = false;
        boolean denied = true;
        for (int i = 0; i < views.size(); i++) {
            ViewFacts facts = views.get(i);
            NodeId owner = named.get(i);
            boolean knowsOwner = owners.stream().anyMatch(facts::isMember);
            boolean shown = facts.unownedSlots().contains(slots.nextSet(0));
            if (owner != null || (shown && knowsOwner)) {
                byView.put(facts.name, owner);
                unowned |= owner == null;
            }
        }
        for (NodeId owner : owners) {
            denied &= isDenied(owner, named);
        }
        if (denied && !owners.isEmpty()) {
            disowned.addAll(slots);
        }
        if (owners.size() > 1 || unowned) {
            report(byView, owners, slots);
        }
    }

    /** Whether the owner has its own view and names another owner there, or none. */
    private boolean isDenied(NodeId owner, List<@Nullable NodeId> named) {
        for (int i = 0; i < views.size(); i++) {
            boolean own = views.get(i)
                    .view
                    .myself()
                    .filter(node -> node.id().equals(owner))
                    .isPresent();
            if (own && !owner.equals(named.get(i))) {
                return true;
            }
        }
        return false;
    }

    private void report(Map<String, @Nullable NodeId> byView, NavigableSet<NodeId> owners, SlotSet slots) {
        NodeId newest = epochsMatter ? newest(owners, slots) : null;
        Map<String, @Nullable Object> details = new HashMap<>();
        details.put(Finding.DETAIL_OWNERS, byView);
        details.put(Finding.DETAIL_NEWEST, newest);
        String names = owners.stream().map(this::name).collect(Collectors.joining(" or "))
                + (byView.containsValue(null) ? " or nobody" : "");
        String message = "The owner of " + Findings.slots(slots) + " is " + names + ", depending on the view."
                + (newest == null ? "" : " " + name(newest) + " has the greatest epoch.");
        findings.add(Severity.ERROR, Finding.SLOT_OWNER_DIFFERS, owners, slots, message, details);
    }

    private String name(NodeId id) {
        return Findings.name(views, id);
    }

    /** The owner with the greatest epoch in any view; null if there is no single one, and then a collision is reported. */
    private @Nullable NodeId newest(NavigableSet<NodeId> owners, SlotSet slots) {
        NodeId best = null;
        long bestEpoch = 0;
        boolean tie = false;
        for (NodeId id : owners) {
            long epoch = greatestEpoch(id);
            int order = best == null ? 1 : Long.compareUnsigned(epoch, bestEpoch);
            if (order > 0) {
                best = id;
                bestEpoch = epoch;
                tie = false;
            } else if (order == 0) {
                tie = true;
            }
        }
        Long own = ownEpoch(owners, slots);
        if (!tie && own == null) {
            return best;
        }
        long shared = own == null ? bestEpoch : own;
        if (shared != 0) {
            collide(owners, shared, own != null);
        }
        return null;
    }

    private long greatestEpoch(NodeId id) {
        long greatest = 0;
        for (ViewFacts facts : views) {
            ClusterNode node = facts.view.node(id).orElse(null);
            if (node != null && Long.compareUnsigned(node.configEpoch(), greatest) > 0) {
                greatest = node.configEpoch();
            }
        }
        return greatest;
    }

    /** The epoch that every owner has in its own view, if each claims all these slots there; else null. */
    private @Nullable Long ownEpoch(NavigableSet<NodeId> owners, SlotSet slots) {
        Long shared = null;
        for (NodeId id : owners) {
            ClusterNode own = views.stream()
                    .flatMap(facts -> facts.view.myself().stream())
                    .filter(node -> node.id().equals(id) && node.slots().containsAll(slots))
                    .findFirst()
                    .orElse(null);
            if (own == null || (shared != null && shared != own.configEpoch())) {
                return null;
            }
            shared = own.configEpoch();
        }
        return owners.size() > 1 ? shared : null;
    }

    private void collide(NavigableSet<NodeId> owners, long epoch, boolean ofTheirOwn) {
        NavigableSet<NodeId> ids = new TreeSet<>();
        owners.stream().filter(id -> ofTheirOwn || greatestEpoch(id) == epoch).forEach(ids::add);
        if (ids.size() > 1 && collisions.add(ids + " " + epoch)) {
            UniquenessCheck.reportCollision(findings, epoch, ids);
        }
    }
}

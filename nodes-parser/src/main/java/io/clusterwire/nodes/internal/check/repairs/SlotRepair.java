package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.ShellWords;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.OpenSlots;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Repairs of slot ownership. Each starts with counting the keys, because the text does not show where they are. */
final class SlotRepair {
    private static final String COUNT =
            ". Redis 8 replies 0 for a slot that the node neither owns nor imports, even if it has keys there.";
    private static final String HIDDEN = " Prefer the script of --repair, which finds all keys.";

    private final ViewFacts facts;

    SlotRepair(ViewFacts facts) {
        this.facts = facts;
    }

    /** Gives slots without an owner to the node that has their keys; without keys to {@code named}, their owner in other views. */
    List<Repair> ofUnowned(SlotSet slots, @Nullable NodeId named) {
        // The cluster was never created; or the owner did not reply to the tool, and servers refuse to give its
        // slots away; or the node has lost its cluster, and would become a second one; or the tool saw that
        // other nodes have another view, in which the slots can have an owner.
        boolean disputed =
                facts.dump.context().troubles().stream().anyMatch(line -> line.kind() == Trouble.Kind.DISAGREEMENT);
        if (disputed || !facts.hasOwners() || facts.lacksReplies() || facts.isAlone()) {
            return List.of();
        }
        List<NodeCli> nodes = facts.view.nodes().stream()
                .map(node -> NodeCli.of(facts, node))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(NodeCli::id))
                .toList();
        NodeCli primary = nodes.stream()
                .filter(cli -> cli.node.role() == NodeRole.PRIMARY && (named == null || named.equals(cli.id())))
                .findFirst()
                .orElse(null);
        if (primary == null) {
            return List.of();
        }
        List<RepairStep> steps = new ArrayList<>();
        for (NodeCli node : nodes) {
            steps.add(node.countKeys(slots, COUNT));
        }
        steps.add(primary.step(
                Risk.DATA_LOSS,
                "Send this to the node that has the keys; to this one only if none has any. This assumes that the"
                        + " former owner is gone. If it was only forgotten, or is started later, the keys of one side"
                        + " are lost: look for it and for its replicas first."
                        + HIDDEN,
                "CLUSTER ADDSLOTS " + NodeCli.shellWords(slots)));
        String summary = "Give " + Findings.slots(slots) + " to the primary that has the keys; without keys to "
                + primary.address() + ".";
        return List.of(Repair.of(Repair.Kind.ASSIGN, slots, Risk.DATA_LOSS, summary, List.of(primary, slots), steps));
    }

    /** Moves the keys that a primary has in foreign slots to their owners. Only the script can find those slots. */
    List<Repair> ofStranded(NodeId id) {
        NodeCli holder = NodeCli.of(facts, id);
        if (holder == null) {
            return List.of();
        }
        String summary = "Move the stranded keys of " + holder.address()
                + " to the owners of their slots; keys that clients have deleted since reappear.";
        RepairStep count = holder.listKeys("All its keys, the stranded ones included.");
        return List.of(Repair.of(Repair.Kind.GATHER, id, Risk.OUTAGE, summary, List.of(holder), List.of(count)));
    }

    /** Finishes or cancels the move of an open slot. */
    List<Repair> ofOpen(Finding finding, OpenSlots moves) {
        if (finding.details().containsKey(Details.AT_REPLICA)
                || facts.view
                        .node(finding.nodes().get(0))
                        .filter(node -> node.role() == NodeRole.REPLICA)
                        .isPresent()) {
            return List.of(); // Only a replica shows the mark.
        }
        boolean leaving = Details.MIGRATING.equals(finding.details().get(Finding.DETAIL_DIRECTION));
        NodeCli marked = NodeCli.of(facts, finding.nodes().get(0));
        SlotSet slots = finding.slots();
        if (!leaving && marked != null && marked.node.slots().containsAll(slots)) {
            String note = "The node imports a slot that it owns: this only clears the IMPORTING state.";
            return unmark(marked, slots, "IMPORTING", Risk.NONE, note);
        }
        if (finding.nodes().size() < 2) {
            return List.of(); // The other end of the move is unknown.
        }
        // After a failover the mark still names the former primary.
        NodeId named = finding.nodes().get(1);
        if (leaving) {
            NodeCli target = NodeCli.of(
                    facts, facts.view.node(named).map(ViewFacts::primaryId).orElse(named));
            if (target != null
                    && marked != null
                    && target.id().equals(marked.id())
                    && marked.node.slots().containsAll(slots)) {
                String note = "The target has become a replica of the source: this cancels the move."
                        + " The next check reports keys that had moved as stranded.";
                return unmark(marked, slots, "MIGRATING", Risk.OUTAGE, note);
            }
            if (target != null || marked == null || marked.node.slots().containsAll(slots)) {
                return move(marked, target, slots);
            }
            // The target took slots and then failed. Its successor owns them.
            ClusterNode heir = facts.owner(slots.minus(marked.node.slots()).nextSet(0));
            return heir == null
                    ? List.of()
                    : move(marked, NodeCli.of(facts, heir), slots.minus(slots.minus(heir.slots())));
        }
        ClusterNode owner = facts.owner(slots.nextSet(0));
        // Redis does not update the owner of a slot that it imports, even after a failover.
        NodeId claimant = owner != null && ViewFacts.isHealthy(owner) && owner.role() == NodeRole.PRIMARY
                ? null
                : moves.claimant(slots.nextSet(0));
        NodeCli source = NodeCli.of(facts, claimant != null ? claimant : owner == null ? named : owner.id());
        SlotSet contested = moves.goingElsewhere(slots, finding.nodes().get(0));
        if (marked == null || contested.isEmpty()) {
            return move(source, marked, slots);
        }
        List<Repair> repairs = new ArrayList<>(withdraw(marked, contested));
        if (!contested.equals(slots)) {
            repairs.addAll(move(source, marked, slots.minus(contested)));
        }
        return repairs;
    }

    private static List<Repair> unmark(NodeCli owner, SlotSet slots, String state, Risk risk, String note) {
        Function<SlotSet, String> summary = all ->
                "Clear the " + state + " state of " + Findings.slots(all) + " at the owner, " + owner.address() + ".";
        List<RepairStep> steps = List.of(step(owner, slots, risk, note, "STABLE"));
        return List.of(Repair.ofSlots(Repair.Kind.UNMARK, risk, summary, List.of(owner), slots, steps));
    }

    /** Ends the import of slots that go to a third node. The keys that have arrived follow when that migration is finished. */
    private List<Repair> withdraw(NodeCli node, SlotSet slots) {
        Function<SlotSet, String> summary = all -> "End the import of " + Findings.slots(all) + " at " + node.address()
                + ", because another node is the target.";
        String note = summary.apply(slots) + " The next check reports its keys of these slots as stranded.";
        List<Repair> repairs = new ArrayList<>(List.of(Repair.ofSlots(
                Repair.Kind.WITHDRAW,
                Risk.OUTAGE,
                summary,
                List.of(node),
                slots,
                List.of(step(node, slots, Risk.OUTAGE, note, "STABLE")))));
        repairs.addAll(ofStranded(node.id()));
        return repairs;
    }

    /** Each command tests its own condition: the target accepts a slot at any time, and the source then deletes its keys. */
    private static List<Repair> move(@Nullable NodeCli source, @Nullable NodeCli target, SlotSet slots) {
        if (source == null || target == null || source.id().equals(target.id())) {
            return List.of();
        }
        String owner = "NODE " + target.idWord();
        String finish = NodeCli.forEach(
                slots, slot -> setSlot(source, slot, owner) + " | grep ^OK && " + setSlot(target, slot, owner));
        // Redis counts the keys of the target only with the mark, which a failover loses.
        String cancel = NodeCli.forEach(
                slots,
                slot -> setSlot(target, slot, "IMPORTING " + source.idWord()) + " | grep -q ^OK && "
                        + target.call("INFO keyspace") + " | grep -c '^db[1-9]' | grep -qx 0 && "
                        + target.call("CLUSTER COUNTKEYSINSLOT " + slot) + " | grep -qx 0 && "
                        + setSlot(source, slot, "STABLE") + " && " + setSlot(target, slot, "STABLE"));
        List<RepairStep> steps = List.of(
                source.countKeys(slots, " of the source. Do nothing while a tool is still moving the slot."),
                target.countKeys(
                        slots,
                        " of the target; without the IMPORTING state, Redis replies 0 even if it has some. If both have keys, the script of --repair moves the rest."),
                new RepairStep(finish, Risk.OUTAGE, "If the source has no keys: finish the move."),
                new RepairStep(
                        cancel,
                        Risk.DATA_LOSS,
                        "If the source has keys and the target has none: cancel the move. This sets the target to IMPORTING, counts again, and prints nothing if it cannot cancel or if the target uses other databases. A key that is created at this moment becomes unreachable."));
        Function<SlotSet, String> summary = all -> "Finish the move of " + Findings.slots(all) + " from "
                + source.address() + " to " + target.address() + ", with all keys.";
        return List.of(
                Repair.ofSlots(Repair.Kind.FINISH_MOVE, Risk.OUTAGE, summary, List.of(source, target), slots, steps));
    }

    private static String setSlot(NodeCli node, String slot, String state) {
        return node.call("CLUSTER SETSLOT " + slot + " " + state);
    }

    private static RepairStep step(NodeCli node, SlotSet slots, Risk risk, String note, String state) {
        return new RepairStep(NodeCli.forEach(slots, slot -> setSlot(node, slot, state)), risk, note);
    }

    /** Gives slots that each of two nodes ascribes to the other to the one that has the keys. */
    static List<Repair> ofOwners(@Nullable NodeCli one, @Nullable NodeCli other, SlotSet slots) {
        if (one == null || other == null) {
            return List.of();
        }
        List<RepairStep> steps = new ArrayList<>();
        for (NodeCli node : List.of(one, other)) {
            steps.add(node.countKeys(slots, COUNT));
        }
        steps.addAll(claim(one, other.id(), slots));
        steps.addAll(claim(other, one.id(), slots));
        String summary = "Give " + Findings.slots(slots) + " to " + one.address() + " or " + other.address()
                + ", whichever has the keys.";
        return List.of(Repair.of(Repair.Kind.CLAIM, slots, Risk.DATA_LOSS, summary, List.of(one, other, slots), steps));
    }

    /** Gives slots to a node. The IMPORTING state makes the node take a new epoch, so all nodes accept its claim. */
    private static List<RepairStep> claim(NodeCli node, NodeId other, SlotSet slots) {
        String note =
                "Only if " + node.address() + " has the keys. Keys at the other node stay there, unreachable." + HIDDEN;
        return List.of(
                step(node, slots, Risk.DATA_LOSS, note, "IMPORTING " + ShellWords.quote(other.toString())),
                step(
                        node,
                        slots,
                        Risk.DATA_LOSS,
                        note,
                        "NODE " + ShellWords.quote(node.id().toString())));
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Moves slots to one primary, key by key, as {@code redis-cli --cluster reshard} does. Every step can be repeated. */
public final class SlotMover {
    /** Slots that are open together, so that their commands share round trips. */
    static final int BATCH = 128;

    private final Control control;
    private final Node target;
    private final SetSlots commands;
    private final KeyMover keys;

    public SlotMover(Control control, Node target) {
        this.control = control;
        this.target = target;
        commands = new SetSlots(control);
        keys = new KeyMover(control, target, true);
    }

    /** {@return a mover to the target of a held slot, or to its successor} */
    public static SlotMover continuing(Control control, int slot) throws IOException {
        List<NodeId> shard = control.cluster.heldMoves.get(slot);
        if (shard == null) {
            throw new IllegalStateException("the move of slot " + slot + " has ended");
        }
        Survey survey = control.survey();
        return new SlotMover(
                control,
                survey.withRole(true).stream()
                        .filter(node -> shard.contains(node.id()))
                        .findFirst()
                        .orElseThrow(() -> survey.refusal("the target of slot " + slot
                                + " is unreachable and has no successor: call failOver() or awaitStable() first")));
    }

    static List<Integer> list(SlotSet slots) {
        return IntStream.range(0, SlotHash.SLOT_COUNT)
                .filter(slots::contains)
                .boxed()
                .toList();
    }

    /** Moves slots from whoever owns them, and waits until all members know. If a node refuses a step, the slots and keys return to their owners. */
    public void move(SlotSet slots) throws IOException {
        List<Status> sources = sources(slots);
        requireNoAbsentImporter(slots);
        try {
            for (Status source : sources) {
                transfer(source.node(), source.self().slots().intersect(slots));
            }
        } catch (IOException | RuntimeException e) {
            Undo.after(e, () -> moveBack(sources, slots));
            throw e;
        }
        control.cluster.heldMoves.keySet().removeIf(slots::contains);
        control.settle("the move of slots to " + target);
    }

    private void transfer(Node source, SlotSet slots) throws IOException {
        List<Integer> all = list(slots);
        for (int from = 0; from < all.size(); from += BATCH) {
            List<Integer> batch = all.subList(from, Math.min(all.size(), from + BATCH));
            open(source, batch);
            keys.drain(source, batch);
            commands.set(target, batch, "NODE", target);
            if (from + BATCH >= all.size()) {
                awaitClaim(source, slots);
            }
            release(source, batch);
        }
    }

    /**
     * Lets the source learn of the move on the bus, so that no older message of the target is under way. If the slots
     * moved back, Valkey would take such a message for the end of that import, and delete the keys that have not moved.
     */
    private void awaitClaim(Node source, SlotSet slots) throws IOException {
        if (source instanceof ServerProcess && control.status(source).version().isValkey(8, 0)) {
            control.awaitGossip(
                    "the claim of " + target,
                    () -> control.status(source).self().slots().intersects(slots)
                            ? Optional.of(source + " still owns slots of the move")
                            : Optional.empty());
        }
    }

    /** Held slots stay as they are. */
    private void moveBack(List<Status> sources, SlotSet slots) throws IOException {
        SlotSet unheld =
                control.cluster.heldMoves.keySet().stream().map(SlotSet::of).reduce(slots, SlotSet::minus);
        // A target that had no slots would become a replica when it loses the last one again.
        String migration = "cluster-allow-replica-migration";
        control.send(target, List.of(List.of("CONFIG", "SET", migration, "no")));
        try {
            for (Status source : sources) {
                SlotSet its = source.self().slots().intersect(unheld);
                SlotSet arrived = its.intersect(control.status(target).self().slots());
                close(source.node(), its.minus(arrived));
                new SlotMover(control, source.node()).transfer(target, arrived);
            }
            control.settle("the return of the slots");
        } finally {
            String value = control.cluster.backend.setup.value(migration).orElse("yes");
            control.send(target, List.of(List.of("CONFIG", "SET", migration, value)));
        }
    }

    /** Ends the IMPORTING and MIGRATING states of slots, and returns the keys that have left. */
    private void close(Node source, SlotSet slots) throws IOException {
        List<Integer> open = list(slots.intersect(importing(control.status(target))));
        if (!open.isEmpty()) {
            commands.set(source, open, "STABLE", null);
            new KeyMover(control, source, false).drain(target, open);
            commands.set(target, open, "STABLE", null);
        }
    }

    /** Opens a slot unless it is open, moves some keys, and returns the owner. After a failure, a slot that was closed is closed again. */
    public Node hold(int slot, List<byte[]> moved) throws IOException {
        Node source = sources(SlotSet.of(slot)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(target + " already owns slot " + slot))
                .node();
        boolean wasHeld = control.cluster.heldMoves.containsKey(slot);
        try {
            open(source, List.of(slot));
            control.cluster.heldMoves.put(slot, control.survey().shardNow(List.of(target.id())));
            keys.move(source, moved);
            control.await("the replicas", new Goals(control)::replicated);
        } catch (IOException | RuntimeException e) {
            if (!wasHeld) {
                control.cluster.heldMoves.remove(slot);
                Undo.after(e, () -> close(source, SlotSet.of(slot)));
            }
            throw e;
        }
        return source;
    }

    /** Returns the owners of slots, without the target. Throws before any change if one is missing, or if keys would stay behind. */
    private List<Status> sources(SlotSet slots) throws IOException {
        control.settle("agreement before the move");
        Survey survey = control.survey();
        survey.requirePrimary(target);
        SlotSet missing = slots;
        for (Status member : survey.members) {
            missing = missing.minus(member.self().slots());
            if (member.isPrimary() && member.node() != target) {
                // With its last slot, a primary becomes a replica and drops what it has imported.
                boolean losesAll = member.self().slotCount() > 0
                        && slots.containsAll(member.self().slots());
                requireNoImport(control.cluster, member, losesAll ? SlotSet.ALL : slots);
            }
        }
        if (!missing.isEmpty()) {
            throw survey.refusal("no reachable primary owns " + missing);
        }
        return survey.members.stream()
                .filter(member ->
                        member.node() != target && member.self().slots().intersects(slots))
                .toList();
    }

    /** Throws if one of some slots is half moved to a primary. */
    static void requireNoImport(Cluster cluster, Status primary, SlotSet slots) {
        SlotSet marked = importing(primary);
        for (int slot : list(slots.minus(primary.self().slots()))) {
            if (marked.contains(slot)
                    || cluster.heldMoves
                            .getOrDefault(slot, List.of())
                            .contains(primary.self().id())) {
                throw new IllegalStateException(
                        "slot " + slot + " is half moved to " + primary.node() + ": finish that move first");
            }
        }
    }

    static SlotSet importing(Status primary) {
        return SlotSet.ofRanges(primary.self().importing().stream()
                .map(ClusterNode.OpenSlot::slots)
                .toList());
    }

    /** When Valkey returns and finds that its import has ended, it takes a new epoch, and with it all its old slots and their old data. */
    private void requireNoAbsentImporter(SlotSet slots) throws IOException {
        Survey survey = control.survey();
        List<NodeId> importers = list(slots).stream()
                .flatMap(slot -> control.cluster.heldMoves.getOrDefault(slot, List.of()).stream())
                .toList();
        for (Node node : control.cluster.nodes()) {
            if (!node.isReachable()
                    && importers.contains(node.id())
                    && survey.lines()
                            .anyMatch(line -> line.id().equals(node.id()) && line.hasFlag(ClusterNode.MASTER))) {
                throw survey.refusal(
                        node
                                + " still imports the slot, and could undo writes if it returned later: bring it back or remove it first");
            }
        }
    }

    private void open(Node source, List<Integer> slots) throws IOException {
        commands.set(target, slots, "IMPORTING", source);
        commands.set(source, slots, "MIGRATING", target);
    }

    private void release(Node source, List<Integer> slots) throws IOException {
        try {
            commands.set(source, slots, "NODE", target);
        } catch (IllegalStateException e) {
            // A node becomes a replica when gossip takes its last slot.
            if (control.status(source).isPrimary()) {
                throw e;
            }
        }
    }
}

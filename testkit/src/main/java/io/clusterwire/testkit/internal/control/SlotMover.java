package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Moves slots to one primary, key by key, as {@code redis-cli --cluster reshard} does. Every step can be repeated. */
public final class SlotMover {
    /** Slots that are open together, so that their commands share round trips; and keys in one MIGRATE. */
    private static final int BATCH = 128;

    private static final int CONNECTIONS = 32;

    private final Control control;
    private final Node target;

    public SlotMover(Control control, Node target) {
        this.control = control;
        this.target = target;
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

    /** Moves slots from whoever owns them, and waits until all members know. */
    public void move(SlotSet slots) throws IOException {
        List<Status> sources = sources(slots);
        requireNoAbsentImporter(slots);
        for (Status source : sources) {
            List<Integer> all = list(source.self().slots().intersect(slots));
            for (int from = 0; from < all.size(); from += BATCH) {
                List<Integer> batch = all.subList(from, Math.min(all.size(), from + BATCH));
                open(source.node(), batch);
                drain(source.node(), batch);
                setSlots(target, batch, "NODE", target);
                release(source.node(), batch);
            }
        }
        control.cluster.heldMoves.keySet().removeIf(slots::contains);
        control.settle("the move of slots to " + target);
    }

    /** Opens a slot unless it is open, moves some keys, and returns the owner. */
    public Node hold(int slot, List<byte[]> keys) throws IOException {
        Node source = sources(SlotSet.of(slot)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(target + " already owns slot " + slot))
                .node();
        open(source, List.of(slot));
        control.cluster.heldMoves.put(slot, control.survey().shardNow(List.of(target.id())));
        if (!keys.isEmpty()) {
            control.askAll(source, List.of(migrate(0, keys)));
        }
        control.await("the replicas", new Goals(control)::replicated);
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
        SlotSet marked = SlotSet.ofRanges(primary.self().importing().stream()
                .map(ClusterNode.OpenSlot::slots)
                .toList());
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
        setSlots(target, slots, "IMPORTING", source);
        setSlots(source, slots, "MIGRATING", target);
    }

    private void release(Node source, List<Integer> slots) throws IOException {
        try {
            setSlots(source, slots, "NODE", target);
        } catch (IllegalStateException e) {
            // A node becomes a replica when gossip takes its last slot.
            if (control.status(source).isPrimary()) {
                throw e;
            }
        }
    }

    /** Valkey blocks the connection of each SETSLOT until its replicas have saved it; on several connections, they save once for all. */
    private void setSlots(Node node, List<Integer> slots, String state, Node peer) throws IOException {
        control.askAll(
                node,
                slots.stream()
                        .map(slot -> List.<Object>of("CLUSTER", "SETSLOT", slot, state, peer.id()))
                        .toList(),
                BATCH / CONNECTIONS);
    }

    /** Moves all keys of open slots. From 9.0 on, Valkey can have several databases in a cluster. */
    private void drain(Node source, List<Integer> slots) throws IOException {
        for (String field : control.status(source).fields().keySet()) {
            if (field.matches("db[0-9]+")) {
                int database = Integer.parseInt(field.substring(2));
                List<List<Object>> listings = slots.stream()
                        .map(slot -> List.<Object>of("CLUSTER", "GETKEYSINSLOT", slot, BATCH))
                        .toList();
                List<List<Object>> moves;
                do {
                    moves = askIn(source, database, listings).stream()
                            .map(reply -> ((RespAggregate) reply)
                                    .children().stream()
                                            .map(key -> ((RespText) key).toByteArray())
                                            .toList())
                            .filter(keys -> !keys.isEmpty())
                            .map(keys -> migrate(database, keys))
                            .toList();
                    askIn(source, database, moves);
                } while (!moves.isEmpty());
            }
        }
    }

    private List<RespValue> askIn(Node node, int database, List<List<Object>> commands) throws IOException {
        List<List<Object>> all = new ArrayList<>(commands);
        all.add(0, List.of("SELECT", database));
        return control.askAll(node, all).subList(1, all.size());
    }

    /** The source serves a key as long as it has it, so its value replaces that of an interrupted attempt. */
    private List<Object> migrate(int database, List<byte[]> keys) {
        Setup setup = control.cluster.backend.setup;
        List<Object> words = new ArrayList<>(List.of(
                "MIGRATE",
                Node.HOST,
                target.port(),
                "",
                database,
                setup.waitLimit().toMillis(),
                "REPLACE"));
        if (!setup.password().isEmpty()) {
            words.addAll(List.of("AUTH", setup.password()));
        }
        words.add("KEYS");
        words.addAll(keys);
        return words;
    }
}

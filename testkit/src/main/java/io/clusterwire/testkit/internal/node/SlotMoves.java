package io.clusterwire.testkit.internal.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.Store;
import io.clusterwire.node.ClusterHandler;
import io.clusterwire.node.NodeCore;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.clusterwire.testkit.internal.replication.ClusterEffects;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Applies what a primary tells its replicas about moving slots, and describes those of this node for its own replicas. */
final class SlotMoves implements ClusterEffects {
    /** The fact in a snapshot of Valkey: {@code slot<source,} for each importing slot and {@code slot>target,} for each migrating one. */
    private static final String OPEN_SLOTS = "cluster-slot-states";
    /** How long gossip may take to introduce a node that the primary has named, in milliseconds. */
    private static final long GOSSIP_LIMIT = 30_000;

    private final NodeCore core;
    private final Store store;
    private final ClusterHandler handler;
    private final Logger log;
    /** By slot: the last SETSLOT, if it has been refused. */
    private final Map<String, byte[][]> pending = new HashMap<>();

    private long pendingSince;
    /** Slots of atomic migrations. If the shard does not own one in the end, the primary deletes its keys, and so must a successor. */
    private SlotSet provisional = SlotSet.EMPTY;

    SlotMoves(NodeCore core, Store store, Logger log) {
        this.core = core;
        this.store = store;
        this.log = log;
        handler = new ClusterHandler(core, store);
    }

    @Override
    public void execute(byte[][] command) {
        List<String> words = Arrays.stream(command)
                .map(word -> new String(word, ISO_8859_1).toLowerCase(Locale.ROOT))
                .toList();
        switch (words.get(0) + " " + words.get(1)) {
            case "cluster setslot" -> setSlot(command);
            case "cluster flushslot" -> store.drop(Integer.parseInt(words.get(2)));
            case "cluster syncslots" -> migrate(words);
            case "cluster failover" ->
                log.log(
                        Level.INFO,
                        "the primary names its successor: " + Objects.requireNonNullElse(run(command), "OK"));
            case "trimslots ranges" -> {
                SlotSet slots = ranges(words.subList(3, words.size()));
                each(slots).forEach(store::drop);
                provisional = provisional.minus(slots);
            }
            default -> throw unknown(words);
        }
    }

    private @Nullable String run(byte[][] command) {
        return handler.executeFromPrimary(command, System.currentTimeMillis());
    }

    private void setSlot(byte[][] command) {
        String slot = new String(command[2], ISO_8859_1);
        pending.remove(slot);
        String refusal = run(command);
        if (refusal != null) {
            if (pending.isEmpty()) {
                pendingSince = Follower.millis();
                log.log(Level.INFO, "cannot be elected until SETSLOT " + slot + " of the primary succeeds: " + refusal);
            }
            pending.put(slot, command);
        }
    }

    /** Whether a SETSLOT has not been applied yet. */
    boolean isBehind() {
        return !pending.isEmpty();
    }

    /** Tries refused commands again. Returns false when it gives them up. */
    boolean retry() {
        pending.values().removeIf(command -> run(command) == null);
        if (isBehind() && Follower.millis() - pendingSince > GOSSIP_LIMIT) {
            pending.clear();
            return false;
        }
        return true;
    }

    /** CLUSTER SYNCSLOTS. The keys of a migration come and go by ordinary commands, and the bus reports the new owner. */
    private void migrate(List<String> words) {
        switch (words.get(2)) {
            case "establish" ->
                provisional = provisional.union(ranges(words.subList(words.indexOf("slotsrange") + 1, words.size())));
            case "ack", "capa", "snapshot-eof", "paused", "failover-granted", "finish" -> {}
            case "conf" -> {
                if (words.get(3).equals("asm-task")) {
                    task(words.get(4));
                } else if (!words.get(3).equals("slot-info")) {
                    throw unknown(words);
                }
            }
            default -> throw unknown(words);
        }
    }

    /** A migration of Redis: {@code id:source:target:operation:state:first-last first-last…}, or empty. */
    private void task(String text) {
        if (!text.isEmpty()) {
            String[] fields = text.split(":", -1);
            SlotSet slots = ranges(List.of(fields[5].strip().split("[ -]", -1)));
            boolean staysHere = (fields[3] + ":" + fields[4]).matches("import:completed|migrate:(failed|canceled)");
            provisional = staysHere ? provisional.minus(slots) : provisional.union(slots);
        }
    }

    @Override
    public void loaded(SnapshotReader snapshot) {
        pending.clear();
        provisional = snapshot.importedSlots();
        task(snapshot.fact("cluster-asm-task"));
        each(SlotSet.ALL)
                .filter(slot -> !openState(slot).isEmpty())
                .forEach(slot -> setSlot(Commands.of("CLUSTER", "SETSLOT", "" + slot, "STABLE")));
        for (String open : snapshot.fact(OPEN_SLOTS).split(",", -1)) {
            if (!open.isEmpty()) {
                String[] parts = open.split("[<>]", -1);
                setSlot(Commands.of(
                        "CLUSTER", "SETSLOT", parts[0], open.contains("<") ? "IMPORTING" : "MIGRATING", parts[1]));
            }
        }
    }

    /** Returns the facts for a snapshot for a replica. */
    Map<String, String> facts() {
        String open = each(SlotSet.ALL).mapToObj(this::openState).collect(Collectors.joining());
        return open.isEmpty() || !core.options().version().isValkey(8, 0) ? Map.of() : Map.of(OPEN_SLOTS, open);
    }

    private String openState(int slot) {
        NodeId source = core.state().importingFrom(slot);
        NodeId target = core.state().migratingTo(slot);
        return source != null ? slot + "<" + source + "," : target != null ? slot + ">" + target + "," : "";
    }

    /** This node is a primary now, which ends the atomic migrations of its predecessor. */
    void promoted() {
        each(provisional.minus(core.state().slots()))
                .filter(slot -> core.state().importingFrom(slot) == null)
                .forEach(store::drop);
        provisional = SlotSet.EMPTY;
        pending.clear();
    }

    private static SlotSet ranges(List<String> bounds) {
        SlotSet.Builder slots = SlotSet.builder();
        for (int i = 0; i < bounds.size(); i += 2) {
            slots.addRange(Integer.parseInt(bounds.get(i)), Integer.parseInt(bounds.get(i + 1)));
        }
        return slots.build();
    }

    private static IntStream each(SlotSet slots) {
        return IntStream.iterate(slots.nextSet(0), slot -> slot < SlotHash.SLOT_COUNT, slot -> slots.nextSet(slot + 1));
    }

    private static IllegalArgumentException unknown(List<String> words) {
        return new IllegalArgumentException("unknown command of the primary: "
                + String.join(" ", words.subList(0, Math.min(4, words.size()))));
    }
}

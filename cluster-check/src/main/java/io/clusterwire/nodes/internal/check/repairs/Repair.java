package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.check.Diagnosis;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.RepairStep.Risk;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.rules.ReplicationCheck;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One repair. Only the script carries it out, because each command needs checks of the running nodes.
 *
 * @param kind what it does
 * @param subject what it repairs; several views can give repairs of one kind and subject, and the first is carried out
 * @param action the step of the script
 * @param batch how it is joined with the same repair of other slots; null if it is not
 */
public record Repair(
        Kind kind,
        Object subject,
        Diagnosis.Action action,
        @Nullable Batch batch) {
    /** The slots of a repair, its other arguments, the ids in these, and its summary for any slots. */
    record Batch(SlotSet slots, List<String> nodes, List<NodeId> ids, Function<SlotSet, String> summary) {}

    /** In the order to run them: links between nodes, owners of slots, second copies, then what is not urgent. */
    public enum Kind {
        MEET,
        MEET_IF_THERE,
        /** A MEET by or with a replica. Before its primary, it would reach a majority that can elect it. */
        MEET_REPLICA,
        MEET_REPLICA_IF_THERE,
        RESTORE,
        PROMOTE,
        REPLACE_SHARD,
        UNMARK,
        WITHDRAW,
        FINISH_MOVE,
        CLAIM,
        ASSIGN,
        REJOIN,
        GATHER,
        REPLICATE,
        FAIL_OVER,
        FORGET,
        /** A MEET of nodes that have a link, which only corrects the address that a node lists for itself. */
        MEET_AGAIN;

        /** The name of the action, which is a function of the script. */
        private String action() {
            Kind named = switch (this) {
                case MEET_REPLICA -> MEET;
                case MEET_REPLICA_IF_THERE, MEET_AGAIN -> MEET_IF_THERE;
                default -> this;
            };
            return named.name().toLowerCase(Locale.ROOT);
        }
    }

    static Repair of(Kind kind, Object subject, Risk risk, String summary, List<?> arguments) {
        String name = kind.action();
        List<String> words = arguments.stream().map(Repair::word).toList();
        return new Repair(kind, subject, new Diagnosis.Action(name, words, risk, summary, false), null);
    }

    /** A repair whose arguments are nodes and then slots. Those of one kind and the same nodes become one action. */
    static Repair ofSlots(Kind kind, Risk risk, Function<SlotSet, String> summary, List<NodeCli> nodes, SlotSet slots) {
        Batch batch = new Batch(
                slots,
                nodes.stream().map(Repair::word).toList(),
                nodes.stream().map(NodeCli::id).toList(),
                summary);
        // Views can name different sources for one move, so only the last node identifies the repair.
        Object subject = List.of(slots, nodes.getLast().id());
        return new Repair(kind, subject, action(kind, risk, batch, slots), batch);
    }

    private static Diagnosis.Action action(Kind kind, Risk risk, Batch batch, SlotSet slots) {
        List<Object> arguments = new ArrayList<>(batch.nodes);
        arguments.add(slots);
        return of(kind, slots, risk, batch.summary.apply(slots), arguments).action;
    }

    /** The actions of repairs in their order; those that differ only in their slots become one. */
    static List<Diagnosis.Action> actions(Collection<Repair> repairs) {
        Map<Object, Repair> first = new LinkedHashMap<>();
        Map<Object, SlotSet.Builder> slots = new LinkedHashMap<>();
        for (Repair repair : repairs) {
            Object key = List.of(
                    repair.kind,
                    repair.batch == null ? repair.subject : List.of(repair.batch.nodes, repair.action.risk()));
            first.putIfAbsent(key, repair);
            if (repair.batch != null) {
                slots.computeIfAbsent(key, absent -> SlotSet.builder()).addAll(repair.batch.slots);
            }
        }
        List<Diagnosis.Action> actions = new ArrayList<>();
        first.forEach((key, repair) -> {
            SlotSet.Builder all = slots.get(key);
            actions.add(
                    repair.batch == null || all == null
                            ? repair.action
                            : action(repair.kind, repair.action.risk(), repair.batch, all.build()));
        });
        return actions;
    }

    private static String word(Object argument) {
        if (argument instanceof NodeCli node) {
            return node.id() + "@" + node.address();
        }
        return argument instanceof SlotSet slots ? slots.toString(",") : argument.toString();
    }

    /** How a finding names it. */
    RepairStep step() {
        String condition = action.onlyIfGone() ? " Only if the nodes that do not reply will never return." : "";
        return new RepairStep(action.risk(), action.summary() + condition);
    }

    /** Whether it lets one node meet another. */
    boolean isMeet() {
        return action.name().startsWith("meet");
    }

    /** A replica with the only copy of a shard, whose primary must be restored before this repair. */
    Optional<NodeId> withheldFor(ReplicationCheck replication) {
        if (kind == Kind.FINISH_MOVE && batch != null) {
            // Restoring a target overwrites the moved keys. An empty source would give up the slots without their keys.
            return batch.ids.stream()
                    .flatMap(id -> replication.onlyCopyOf(id).stream())
                    .findFirst();
        }
        // After a MEET of any two nodes, gossip can give the replica the address of its primary.
        // A dump does not show to which primaries stranded keys belong.
        return isMeet() || kind == Kind.GATHER ? replication.onlyCopy() : Optional.empty();
    }

    Repair onlyIfGone(boolean only) {
        return new Repair(
                kind,
                subject,
                new Diagnosis.Action(action.name(), action.arguments(), action.risk(), action.summary(), only),
                null);
    }
}

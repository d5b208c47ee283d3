package io.clusterwire.client;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges a conversation without knowing anything of the client: for each slot, the replies and the final data must be
 * those of one server that executed the commands in the order of their submission. A command that was "not executed"
 * never ran, and one that "may have been" ran at most once.
 *
 * <p>Two kinds of commands may take effect after their place: BLPOP if it found no element there, and a write with
 * an unknown outcome that arrived on a lost connection which the user had no right to kill.
 */
final class Oracle {
    /** A command, or a transaction with semicolons, and what its caller got. */
    static final class Submitted {
        final String text;
        RespValue reply;
        ClientException failure;

        Submitted(String text) {
            this.text = text;
        }

        List<List<String>> commands() {
            return Stream.of(text.split("; ", -1))
                    .map(part -> List.of(part.split(" ", -1)))
                    .toList();
        }

        boolean hasEnded() {
            return reply != null || failure != null;
        }

        @Override
        public String toString() {
            return "\n" + text + " -> " + (failure == null ? reply : failure.getMessage());
        }
    }

    /**
     * The part of a command for one slot.
     *
     * @param reply null if it is unknown
     */
    private record Step(Submitted whole, List<List<String>> commands, String reply) {}

    private record State(Map<String, String> data, Set<Step> late) {}

    private final int slot;
    private final Set<List<String>> unfenced;
    private Set<State> states = Set.of(new State(Map.of(), Set.of()));

    /** @param unfenced see {@link SimulatedCluster#unfenced} */
    Oracle(int slot, Set<List<String>> unfenced) {
        this.slot = slot;
        this.unfenced = unfenced;
    }

    /** Returns what no single server can have done; null if there is nothing. */
    String judge(List<Submitted> conversation, Map<String, String> finalData) {
        List<Submitted> seen = new ArrayList<>();
        for (Submitted one : conversation) {
            Step step = project(one);
            if (step == null) {
                continue;
            }
            seen.add(one);
            boolean isRefusal = one.reply != null && SimulatedNode.REFUSALS.contains(encode(one.reply));
            if (one.failure == null ? !isRefusal : one.failure.mayBeExecuted()) {
                take(step);
            }
            if (states.isEmpty()) {
                return "impossible last reply in slot " + slot + ": " + seen;
            }
        }
        boolean isPossible = states.stream()
                .anyMatch(state ->
                        state.data.equals(finalData) && state.late.stream().allMatch(step -> step.reply == null));
        return isPossible ? null : "impossible data " + finalData + " after " + seen;
    }

    private Step project(Submitted one) {
        List<List<String>> commands = one.commands().stream()
                .filter(words -> !words.get(0).matches("MULTI|EXEC"))
                .toList();
        List<String> first = commands.get(0);
        List<String> keys = SimulatedData.keys(first);
        List<String> own = keys.stream().filter(this::isOwn).toList();
        if (first.get(0).endsWith("SUBSCRIBE")
                || (own.isEmpty() && !first.get(0).matches("KEYS|FLUSHALL"))) {
            return null;
        }
        String reply = one.reply == null ? null : encode(one.reply);
        if (own.size() < keys.size()) {
            boolean reads = first.get(0).equals("MGET");
            commands = List.of(reads ? List.of("MGET", own.get(0)) : List.of("MSET", own.get(0), first.get(2)));
            if (one.reply instanceof RespAggregate values) {
                reply = SimulatedData.array(List.of(encode(values.child(keys.indexOf(own.get(0))))));
            }
        } else if (keys.isEmpty() && one.reply instanceof RespAggregate all) {
            reply = SimulatedData.array(all.children().stream()
                    .map(RespValue::text)
                    .filter(this::isOwn)
                    .sorted()
                    .map(SimulatedData::text)
                    .toList());
        }
        return new Step(one, commands, reply);
    }

    private boolean isOwn(String key) {
        return SimulatedData.slotOf(key) == slot;
    }

    private static String encode(RespValue reply) {
        return reply instanceof RespAggregate all
                ? SimulatedData.array(
                        all.children().stream().map(Oracle::encode).toList())
                : reply.isError()
                        ? "-" + reply.text() + "\r\n"
                        : SimulatedData.text(reply.isNull() ? null : reply.text());
    }

    private void take(Step step) {
        List<String> first = step.commands.get(0);
        Set<State> next = new HashSet<>();
        for (State state : states) {
            execute(state, step, next);
            if (step.reply == null) {
                add(state, next);
            }
            boolean blocks = first.get(0).equals("BLPOP")
                    && !state.data.containsKey(first.get(1))
                    && !SimulatedData.NULL.equals(step.reply);
            if (blocks || (step.reply == null && unfenced.contains(SimulatedCluster.identity(first)))) {
                Set<Step> late = new HashSet<>(state.late);
                late.add(step);
                add(new State(state.data, late), next);
            }
        }
        states = next;
    }

    private static void execute(State state, Step step, Set<State> results) {
        if (step.reply == null && step.whole.text.startsWith("FLUSHALL")) {
            // The slot may be on two nodes, and each executes the command for itself.
            for (String key : state.data.keySet()) {
                State less = new State(new HashMap<>(state.data), state.late);
                less.data.remove(key);
                add(less, results);
                execute(less, step, results);
            }
            return;
        }
        State after = new State(new HashMap<>(state.data), new HashSet<>(state.late));
        after.late.remove(step);
        List<String> replies = new ArrayList<>();
        step.commands.forEach(words -> replies.add(SimulatedData.run(after.data, words)));
        if (step.reply == null
                || step.reply.equals(
                        step.whole.text.startsWith("MULTI") ? SimulatedData.array(replies) : replies.get(0))) {
            add(after, results);
        }
    }

    /** Adds a state, and all that late commands can make of it. */
    private static void add(State state, Set<State> results) {
        if (results.add(state)) {
            state.late.forEach(step -> execute(state, step, results));
        }
    }
}

package io.clusterwire.client;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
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
 * <p>An awaited command is that of another client for all commands that are submitted before its end. If it is an
 * idempotent write, it may be executed several times within that time.
 *
 * <p>Two kinds of commands may take effect after their place: BLPOP if it found no element there, and a write with
 * an unknown outcome that arrived on a lost connection which the user had no right to kill. They act like another client,
 * which can observe that commands without a conflict, such as two reads, have changed places.
 */
final class Oracle {
    /** A command, or a transaction with semicolons, and what its caller got. */
    static final class Submitted {
        final String text;
        RespValue reply;
        ClientException failure;
        long submittedAt;
        long endedAt;
        boolean isAwaited;
        /** How many commands had been submitted before this one, and before its end. */
        int number;

        int numberAtEnd;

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
    private record Step(Submitted whole, List<List<String>> commands, String reply) {
        /** Each node has its own part, and each part may be late. */
        boolean isFlush() {
            return whole.text.startsWith("FLUSHALL");
        }

        boolean precedes(Step later) {
            return (!whole.isAwaited || whole.numberAtEnd <= later.whole.number) && conflicts(later);
        }

        boolean mayBeRetried() {
            return whole.isAwaited && commands.getFirst().getFirst().matches("SET|MSET|FLUSHALL|SUNIONSTORE");
        }

        boolean conflicts(Step other) {
            return commands.stream()
                    .anyMatch(one -> other.commands.stream().anyMatch(two -> changes(one, two) || changes(two, one)));
        }

        private static boolean changes(List<String> writer, List<String> user) {
            List<String> written =
                    SimulatedData.keys(writer.get(0).equals("SUNIONSTORE") ? writer.subList(0, 2) : writer);
            List<String> used = SimulatedData.keys(user);
            return !Set.of("GET", "MGET", "FCALL_RO", "KEYS", "WATCH").contains(writer.get(0))
                    && (written.isEmpty() || used.isEmpty() || !Collections.disjoint(written, used));
        }
    }

    /** The steps that have not had their place yet, and those that may still take effect after it. */
    private record State(Map<String, String> data, BitSet waiting, BitSet late) {}

    private final int slot;
    private final Set<List<String>> unfenced;
    private final List<Step> steps = new ArrayList<>();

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
                steps.add(step);
            }
        }
        return isPossible(finalData, false) || isPossible(finalData, true)
                ? null
                : "no server gives these replies and " + finalData + ": " + seen;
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

    /** Searches all histories. Unless a step is late, those with commuted steps have the same results. */
    private boolean isPossible(Map<String, String> finalData, boolean commutes) {
        BitSet all = new BitSet();
        all.set(0, steps.size());
        Set<State> visited = new HashSet<>();
        Deque<State> open = new ArrayDeque<>(List.of(new State(Map.of(), all, new BitSet())));
        while (!open.isEmpty()) {
            State state = open.pop();
            if (state.waiting.isEmpty()
                    && state.data.equals(finalData)
                    && state.late.stream().allMatch(i -> steps.get(i).reply == null)) {
                return true;
            }
            if (visited.add(state)) {
                state.late.stream()
                        .forEach(i -> execute(
                                new State(
                                        state.data,
                                        state.waiting,
                                        steps.get(i).isFlush() ? state.late : flip(state.late, i)),
                                steps.get(i),
                                open));
                state.waiting.stream()
                        .limit(commutes ? steps.size() : 1)
                        .filter(i -> state.waiting.stream()
                                .noneMatch(j -> j < i && steps.get(j).precedes(steps.get(i))))
                        .forEach(i -> place(new State(state.data, flip(state.waiting, i), state.late), i, open));
            }
        }
        return false;
    }

    private static BitSet flip(BitSet bits, int index) {
        BitSet changed = (BitSet) bits.clone();
        changed.flip(index);
        return changed;
    }

    private void place(State state, int number, Deque<State> results) {
        Step step = steps.get(number);
        List<String> first = step.commands.get(0);
        boolean blocks = first.get(0).equals("BLPOP")
                && !state.data.containsKey(first.get(1))
                && !SimulatedData.NULL.equals(step.reply);
        if (blocks || (step.reply == null && unfenced.contains(SimulatedCluster.identity(first)))) {
            results.push(new State(state.data, state.waiting, flip(state.late, number)));
        }
        if (step.reply == null) {
            results.push(state);
        }
        if (step.mayBeRetried()) {
            State before = new State(state.data, flip(state.waiting, number), state.late);
            execute(before, new Step(step.whole, step.commands, null), results);
        }
        execute(state, step, results);
    }

    private static void execute(State state, Step step, Deque<State> results) {
        if (step.reply == null && step.isFlush()) {
            // The slot may be on two nodes, and each executes the command for itself.
            for (String key : state.data.keySet()) {
                State less = new State(new HashMap<>(state.data), state.waiting, state.late);
                less.data.remove(key);
                results.push(less);
                execute(less, step, results);
            }
            return;
        }
        Map<String, String> data = new HashMap<>(state.data);
        List<String> replies = new ArrayList<>();
        step.commands.forEach(words -> replies.add(SimulatedData.run(data, words)));
        if (step.reply == null
                || step.reply.equals(
                        step.whole.text.startsWith("MULTI") ? SimulatedData.array(replies) : replies.get(0))) {
            results.push(new State(data, state.waiting, state.late));
        }
    }
}

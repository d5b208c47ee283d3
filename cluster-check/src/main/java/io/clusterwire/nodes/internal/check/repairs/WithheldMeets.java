package io.clusterwire.nodes.internal.check.repairs;

import io.clusterwire.nodes.check.Diagnosis.Action;
import java.util.List;
import java.util.stream.Stream;

/**
 * The MEETs that a script may send only if the operator gives up the only copy of a shard.
 *
 * @param actions the MEETs, in the order to run them
 * @param codes the codes of the findings that they repair
 * @param replicas the addresses of all replicas that have an only copy
 */
public record WithheldMeets(List<Action> actions, List<String> codes, List<String> replicas) {
    static final WithheldMeets NONE = new WithheldMeets(List.of(), List.of(), List.of());

    /** Adds those of another cluster. */
    WithheldMeets plus(WithheldMeets other) {
        return new WithheldMeets(
                union(actions, other.actions), union(codes, other.codes), union(replicas, other.replicas));
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}

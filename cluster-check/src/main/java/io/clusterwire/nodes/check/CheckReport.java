package io.clusterwire.nodes.check;

import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The result of a {@link ClusterCheck}. Immutable, safe to share.
 *
 * @param state the state of the cluster: the most severe one of all views
 * @param slotsNotServed the number of slots that have no owner or whose owner is unavailable, 0..16384; empty if the input does not show it
 * @param views the number of views that were checked
 * @param checks the findings about each view, most severe first; with several views each has {@link Finding#DETAIL_VIEW}
 * @param viewChecks the findings about differences between views, most severe first; empty for a single view
 */
public record CheckReport(
        State state, OptionalInt slotsNotServed, int views, List<Finding> checks, List<Finding> viewChecks) {
    /** Whether a cluster serves its slots, most severe first. A closed set. */
    public enum State {
        /** Slots are not served, or the cluster does not accept writes. */
        DOWN,
        /** No slot is known to be down, but there is an error, or a warning in input that shows the state. */
        DEGRADED,
        /** Every slot is served. Only views that newer ones have replaced can have errors or warnings. */
        OK,
        /**
         * The input does not show the state. That takes the whole reply of CLUSTER NODES, CLUSTER INFO, or a run of the
         * collect script that was not ended early.
         */
        UNKNOWN
    }

    /**
     * Copies the lists.
     *
     * @param state the component
     * @param slotsNotServed the component
     * @param views the component
     * @param checks the component
     * @param viewChecks the component
     */
    public CheckReport {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(slotsNotServed, "slotsNotServed");
        checks = List.copyOf(checks);
        viewChecks = List.copyOf(viewChecks);
    }

    /** {@return all findings, first those about differences between views} */
    public Stream<Finding> findings() {
        return Stream.concat(viewChecks.stream(), checks.stream());
    }
}

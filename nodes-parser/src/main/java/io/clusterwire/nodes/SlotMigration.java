package io.clusterwire.nodes;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One atomic slot migration, running or recently ended, as one of its two nodes reports it: in CLUSTER GETSLOTMIGRATIONS of Valkey 9.0, or in CLUSTER
 * MIGRATION STATUS of Redis 8.4. Immutable.
 *
 * @param id the name of the migration, the same on both nodes
 * @param isImport whether the reporting node receives the slots
 * @param slots the slots that move
 * @param source the node that gives the slots; null if the reply does not name it
 * @param target the node that receives the slots; null if the reply does not name it
 * @param state the state as printed, an open set that differs between the servers
 * @param message the last error or the reason for the end; often empty
 * @param fields every string and integer of the entry by its name in the reply, such as {@code create_time}, which Valkey counts in seconds and Redis in
 *     milliseconds
 */
public record SlotMigration(
        String id,
        boolean isImport,
        SlotSet slots,
        @Nullable NodeId source,
        @Nullable NodeId target,
        String state,
        String message,
        Map<String, String> fields) {
    /**
     * Checks that nothing is null that must not be, and copies the fields.
     *
     * @param id the component
     * @param isImport the component
     * @param slots the component
     * @param source the component
     * @param target the component
     * @param state the component
     * @param message the component
     * @param fields the component
     */
    public SlotMigration {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(slots, "slots");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(message, "message");
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** {@return whether the slots have moved: the state is {@code success} or {@code completed}} */
    public boolean hasSucceeded() {
        return state.equals("success") || state.equals("completed");
    }

    /** {@return whether the state is {@code failed}} That is final in Valkey. The target node of Redis retries until the migration is cancelled. */
    public boolean hasFailed() {
        return state.equals("failed");
    }

    /** {@return whether the migration was cancelled, in the spelling of either server} */
    public boolean isCancelled() {
        return state.equals("cancelled") || state.equals("canceled");
    }
}

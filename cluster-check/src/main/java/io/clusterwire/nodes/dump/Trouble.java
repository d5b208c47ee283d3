package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A line of an input that itself reports trouble, such as {@code [ERR] Not all 16384 slots are covered by nodes.}
 *
 * @param kind what the line reports
 * @param line number of the line, from 1
 * @param text the line without prefixes and control characters, at most 200 characters
 * @param node the address that the line names; null if it names none
 * @param slots the slots that the line names; empty if it names none
 * @param primary the id of an unknown primary; null for other kinds
 */
public record Trouble(
        Kind kind,
        int line,
        String text,
        @Nullable Endpoint node,
        SlotSet slots,
        @Nullable NodeId primary) {
    /** What a line reports. A closed set: all other lines are {@link #ERROR} or {@link #WARNING}. */
    public enum Kind {
        /** {@code cluster_state:fail}, or a line with {@code CLUSTERDOWN}. */
        CLUSTER_DOWN,
        /** {@code [ERR] Not all 16384 slots are covered by nodes.} */
        UNCOVERED_SLOTS,
        /** {@code [ERR] Nodes don't agree about configuration!} */
        DISAGREEMENT,
        /** The last line of a nodes.conf is incomplete; servers refuse the file. */
        TRUNCATED,
        /** Any other {@code [ERR] …}. */
        ERROR,
        /** {@code [WARNING] Node … has slots in importing state …} */
        IMPORTING_SLOTS,
        /** {@code [WARNING] Node … has slots in migrating state …} */
        MIGRATING_SLOTS,
        /** {@code [WARNING] The following slots are open: …} */
        OPEN_SLOTS,
        /** {@code *** WARNING: … claims to be slave of unknown node ID …} */
        UNKNOWN_PRIMARY,
        /** {@code Could not connect to … at …} */
        UNREACHABLE,
        /** {@code Waiting for the cluster to join}, and no check after it. */
        NOT_JOINED,
        /** Any other {@code [WARNING] …}. */
        WARNING
    }

    /**
     * Checks the components that must not be null.
     *
     * @param kind the component
     * @param line the component
     * @param text the component
     * @param node the component
     * @param slots the component
     * @param primary the component
     */
    public Trouble {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(slots, "slots");
    }
}

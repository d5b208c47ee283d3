package io.clusterwire.cli.bus;

import io.clusterwire.cli.capture.Address;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.slot.SlotSet;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One line of a timeline. Frames that repeat it add their senders to {@link #by}. */
final class Event {
    /** What happened to the node; {@link TimelineOutput} has the sentences. */
    enum Kind {
        SILENT,
        REFUSES,
        BACK,
        SUSPECTED,
        FAIL,
        FAIL_GOSSIP,
        CLEARED,
        CLUSTER_DOWN,
        CLUSTER_OK,
        MANUAL_FAILOVER,
        PAUSED,
        VOTE_REQUEST,
        VOTES,
        VOTE_REFUSED,
        NO_VOTE,
        PRIMARY,
        SLOTS_TAKEN,
        SLOTS_DROPPED,
        STALE_CLAIM,
        FAILOVER,
        UPDATE,
        REPLICA,
        MEET,
        FORGOTTEN,
        ADDRESS
    }

    final Kind kind;
    final Stamp stamp;
    /** The node that the event is about; null if there is none or the capture does not show it. */
    final @Nullable Member node;

    final Set<Member> by = new LinkedHashSet<>();
    /** Nanoseconds since earlier events. */
    final Map<Kind, Long> since = new EnumMap<>(Kind.class);

    Stamp last;

    @Nullable
    Member other;

    @Nullable
    Long epoch;

    @Nullable
    Address address;

    @Nullable
    String reason;

    SlotSet slots = SlotSet.EMPTY;

    Event(Kind kind, Stamp stamp, @Nullable Member node) {
        this.kind = kind;
        this.stamp = stamp;
        this.node = node;
        this.last = stamp;
    }
}

package io.clusterwire.cli.bus;

import io.clusterwire.bus.BusFrame;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a timeline that follows elections, roles and slots. A node's first frame shows its state, and later ones show changes. */
final class OwnerWatch {
    /** Servers give a manual failover up after 5 s by default. */
    private static final long MANUAL_FAILOVER_NANOS = 10 * Stamp.SECOND;

    private final Events events;
    private final FailureWatch failures;
    /** The slots of which each node is the last known owner. */
    private final Map<Member, SlotSet> owned = new LinkedHashMap<>();
    /** For each request for votes, the primaries that had slots. */
    private final Map<Event, Set<Member>> electorates = new LinkedHashMap<>();

    OwnerWatch(Events events, FailureWatch failures) {
        this.events = events;
        this.failures = failures;
    }

    /**
     * Returns whether a header was written before one that has been read. Both nodes of a failover change their roles within one current epoch, so
     * there the config epoch decides.
     */
    static boolean isOutdated(Member sender, BusFrame frame) {
        if (frame.currentEpoch() != sender.currentEpoch) {
            return Long.compareUnsigned(frame.currentEpoch(), sender.currentEpoch) < 0;
        }
        if (sender.primary != null) {
            return frame.replicaOf().isEmpty()
                    && !frame.slots().isEmpty()
                    && sender.equals(sender.primary.replaced)
                    && Long.compareUnsigned(frame.configEpoch(), sender.primary.configEpoch) < 0;
        }
        return sender.replaced != null
                && sender.replaced.id.equals(BusReport.text(frame.replicaOf()))
                && Long.compareUnsigned(frame.configEpoch(), sender.configEpoch) < 0;
    }

    /** Reads the header of a replica, which has the slots and the epoch of its primary. */
    void replica(Member sender, Member primary, BusFrame frame, Stamp stamp) {
        if (sender.slots != null && !primary.equals(sender.primary)) {
            events.add(Event.Kind.REPLICA, stamp, sender).other = primary;
        }
        sender.join(primary);
        sender.primary = primary;
        sender.slots = SlotSet.EMPTY;
        if (primary.slots == null && !frame.slots().isEmpty()) {
            primary(primary, frame, stamp);
        }
    }

    void primary(Member node, BusFrame frame, Stamp stamp) {
        SlotSet before = node.slots;
        Member old = node.primary;
        node.primary = null;
        node.configEpoch = frame.configEpoch();
        if (old == null && before != null && frame.slots().matches(before)) {
            return;
        }
        SlotSet slots = frame.slots().toSlotSet();
        node.slots = slots;
        SlotSet free = take(node, before == null ? slots : slots.minus(before), stamp);
        if (before != null) {
            slots(Event.Kind.SLOTS_TAKEN, node, null, free, stamp);
            slots(
                    Event.Kind.SLOTS_DROPPED,
                    node,
                    null,
                    before.minus(slots).intersect(owned.getOrDefault(node, SlotSet.EMPTY)),
                    stamp);
        } else if (!free.isEmpty()) {
            electorates.values().forEach(voters -> enrol(voters, node));
        }
        if (old != null) {
            node.replaced = old;
            promoted(node, old, !slots.isEmpty(), stamp);
        }
    }

    /** Gives slots to a node, except those that another one claims in a later epoch. Returns those that had no known owner. */
    private SlotSet take(Member node, SlotSet gained, Stamp stamp) {
        SlotSet free = gained;
        SlotSet won = gained;
        for (Map.Entry<Member, SlotSet> entry : owned.entrySet()) {
            Member owner = entry.getKey();
            if (owner.equals(node)
                    || !owner.isInClusterOf(node)
                    || !entry.getValue().intersects(gained)) {
                continue;
            }
            SlotSet common = entry.getValue().intersect(gained);
            free = free.minus(common);
            if (owner.slots != null
                    && owner.slots.intersects(common)
                    && Long.compareUnsigned(owner.configEpoch, node.configEpoch) >= 0) {
                won = won.minus(common);
                slots(Event.Kind.STALE_CLAIM, node, owner, common, stamp);
            } else {
                entry.setValue(entry.getValue().minus(common));
                slots(Event.Kind.SLOTS_TAKEN, node, owner, common, stamp);
                events.close(Event.Kind.SLOTS_TAKEN, owner, node);
            }
        }
        owned.merge(node, won, SlotSet::union);
        return free;
    }

    /** A resharding moves slot after slot, and is one event. */
    private void slots(Event.Kind kind, Member node, @Nullable Member other, SlotSet slots, Stamp stamp) {
        if (!slots.isEmpty()) {
            Event event = events.recent(kind, stamp, node, other);
            event.other = other;
            event.epoch = node.configEpoch;
            event.slots = event.slots.union(slots);
        }
    }

    private void promoted(Member node, Member old, boolean hasSlots, Stamp stamp) {
        Event event = events.add(hasSlots ? Event.Kind.FAILOVER : Event.Kind.PRIMARY, stamp, node);
        event.other = old;
        event.epoch = node.configEpoch;
        failures.measure(event, old);
        Event manual = events.find(Event.Kind.MANUAL_FAILOVER, node, null);
        if (manual != null && stamp.since(manual.last) < MANUAL_FAILOVER_NANOS) {
            event.since.put(manual.kind, stamp.since(manual.last));
        }
        Event request = events.find(Event.Kind.VOTE_REQUEST, node, node.configEpoch);
        if (request != null) {
            event.since.put(request.kind, stamp.since(request.stamp));
        }
        events.close(Event.Kind.MANUAL_FAILOVER, node, null);
        events.close(Event.Kind.SLOTS_TAKEN, node, old);
    }

    void voteRequest(Member candidate, long epoch, Stamp stamp) {
        Event request = events.once(Event.Kind.VOTE_REQUEST, stamp, candidate, epoch);
        if (!electorates.containsKey(request)) {
            request.epoch = epoch;
            request.other = candidate.primary;
            Set<Member> voters = new LinkedHashSet<>();
            owned.forEach((owner, slots) -> {
                if (owner.slots != null && owner.slots.intersects(slots)) {
                    enrol(voters, owner);
                }
            });
            electorates.put(request, voters);
        }
    }

    private void enrol(Set<Member> voters, Member voter) {
        voters.add(voter);
        events.countMention();
    }

    /** A vote does not name its candidate: that is the node to which it is sent. */
    void vote(Member voter, @Nullable Member candidate, long epoch, Stamp stamp) {
        Event votes = events.once(Event.Kind.VOTES, stamp, candidate, epoch);
        votes.epoch = epoch;
        events.mention(votes, voter);
    }

    /** Like a vote, a refusal is sent to the candidate. */
    void refusal(Member voter, @Nullable Member candidate, long epoch, String reason, Stamp stamp) {
        Event refusal = events.once(Event.Kind.VOTE_REFUSED, stamp, candidate, List.of(epoch, reason));
        refusal.epoch = epoch;
        refusal.reason = reason;
        events.mention(refusal, voter);
        Event request = events.find(Event.Kind.VOTE_REQUEST, candidate, epoch);
        Set<Member> silent = request == null ? null : electorates.get(request);
        if (silent != null) {
            silent.remove(voter);
        }
    }

    void finish() {
        electorates.forEach((request, voters) -> {
            Event votes = events.find(Event.Kind.VOTES, request.node, request.epoch);
            if (votes != null) {
                voters.removeAll(votes.by);
            }
            voters.removeIf(voter -> !voter.isInClusterOf(Objects.requireNonNull(request.node)));
            if (!voters.isEmpty()) {
                Event missing =
                        events.add(Event.Kind.NO_VOTE, votes == null ? request.stamp : votes.stamp, request.node);
                missing.epoch = request.epoch;
                missing.by.addAll(voters);
            }
        });
    }
}

package io.clusterwire.cli.bus;

import io.clusterwire.cli.capture.Stamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of a timeline, up to a limit. */
final class Events {
    static final int MAX_EVENTS = 10_000;
    static final int MAX_MENTIONS = 500_000;

    private static final long REPEAT_NANOS = 10 * Stamp.SECOND;

    private record Key(
            Event.Kind kind,
            @Nullable Member node,
            @Nullable Object detail) {}

    private final List<Event> all = new ArrayList<>();
    private final Map<Key, Event> latest = new HashMap<>();
    private int mentions;

    Event add(Event.Kind kind, Stamp stamp, @Nullable Member node) {
        Event event = new Event(kind, stamp, node);
        all.add(event);
        return event;
    }

    /** Returns the one event of this kind, node and detail, which is added if it is new. */
    Event once(Event.Kind kind, Stamp stamp, @Nullable Member node, @Nullable Object detail) {
        return latest.computeIfAbsent(new Key(kind, node, detail), key -> add(kind, stamp, node));
    }

    /** As {@link #once}, but a repetition after a pause is a new event. */
    Event recent(Event.Kind kind, Stamp stamp, @Nullable Member node, @Nullable Object detail) {
        if (stamp.since(once(kind, stamp, node, detail).last) > REPEAT_NANOS) {
            close(kind, node, detail);
        }
        Event event = once(kind, stamp, node, detail);
        event.last = stamp;
        return event;
    }

    @Nullable
    Event find(Event.Kind kind, @Nullable Member node, @Nullable Object detail) {
        return latest.get(new Key(kind, node, detail));
    }

    /** Makes the next such event a new one. */
    void close(Event.Kind kind, @Nullable Member node, @Nullable Object detail) {
        latest.remove(new Key(kind, node, detail));
    }

    void mention(Event event, Member by) {
        mentions += event.by.add(by) ? 1 : 0;
    }

    /** Counts a mention of a node that is kept outside of an event. */
    void countMention() {
        mentions++;
    }

    boolean isFull() {
        return all.size() >= MAX_EVENTS || mentions >= MAX_MENTIONS;
    }

    List<Event> inOrder() {
        return all.stream()
                .sorted(Comparator.comparingLong(event -> event.stamp.nanos()))
                .toList();
    }
}

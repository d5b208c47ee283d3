package io.clusterwire.cli.bus;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.cli.capture.Stamp;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a timeline that follows silence, suspicion, FAIL and recovery. */
final class FailureWatch {
    /** Nodes are quiet for seconds in normal operation. A node is silent only if it owes an answer for this long. */
    private static final long UNANSWERED_NANOS = 2 * Stamp.SECOND;
    /** The same for a node that is suspected. */
    private static final long SUSPECT_UNANSWERED_NANOS = Stamp.SECOND / 10;

    private static final List<Event.Kind> REPORTS =
            List.of(Event.Kind.SUSPECTED, Event.Kind.FAIL, Event.Kind.FAIL_GOSSIP);

    private final Events events;
    /** The first PING since each node's last frame. */
    private final Map<Member, Stamp> asked = new HashMap<>();
    /** For each node, the peers whose last word was that it fails. */
    private final Map<Member, Set<Member>> reporters = new HashMap<>();

    FailureWatch(Events events) {
        this.events = events;
    }

    void pinged(Member node, Stamp stamp) {
        asked.putIfAbsent(node, stamp);
    }

    /** Notes that the node has sent bytes which the capture lacks. They can be the answer. */
    void missed(Member node) {
        asked.remove(node);
    }

    void refused(Member node, Stamp stamp) {
        events.once(Event.Kind.REFUSES, stamp, node, null);
    }

    void heard(Member node, Stamp stamp) {
        Stamp silent = silentSince(node, stamp);
        if (silent != null) {
            events.add(Event.Kind.SILENT, silent, node);
            events.add(Event.Kind.BACK, stamp, node).since.put(Event.Kind.SILENT, stamp.since(silent));
            // The state that it reports now does not belong on a line from the time of its silence.
            events.close(Event.Kind.CLUSTER_DOWN, null, null);
            events.close(Event.Kind.CLUSTER_OK, null, null);
        } else if (node.lastFrame == null && firstReport(node) != null) {
            events.add(Event.Kind.BACK, stamp, node);
        }
        events.close(Event.Kind.REFUSES, node, null);
        asked.remove(node);
        node.lastFrame = stamp;
    }

    /** Returns the last frame of a node if the capture shows that it should have sent another one by {@code now}. */
    private @Nullable Stamp silentSince(Member node, Stamp now) {
        Stamp last = node.lastFrame;
        if (last == null) {
            return null;
        }
        Event report = firstReport(node);
        Stamp ping = asked.get(node);
        boolean suspected = report != null && report.stamp.since(last) > 0;
        boolean silent = ping == null
                ? suspected && now.since(last) >= UNANSWERED_NANOS
                : now.since(ping) >= (suspected ? SUSPECT_UNANSWERED_NANOS : UNANSWERED_NANOS);
        return silent || events.find(Event.Kind.REFUSES, node, null) != null ? last : null;
    }

    private @Nullable Event firstReport(Member node) {
        for (Event.Kind kind : REPORTS) {
            Event event = events.find(kind, node, null);
            if (event != null) {
                return event;
            }
        }
        return null;
    }

    void gossip(Member sender, Member node, int flags, Stamp stamp) {
        Set<Member> reporting = reporters.computeIfAbsent(node, key -> new HashSet<>());
        if ((flags & (NodeFlags.PFAIL | NodeFlags.FAIL)) == 0) {
            if (reporting.remove(sender)) {
                events.mention(events.once(Event.Kind.CLEARED, stamp, node, null), sender);
            }
        } else if ((flags & NodeFlags.FAIL) == 0) {
            if (reporting.add(sender) || !isCleared(node)) {
                report(Event.Kind.SUSPECTED, sender, node, stamp);
            }
        } else {
            if (reporting.add(sender)) {
                events.countMention();
            }
            if (events.find(Event.Kind.FAIL, node, null) == null) {
                events.mention(events.once(Event.Kind.FAIL_GOSSIP, stamp, node, null), sender);
            }
        }
    }

    void fail(Member sender, Member node, Stamp stamp) {
        reporters.computeIfAbsent(node, key -> new HashSet<>()).add(sender);
        report(Event.Kind.FAIL, sender, node, stamp);
    }

    private boolean isCleared(Member node) {
        return events.find(Event.Kind.CLEARED, node, null) != null;
    }

    /** A report after a recovery starts a new incident. */
    private void report(Event.Kind kind, Member sender, Member node, Stamp stamp) {
        if (isCleared(node)) {
            REPORTS.forEach(each -> events.close(each, node, null));
            events.close(Event.Kind.CLEARED, node, null);
        }
        events.mention(events.once(kind, stamp, node, null), sender);
    }

    /** Adds to a failover how long ago the steps of the failure of {@code old} were. */
    void measure(Event failover, Member old) {
        Stamp silent = silentSince(old, failover.stamp);
        if (silent != null) {
            failover.since.put(Event.Kind.SILENT, failover.stamp.since(silent));
        }
        for (Event.Kind kind : List.of(Event.Kind.SUSPECTED, Event.Kind.FAIL)) {
            Event step = events.find(kind, old, null);
            if (step != null && !isCleared(old)) {
                failover.since.put(kind, failover.stamp.since(step.stamp));
            }
        }
    }

    void finish(Member node, Stamp end) {
        Stamp silent = silentSince(node, end);
        if (silent != null) {
            events.add(Event.Kind.SILENT, silent, node);
        }
    }
}

package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.PermanentException;
import io.clusterwire.testkit.internal.backend.Setup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shortens the node timeout during one wait. Nodes ping every half node timeout, reconnect every tenth, and keep a FAIL flag for two, so with a timeout of
 * minutes no wait would end. Not thread-safe.
 */
final class ShortTimeouts implements AutoCloseable {
    /** Up to the default of servers, a test gets the timing that it has asked for, until half of the wait limit has passed. */
    private static final Duration REALISTIC = Duration.ofSeconds(15);

    private static final Duration SHORT = Duration.ofSeconds(2);
    /** Most waits end by then without help. */
    private static final Duration GRACE = Duration.ofMillis(300);

    private final Control control;
    private final Setup setup;
    private final boolean detectsFailures;
    private final boolean isLong;
    private final Duration timeout;
    private final long start = System.nanoTime();
    private final Map<Node, Duration> former = new HashMap<>();
    private boolean hasChosen;

    /** Without {@code detectsFailures}, a primary that is absent and not yet flagged as failed stays so if possible. */
    ShortTimeouts(Control control, boolean detectsFailures) {
        this.control = control;
        this.detectsFailures = detectsFailures;
        setup = control.cluster.backend.setup;
        isLong = setup.nodeTimeout().compareTo(REALISTIC) > 0;
        Duration least = setup.tls() ? SHORT.multipliedBy(2) : SHORT; // A handshake has to fit in.
        Duration tenth = setup.waitLimit().dividedBy(10);
        timeout = isLong || tenth.compareTo(least) < 0 ? least : tenth;
    }

    void applyIfDue() throws IOException {
        if (timeout.compareTo(setup.nodeTimeout()) >= 0) {
            return;
        }
        long waited = System.nanoTime() - start;
        if (waited > setup.waitLimit().toNanos() / 2 || (isLong && detectsFailures)) {
            shorten(control.cluster.nodes().stream().filter(Node::isResponsive).toList());
        } else if (isLong && !hasChosen && waited > GRACE.toNanos()) {
            shorten(harmless(control.survey()));
            hasChosen = true;
        }
    }

    /** Returns the members, but too few primaries to declare another one failed. Those with broken links come first. */
    private static List<Node> harmless(Survey survey) {
        List<NodeId> voters = survey.voters();
        List<NodeId> unnoticed = survey.lines()
                .filter(line -> line.slotCount() > 0 && survey.isAbsent(line.id()) && !line.hasFlag(ClusterNode.FAIL))
                .map(ClusterNode::id)
                .toList();
        List<Node> chosen = new ArrayList<>();
        List<Status> unsuspecting = new ArrayList<>();
        int allowed = voters.size() / 2;
        for (Status member : survey.members) {
            if (unnoticed.isEmpty() || !survey.hasMajority() || member.self().slotCount() == 0) {
                chosen.add(member.node());
            } else if (member.view().nodes().stream()
                    .anyMatch(line -> unnoticed.contains(line.id()) && line.hasFlag(ClusterNode.SUSPECTED))) {
                chosen.add(member.node());
                allowed--;
            } else {
                unsuspecting.add(member);
            }
        }
        unsuspecting.stream()
                .sorted(Comparator.comparingLong(ShortTimeouts::brokenLinks).reversed())
                .limit(Math.max(0, allowed))
                .forEach(member -> chosen.add(member.node()));
        return chosen;
    }

    private static long brokenLinks(Status member) {
        return member.view().nodes().stream()
                .filter(line -> !line.linkState().equals(ClusterNode.CONNECTED) || line.pingSent() > 0)
                .count();
    }

    private void shorten(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            try {
                if (!former.containsKey(node)) {
                    Duration before = node.swapNodeTimeout(timeout);
                    // The wait of another thread, or an enclosing one, may have shortened it already.
                    former.put(node, before.equals(timeout) ? setup.nodeTimeout() : before);
                }
            } catch (PermanentException e) {
                if (detectsFailures && setup.nodeTimeout().compareTo(setup.waitLimit()) >= 0) {
                    throw new PermanentException(
                            "the node timeout is longer than the wait limit, and cannot be shortened: "
                                    + e.getMessage());
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            for (Map.Entry<Node, Duration> entry : former.entrySet()) {
                if (entry.getKey().isResponsive()) {
                    entry.getKey().swapNodeTimeout(entry.getValue());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot restore the node timeout: " + e.getMessage(), e);
        }
    }
}

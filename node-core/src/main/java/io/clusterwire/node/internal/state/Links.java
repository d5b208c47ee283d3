package io.clusterwire.node.internal.state;

import io.clusterwire.node.internal.host.Clock;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The connections of a core. A number is reused after the host has reported that the connection is closed. */
public final class Links {
    private final Clock clock;
    private final CheckSchedule schedule;
    private @Nullable Link[] byNumber = new Link[8];
    private final BitSet used = new BitSet();

    /** No lower number is free. */
    private int firstFree;
    /** Connections that the host is to open or to close. */
    private final ArrayDeque<Link> changed = new ArrayDeque<>();

    public Links(Clock clock, CheckSchedule schedule) {
        this.clock = clock;
        this.schedule = schedule;
    }

    public @Nullable Link get(int number) {
        return number >= 0 && number < byNumber.length ? byNumber[number] : null;
    }

    public Link accept(String remoteHost, String localHost) {
        return add(true, remoteHost, localHost);
    }

    public void open(KnownNode member) {
        Link link = add(false, "", "");
        link.member(member);
        member.outbound(link);
        member.connectTried(clock.now());
        changed.add(link);
    }

    private Link add(boolean inbound, String remoteHost, String localHost) {
        int number = get(firstFree) == null ? firstFree : used.nextClearBit(firstFree);
        firstFree = number + 1;
        used.set(number);
        Link link = new Link(number, inbound, remoteHost, localHost, clock.now());
        if (number == byNumber.length) {
            byNumber = Arrays.copyOf(byNumber, 2 * number);
        }
        byNumber[number] = link;
        return link;
    }

    /** Closes a connection. */
    public void close(@Nullable Link link, String reason) {
        if (link != null && !link.isClosing()) {
            link.close(reason);
            detach(link);
            changed.add(link);
        }
    }

    /** Called when the host reports that a connection has ended, or could not be opened. */
    public void closed(Link link) {
        if (!link.isClosing()) {
            link.close("the connection has ended");
            detach(link);
        }
        free(link);
    }

    /** Assigns an inbound connection to its node. It replaces an earlier one. */
    public void bind(Link link, KnownNode member) {
        Link earlier = member.inbound();
        link.member(member);
        member.inbound(link);
        close(earlier, "the node has opened a newer connection");
        if (member.outbound() == null) {
            schedule.check(member.index, clock.now()); // The node is back, so the backoff ends.
        }
    }

    /** The next connection to open or to close, null for none. */
    public @Nullable Link nextChanged() {
        Link link = changed.isEmpty() ? null : changed.poll();
        while (link != null && (get(link.number) != link || (link.isClosing() && !link.isOpened()))) {
            if (get(link.number) == link) {
                free(link); // the host does not know this connection
            }
            link = changed.poll();
        }
        if (link != null) {
            link.markOpened();
        }
        return link;
    }

    private void free(Link link) {
        byNumber[link.number] = null;
        used.clear(link.number);
        firstFree = Math.min(firstFree, link.number);
    }

    private void detach(Link link) {
        KnownNode member = link.member();
        if (member == null) {
            return;
        }
        link.member(null);
        if (member.outbound() == link) {
            member.outbound(null);
        }
        if (member.inbound() == link) {
            member.inbound(null);
            member.inboundLost(clock.now());
        }
        schedule.check(member.index, clock.now());
    }
}

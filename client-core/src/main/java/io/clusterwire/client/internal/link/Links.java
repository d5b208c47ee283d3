package io.clusterwire.client.internal.link;

import io.clusterwire.client.internal.state.Link;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The connections by their numbers, and what the host has to do with them. */
public final class Links {
    /** A link is at its number modulo the length. At most half of the places are taken. */
    private @Nullable Link[] byId = new Link[16];

    private int count;
    private int lastId;

    private final Queue<Link> toOpen = new ArrayDeque<>();
    private final Queue<Link> toClose = new ArrayDeque<>();
    private final Queue<Link> toWrite = new ArrayDeque<>();
    /** The host could not write to these. They are offered again after the next input. */
    private final Queue<Link> blocked = new ArrayDeque<>();

    /** The link that the last event is about. */
    private @Nullable Link current;
    /** That event is OUTPUT, and the host has not written. */
    private boolean owesWrite;

    /** {@return the link with a number; null if there is none any more} */
    public @Nullable Link get(int id) {
        Link link = byId[id & (byId.length - 1)];
        return link != null && link.id() == id ? link : null;
    }

    /** {@return all links that the host has not closed} */
    public List<Link> all() {
        return Arrays.stream(byId).filter(Objects::nonNull).toList();
    }

    public int size() {
        return count;
    }

    /** The last event is about something else than a connection. */
    public void leaveEvent() {
        Link last = current;
        if (last == null) {
            return;
        }
        if (owesWrite) {
            blocked.add(last);
        }
        current = null;
        owesWrite = false;
    }

    /** {@return the link of the last event, which the host writes to now} */
    public Link write() {
        owesWrite = false;
        return current();
    }

    /** {@return the number for the next link; no earlier link had it} */
    int nextId() {
        do {
            lastId = (lastId + 1) & Integer.MAX_VALUE;
        } while (byId[lastId & (byId.length - 1)] != null);
        return lastId;
    }

    /** Asks the host to connect. */
    public void open(Link link) {
        byId[link.id() & (byId.length - 1)] = link;
        if (2 * ++count > byId.length) {
            grow();
        }
        toOpen.add(link);
    }

    private void grow() {
        @Nullable Link[] larger = new Link[2 * byId.length];
        for (Link link : byId) {
            if (link != null) {
                larger[link.id() & (larger.length - 1)] = link;
            }
        }
        byId = larger;
    }

    /** Asks the host to close a connection. What it still says about this link is ignored. */
    public void close(Link link) {
        if (remove(link) && !toOpen.remove(link)) {
            toClose.add(link);
        }
    }

    /** Forgets a connection that the host has closed. Returns false if it was forgotten before. */
    public boolean remove(Link link) {
        if (get(link.id()) != link) {
            return false;
        }
        link.moveTo(Link.State.CLOSED);
        byId[link.id() & (byId.length - 1)] = null;
        count--;
        toWrite.remove(link);
        return true;
    }

    /** Returns whether the driver has to close a link, which becomes {@link #current()}. */
    public boolean nextToClose() {
        current = toClose.poll();
        return current != null;
    }

    /** The same for a link to open. */
    public boolean nextToOpen() {
        current = toOpen.poll();
        return current != null;
    }

    /** The same for a link with output. Skips links whose calls have been given up: output is never empty. */
    public boolean nextToWrite() {
        for (Link link = toWrite.poll(); link != null; link = toWrite.poll()) {
            link.takeOffer();
            if (link.hasOutput()) {
                current = link;
                owesWrite = true;
                return true;
            }
        }
        while (!blocked.isEmpty()) {
            offer(blocked.remove());
        }
        return false;
    }

    /** {@return the link that the last event is about} */
    public Link current() {
        Link link = current;
        if (link == null) {
            throw new IllegalStateException("the last event is not about a connection");
        }
        return link;
    }

    /** Asks the host to write, if the link has something to be written. */
    void offer(Link link) {
        if (link.offer()) {
            toWrite.add(link);
        }
    }
}

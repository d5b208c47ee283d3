package io.clusterwire.client.internal.request;

import io.clusterwire.client.internal.link.Connections;
import io.clusterwire.client.internal.state.Session;
import java.util.HashMap;
import java.util.Map;

/** The sessions that the host has opened. */
public final class Sessions {
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final Connections connections;
    private int last;

    public Sessions(Connections connections) {
        this.connections = connections;
    }

    public int open(int slot) {
        sessions.put(++last, new Session(slot));
        return last;
    }

    /**
     * Returns the session with a number.
     *
     * @throws IllegalArgumentException if it is not open
     */
    public Session get(int id) {
        Session session = sessions.get(id);
        if (session == null) {
            throw new IllegalArgumentException("session: " + id + " (expected: an open session)");
        }
        return session;
    }

    public void close(int id) {
        Session session = get(id);
        sessions.remove(id);
        session.close();
        connections.releaseIfOver(session);
    }
}

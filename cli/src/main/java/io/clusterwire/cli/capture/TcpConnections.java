package io.clusterwire.cli.capture;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The connections of a capture, in bounded memory.
 *
 * <p>A segment that is out of order stops all connections until enough later packets are known to distinguish a late segment from a lost one. So
 * messages after a gap keep their place among those of other connections.
 */
final class TcpConnections {
    private static final long LOOK_AHEAD_NANOS = 30 * Stamp.SECOND;
    private static final int LOOK_AHEAD_BYTES = 32 << 20;
    private static final int MAX_OPEN = 32768;
    private static final int MAX_UNFINISHED_BYTES = 64 << 20;
    /** Closed connections are kept for a while, to recognise their repeated segments. */
    private static final int MAX_CLOSED = 4096;

    private final Protocol protocol;
    private final Summary summary;
    private final Map<Flow, TcpConnection> byFlow = new HashMap<>();
    private final Deque<TcpStream.Piece> waiting = new ArrayDeque<>();
    // In each set, the connection that has been idle longest is first.
    private final Set<TcpConnection> open = new LinkedHashSet<>();
    private final Set<TcpConnection> closed = new LinkedHashSet<>();
    private final Set<TcpConnection> unfinished = new LinkedHashSet<>();
    private long waitingBytes;
    private long unfinishedBytes;

    TcpConnections(Protocol protocol, Summary summary) {
        this.protocol = protocol;
        this.summary = summary;
    }

    void add(Segment segment) {
        waiting.add(connectionOf(segment).announce(segment));
        waitingBytes += segment.memory();
        while (!waiting.isEmpty() && isDue(waiting.element(), segment.stamp())) {
            releaseFirst();
        }
    }

    private TcpConnection connectionOf(Segment segment) {
        TcpConnection known = byFlow.get(segment.flow());
        if (known == null) {
            known = byFlow.get(segment.flow().reversed());
        }
        if (known != null) {
            if (!known.isReplacedBy(segment)) {
                return known;
            }
            byFlow.remove(known.flow);
        }
        TcpConnection connection = new TcpConnection(segment, protocol);
        byFlow.put(connection.flow, connection);
        return connection;
    }

    private boolean isDue(TcpStream.Piece piece, Stamp now) {
        return waitingBytes > LOOK_AHEAD_BYTES
                || now.since(piece.segment().stamp()) > LOOK_AHEAD_NANOS
                || piece.stream().connection.isInOrder(piece);
    }

    private void releaseFirst() {
        TcpStream.Piece piece = waiting.remove();
        waitingBytes -= piece.segment().memory();
        TcpConnection connection = piece.stream().connection;
        unlist(connection);
        connection.release(piece);
        (connection.isClosed() ? closed : open).add(connection);
        if (connection.memory() > 0) {
            unfinished.add(connection);
            unfinishedBytes += connection.memory();
        }
        if (closed.size() > MAX_CLOSED) {
            endFirst(closed, false);
        }
        if (open.size() > MAX_OPEN) {
            endFirst(open, true);
        }
        while (unfinishedBytes > MAX_UNFINISHED_BYTES) {
            endFirst(unfinished, true);
        }
    }

    private void unlist(TcpConnection connection) {
        open.remove(connection);
        closed.remove(connection);
        unfinished.remove(connection);
        unfinishedBytes -= connection.memory();
    }

    private void endFirst(Set<TcpConnection> connections, boolean atLimit) {
        TcpConnection connection = connections.iterator().next();
        unlist(connection);
        connection.end(summary, atLimit);
        if (!connection.hasUnreleased()) {
            byFlow.remove(connection.flow, connection);
        }
    }

    /** Decodes what is left at the end of the capture. */
    void finish() {
        while (!waiting.isEmpty()) {
            releaseFirst();
        }
        while (!closed.isEmpty() || !open.isEmpty()) {
            endFirst(closed.isEmpty() ? open : closed, false);
        }
    }
}

package io.clusterwire.cli.capture;

import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Puts the segments of one direction in order. A segment is first announced and later released, both in the order of the file. A hole before a
 * released segment is a gap unless an announced segment fills it. Offsets are sequence numbers extended to 64 bits.
 */
final class TcpStream {
    private static final Comparator<Piece> IN_ORDER = Comparator.<Piece>comparingLong(piece -> piece.offset)
            .thenComparingLong(piece -> piece.segment.stamp().packet());
    private static final long UNKNOWN = Long.MIN_VALUE;

    /** A segment with the offset of its payload. */
    record Piece(TcpStream stream, Segment segment, long offset) {
        long end() {
            return offset + segment.length();
        }
    }

    final TcpConnection connection;
    private final int side;
    /** Announced pieces with data. */
    private final TreeSet<Piece> ahead = new TreeSet<>(IN_ORDER);
    /** Released pieces that wait for an announced one. */
    private final TreeSet<Piece> held = new TreeSet<>(IN_ORDER);

    private long heldMemory;
    private long first = UNKNOWN;
    private long next = UNKNOWN;
    private long highest = UNKNOWN;
    private @Nullable Integer acknowledged;
    private boolean finished;

    TcpStream(TcpConnection connection, int side) {
        this.connection = connection;
        this.side = side;
    }

    Piece announce(Segment segment) {
        Piece piece = new Piece(this, segment, offsetOf(segment.sequence()) + (segment.has(Segment.SYN) ? 1 : 0));
        if (!segment.has(Segment.RST)) {
            highest = Math.max(highest, piece.end());
            if (segment.has(Segment.SYN) && next == UNKNOWN) {
                first = piece.offset;
                next = first;
            }
            if (segment.length() > 0) {
                ahead.add(piece);
            }
        }
        return piece;
    }

    private long offsetOf(int sequence) {
        int distance = sequence - (int) highest;
        return highest == UNKNOWN ? sequence : highest + distance;
    }

    /** Returns whether a SYN belongs to this stream, and not to a later connection between the same ports. */
    boolean startsWith(Segment syn) {
        long offset = offsetOf(syn.sequence()) + 1;
        return highest == UNKNOWN
                || offset == (first != UNKNOWN ? first : ahead.isEmpty() ? highest : ahead.first().offset);
    }

    /** Returns whether later packets cannot change how a piece is read. */
    boolean isInOrder(Piece piece) {
        return next == UNKNOWN ? piece.segment.length() == 0 : !followsHole(piece);
    }

    /** A FIN takes a sequence number, so a segment without data can be one ahead. */
    private boolean followsHole(Piece piece) {
        return piece.offset > next + (piece.segment.length() == 0 ? 1 : 0);
    }

    boolean hasDelivered(int sequence) {
        return next != UNKNOWN && offsetOf(sequence) <= next + 1;
    }

    /** Returns the number of delivered bytes from a sequence number on. */
    long deliveredAfter(int sequence) {
        return next == UNKNOWN || offsetOf(sequence) < first ? 0 : Math.max(0, next - offsetOf(sequence));
    }

    /** Returns whether an acknowledgment is greater than the last one, and than all that the capture has of this stream. */
    boolean advancesUnseen(int sequence) {
        boolean advances = acknowledged != null && sequence - acknowledged > 0;
        acknowledged = advances || acknowledged == null ? Integer.valueOf(sequence) : acknowledged;
        return advances && (highest == UNKNOWN || offsetOf(sequence) > highest + 1);
    }

    void release(Piece piece) {
        if (piece.segment.length() > 0 || next != UNKNOWN) {
            hold(piece);
            while (canDeliver()) {
                deliverFirst(piece.segment.stamp(), true);
            }
        } else {
            finished |= piece.segment.has(Segment.FIN);
        }
    }

    /** Delivers everything before a sequence number that the peer has acknowledged. */
    void catchUp(int sequence, Stamp stamp) {
        long offset = offsetOf(sequence);
        if (offset > highest) {
            return;
        }
        if (next == UNKNOWN) {
            first = isAnnouncedBefore(offset) ? ahead.first().offset : offset;
            next = first;
        }
        while (!ahead.isEmpty() && ahead.first().end() <= offset) {
            hold(ahead.first());
        }
        while (canDeliver() && held.first().offset < offset) {
            deliverFirst(held.first().segment.stamp(), false);
        }
        if (offset > next + 1 && !isAnnouncedBefore(offset)) {
            skipTo(offset, false, stamp);
        }
    }

    private void hold(Piece piece) {
        if (next == UNKNOWN) {
            first = ahead.isEmpty() ? piece.offset : ahead.first().offset;
            next = first;
        }
        ahead.remove(piece);
        if (held.add(piece)) {
            heldMemory += piece.segment.memory();
        }
    }

    private boolean isAnnouncedBefore(long offset) {
        while (!ahead.isEmpty() && ahead.first().end() <= next) {
            ahead.pollFirst();
        }
        return !ahead.isEmpty() && ahead.first().offset < offset;
    }

    private boolean canDeliver() {
        return !held.isEmpty() && !(followsHole(held.first()) && isAnnouncedBefore(held.first().offset));
    }

    /** Delivers the held pieces without waiting any longer. */
    void flush() {
        while (!held.isEmpty()) {
            deliverFirst(held.first().segment.stamp(), false);
        }
    }

    private void deliverFirst(Stamp stamp, boolean peerFirst) {
        Piece piece = held.first();
        Segment segment = piece.segment;
        held.remove(piece);
        heldMemory -= segment.memory();
        if (followsHole(piece)) {
            skipTo(piece.offset, false, stamp);
        }
        if (segment.length() > 0 && piece.end() > next) {
            if (peerFirst) {
                connection.deliverAcknowledged(side, segment);
            }
            int repeated = (int) (next - piece.offset);
            int fresh = segment.payload().readableBytes() - repeated;
            if (fresh > 0) {
                next += fresh;
                connection.data(side, segment, segment.payload().slice(repeated, fresh), stamp);
            }
            if (next < piece.end()) {
                skipTo(piece.end(), true, stamp);
            }
        }
        finished |= segment.has(Segment.FIN);
    }

    private void skipTo(long offset, boolean cut, Stamp stamp) {
        connection.gap(side, offset - next, cut, next == first, stamp);
        next = offset;
    }

    boolean isFinished() {
        return finished;
    }

    long memory() {
        return heldMemory;
    }
}

package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Both directions of a connection, and their decoder. */
final class TcpConnection {
    private static final int MAX_TLS_RECORD = 18432;

    /** The direction of side 0. */
    final Flow flow;

    private final Protocol protocol;
    private final TcpStream[] streams = {new TcpStream(this, 0), new TcpStream(this, 1)};
    private Losses losses = new Losses();
    private Protocol.@Nullable Decoder decoder;
    private boolean fromStart;
    private boolean accepted;
    private boolean reset;
    private boolean tls;
    private int unreleased;

    TcpConnection(Segment first, Protocol protocol) {
        this.protocol = protocol;
        fromStart = first.has(Segment.SYN);
        flow = fromStart && first.has(Segment.ACK) ? first.flow().reversed() : first.flow();
    }

    private int sideOf(Segment segment) {
        return segment.flow().equals(flow) ? 0 : 1;
    }

    /** Returns whether a segment starts another connection between the same ports. */
    boolean isReplacedBy(Segment segment) {
        return segment.has(Segment.SYN) && !streams[sideOf(segment)].startsWith(segment);
    }

    TcpStream.Piece announce(Segment segment) {
        unreleased++;
        return streams[sideOf(segment)].announce(segment);
    }

    /** Returns whether a piece can be released without a look at later packets. */
    boolean isInOrder(TcpStream.Piece piece) {
        Segment segment = piece.segment();
        return segment.has(Segment.RST)
                || (piece.stream().isInOrder(piece)
                        && (!dependsOnPeer(segment)
                                || streams[1 - sideOf(segment)].hasDelivered(segment.acknowledged())));
    }

    /** Tools that generate captures leave the acknowledgment 0. */
    private boolean dependsOnPeer(Segment segment) {
        return protocol.needsCausalOrder()
                && segment.length() > 0
                && segment.has(Segment.ACK)
                && segment.acknowledged() != 0;
    }

    void release(TcpStream.Piece piece) {
        unreleased--;
        Segment segment = piece.segment();
        if (segment.has(Segment.RST)) {
            reset = true;
            if (fromStart && !accepted && sideOf(segment) == 1) {
                protocol.refused(flow.to(), segment.stamp());
            }
        } else {
            accepted |= segment.has(Segment.ACK);
            piece.stream().release(piece);
        }
        if (decoder != null && isClosed() && unreleased == 0) {
            decoder.closed();
        }
    }

    void deliverAcknowledged(int side, Segment segment) {
        if (dependsOnPeer(segment)) {
            streams[1 - side].catchUp(segment.acknowledged(), segment.stamp());
            if (streams[1 - side].advancesUnseen(segment.acknowledged())) {
                decoder().unseen(1 - side);
            }
        }
    }

    void data(int side, Segment segment, ByteBuf bytes, Stamp stamp) {
        tls |= isTlsRecord(bytes);
        decoder().unreceived(dependsOnPeer(segment) ? streams[1 - side].deliveredAfter(segment.acknowledged()) : 0);
        decoder().data(side, bytes, stamp);
    }

    // content type 20 to 23, version 3.0 to 3.4, length
    private static boolean isTlsRecord(ByteBuf bytes) {
        return bytes.readableBytes() >= 5
                && (bytes.getByte(0) & ~3) == 20
                && bytes.getByte(1) == 3
                && bytes.getUnsignedByte(2) <= 4
                && bytes.getUnsignedShort(3) <= MAX_TLS_RECORD;
    }

    void gap(int side, long length, boolean cut, boolean atStart, Stamp stamp) {
        // Bytes that were under way when the capture started were not dropped.
        if (cut || fromStart || !atStart) {
            losses.add(cut ? Loss.CUT : Loss.GAP, side == 0 ? flow : flow.reversed(), stamp);
        }
        decoder().gap(side, length, cut, stamp);
    }

    private Protocol.Decoder decoder() {
        if (decoder == null) {
            decoder = protocol.open(flow, fromStart, losses);
        }
        return decoder;
    }

    boolean isClosed() {
        return reset || (streams[0].isFinished() && streams[1].isFinished());
    }

    boolean hasUnreleased() {
        return unreleased > 0;
    }

    long memory() {
        return streams[0].memory() + streams[1].memory() + (decoder == null ? 0 : decoder.memory());
    }

    /** Ends the decoder and adds its result to {@code summary}. Further bytes get a new one. */
    void end(Summary summary, boolean atLimit) {
        streams[0].flush();
        streams[1].flush();
        Protocol.Decoder ended = decoder;
        if (ended != null) {
            boolean interrupted = atLimit && (ended.isRecognised() || ended.memory() > 0);
            ended.end();
            if (interrupted) {
                losses.remove(Loss.EARLY_END);
                summary.losses.add(Loss.CONNECTION_LIMIT, flow.toString());
            }
            int serverPort = fromStart
                    ? flow.to().port()
                    : Math.min(flow.from().port(), flow.to().port());
            summary.connection(flow, serverPort, ended.isRecognised(), tls, losses);

            decoder = null;
            fromStart = false;
            losses = new Losses();
        }
    }
}

package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Finds the end of a snapshot in a replication stream, by its length or by its end marker. */
final class SnapshotFrame {
    private static final String MARKER_PREFIX = "$EOF:";
    private static final int MARKER_LENGTH = 40;

    /** Empty if the length is known. */
    final byte[] marker;
    /** Horspool's search: how far it moves on, by the last byte of the place that it has compared. */
    private final byte[] shifts = new byte[256];

    final SnapshotHeader header = new SnapshotHeader();

    private long left;

    private SnapshotFrame(byte[] marker, long length) {
        this.marker = marker;
        left = length;
        Arrays.fill(shifts, (byte) marker.length);
        for (int i = 0; i < marker.length - 1; i++) {
            shifts[marker[i] & 0xff] = (byte) (marker.length - 1 - i);
        }
    }

    /** Returns null if the line does not announce a snapshot. */
    static @Nullable SnapshotFrame of(String line) {
        if (line.startsWith(MARKER_PREFIX) && line.length() == MARKER_PREFIX.length() + MARKER_LENGTH) {
            return new SnapshotFrame(line.substring(MARKER_PREFIX.length()).getBytes(ISO_8859_1), 0);
        }
        return line.matches("\\$\\d{1,18}") ? new SnapshotFrame(new byte[0], Long.parseLong(line.substring(1))) : null;
    }

    /** Returns how many of the readable bytes certainly belong to the snapshot. The caller must consume them. */
    int nextPart(ByteBuf in) {
        int length = partLength(in);
        header.add(in, in.readerIndex(), length);
        return length;
    }

    private int partLength(ByteBuf in) {
        if (marker.length == 0) {
            int part = (int) Math.min(left, in.readableBytes());
            left -= part;
            return part;
        }
        int at = in.readerIndex();
        int last = in.writerIndex() - marker.length;
        while (at <= last && !isMarkerAt(in, at)) {
            at += shifts[in.getUnsignedByte(at + marker.length - 1)];
        }
        return at - in.readerIndex();
    }

    /** Returns whether the snapshot ends at the reader index, if {@link #nextPart} has returned 0. */
    boolean isAtEnd(ByteBuf in) {
        return left == 0 && in.readableBytes() >= marker.length;
    }

    private boolean isMarkerAt(ByteBuf in, int index) {
        for (int i = marker.length - 1; i >= 0; i--) {
            if (in.getByte(index + i) != marker[i]) {
                return false;
            }
        }
        return true;
    }
}

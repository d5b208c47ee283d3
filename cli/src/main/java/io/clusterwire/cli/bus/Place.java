package io.clusterwire.cli.bus;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Stamp;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Where a frame was found.
 *
 * @param at byte position in its stream
 * @param packet the packet that completes it; null in a raw stream
 */
record Place(long at, @Nullable Packet packet) {
    /** A packet of a capture; {@code receiver} is the id of the node that sends in the other direction, if one has. */
    record Packet(Stamp stamp, Flow flow, @Nullable String receiver) {}

    /** Returns the first columns of a line of text. */
    String columns() {
        return packet == null ? String.format(Locale.ROOT, "%8d", at) : packet.stamp + "  " + packet.flow;
    }
}

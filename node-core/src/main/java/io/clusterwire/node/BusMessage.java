package io.clusterwire.node;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.slot.NodeId;
import java.util.Arrays;

/**
 * A frame of the cluster bus as values. For drivers that run many cores in one process: {@link NodeCore#writeTo(BusMessage)} fills it at one core, and
 * {@link NodeCore#received(int, BusMessage, long)} passes it to another, without bytes. It can be reused afterwards; no core keeps it.
 * Not thread-safe.
 */
public final class BusMessage {
    final Frame frame;

    /** Creates an empty message. */
    public BusMessage() {
        this(new Frame());
    }

    BusMessage(Frame frame) {
        this.frame = frame;
    }

    /** {@return the type, see {@link BusMessageType}} */
    public int type() {
        return frame.type;
    }

    /** {@return the id of the sender; unspecified in a PUBLISH or PUBLISHSHARD with the short header} */
    public NodeId sender() {
        return frame.sender;
    }

    /** {@return the channel of a PUBLISH or PUBLISHSHARD; not to be changed} */
    public byte[] channel() {
        return frame.channel;
    }

    /** {@return the message of a PUBLISH or PUBLISHSHARD; not to be changed} */
    public byte[] content() {
        return frame.content;
    }

    /** {@return type and sender, for logs} */
    @Override
    public String toString() {
        String name = BusMessageType.nameOf(frame.type);
        return (name == null ? "type " + frame.type : name)
                + (frame.light ? "" : " from " + frame.sender)
                + (frame.gossipCount == 0
                        ? ""
                        : " about " + Arrays.asList(frame.gossipNode).subList(0, frame.gossipCount));
    }
}

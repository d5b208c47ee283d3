package io.clusterwire.bus;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The header of the frames that a node sends: created once, changed when the node changes, and copied into each frame.
 * {@link BusFrameWriter} fills in type, counts and total length. All fields start as zero: no slots, no primary, no
 * address.
 *
 * <p>A setter throws {@link IllegalStateException} if the layout has no such field and {@link IllegalArgumentException}
 * if the value is out of range. The field then keeps its value. Setters allocate nothing. Not thread-safe.
 */
public final class HeaderTemplate {
    final BusLayout layout;
    final byte[] bytes;

    /**
     * Creates a header with all fields zero.
     *
     * @param layout the layout of the frames; {@link BusLayout#LIGHT} has no field to set
     */
    public HeaderTemplate(BusLayout layout) {
        this.layout = layout;
        bytes = new byte[layout.headerLength()];
        set(WireField.HEADER_SIGNATURE, BusLayout.SIGNATURE);
        set(WireField.HEADER_VERSION, layout.version());
    }

    /** {@return the layout of the frames} */
    public BusLayout layout() {
        return layout;
    }

    /**
     * Sets the greatest epoch that the node knows.
     *
     * @param epoch unsigned
     * @return this
     */
    public HeaderTemplate currentEpoch(long epoch) {
        return set(WireField.HEADER_CURRENT_EPOCH, epoch);
    }

    /**
     * Sets the config epoch of the node, or of its primary if it is a replica.
     *
     * @param epoch unsigned
     * @return this
     */
    public HeaderTemplate configEpoch(long epoch) {
        return set(WireField.HEADER_CONFIG_EPOCH, epoch);
    }

    /**
     * Sets the replication offset.
     *
     * @param offset bytes, unsigned
     * @return this
     */
    public HeaderTemplate replicationOffset(long offset) {
        return set(WireField.HEADER_OFFSET, offset);
    }

    /**
     * Sets the id of the node.
     *
     * @param id 40 bytes
     * @return this
     */
    public HeaderTemplate sender(NodeId id) {
        Bytes.setId(bytes, WireField.HEADER_SENDER.offset(layout), id);
        return this;
    }

    /**
     * Sets the slots of the node, or of its primary if it is a replica.
     *
     * @param slots the slots; copied
     * @return this
     */
    public HeaderTemplate slots(SlotSet slots) {
        slots.copyBitmap(bytes, WireField.HEADER_SLOTS.offset(layout));
        return this;
    }

    /**
     * Sets the primary of the node.
     *
     * @param primary its id of 40 bytes, or null if the node is a primary
     * @return this
     */
    public HeaderTemplate replicaOf(@Nullable NodeId primary) {
        int at = WireField.HEADER_REPLICA_OF.offset(layout);
        if (primary == null) {
            Arrays.fill(bytes, at, at + BusLayout.NODE_ID_LENGTH, (byte) 0);
        } else {
            Bytes.setId(bytes, at, primary);
        }
        return this;
    }

    /**
     * Sets the announced address. Since V1-4.0.
     *
     * @param ip IPv4 or IPv6 text of at most 45 bytes, empty to announce none
     * @return this
     */
    public HeaderTemplate myIp(CharSequence ip) {
        Bytes.setPaddedText(bytes, WireField.HEADER_IP, layout, ip);
        return this;
    }

    /**
     * Sets the client port.
     *
     * @param port 0..65535
     * @return this
     */
    public HeaderTemplate port(int port) {
        return set(WireField.HEADER_PORT, port);
    }

    /**
     * Sets the second client port. Since V1-6.2.
     *
     * @param port 0..65535, 0 if there is none
     * @return this
     */
    public HeaderTemplate otherPort(int port) {
        return set(WireField.HEADER_OTHER_PORT, port);
    }

    /**
     * Sets the bus port. Since V1-4.0.
     *
     * @param port 0..65535
     * @return this
     */
    public HeaderTemplate busPort(int port) {
        return set(WireField.HEADER_BUS_PORT, port);
    }

    /**
     * Sets the node's flags.
     *
     * @param flags 16 bits of {@link NodeFlags}
     * @return this
     */
    public HeaderTemplate flags(int flags) {
        return set(WireField.HEADER_FLAGS, flags);
    }

    /**
     * Sets the cluster state in the view of the node.
     *
     * @param state 0 ok, 1 fail
     * @return this
     */
    public HeaderTemplate state(int state) {
        return set(WireField.HEADER_STATE, state);
    }

    /**
     * Sets the message flags. {@link MessageFlags#EXT_DATA} is added to each frame with extensions; set it here to
     * announce in all frames that the node reads extensions.
     *
     * @param flags 24 bits of {@link MessageFlags}
     * @return this
     */
    public HeaderTemplate messageFlags(int flags) {
        return set(WireField.HEADER_MESSAGE_FLAGS, flags);
    }

    private HeaderTemplate set(WireField field, long value) {
        Bytes.set(bytes, 0, field, layout, value);
        return this;
    }
}

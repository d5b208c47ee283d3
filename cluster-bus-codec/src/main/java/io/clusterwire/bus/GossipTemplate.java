package io.clusterwire.bus;

import io.clusterwire.slot.NodeId;

/**
 * The id and address of a node as gossip entries contain them: created once for each known node, changed when its
 * address changes, and copied into each frame by {@link PingWriter#gossip}. All fields start as zero. Several nodes of
 * a simulation can share one.
 *
 * <p>A setter throws {@link IllegalStateException} if the layout has no such field and {@link IllegalArgumentException}
 * if the value is out of range. The field then keeps its value. Setters allocate nothing. Not thread-safe.
 */
public final class GossipTemplate {
    final BusLayout layout;
    private static final int TIMES_AT = WireField.GOSSIP_PING_SENT.offset(BusLayout.V1_7_0);

    private final int flagsAt;
    private final byte[] bytes = new byte[GossipEntry.LENGTH];

    /**
     * Creates an entry with all fields zero.
     *
     * @param layout the layout of the frames, not {@link BusLayout#LIGHT}
     * @throws IllegalArgumentException if {@code layout} is {@link BusLayout#LIGHT}
     */
    public GossipTemplate(BusLayout layout) {
        if (!layout.hasSender()) {
            throw new IllegalArgumentException("layout: LIGHT (expected: one with gossip)");
        }
        this.layout = layout;
        flagsAt = WireField.GOSSIP_FLAGS.offset(layout);
    }

    /**
     * Sets the id of the node.
     *
     * @param id 40 bytes
     * @return this
     */
    public GossipTemplate node(NodeId id) {
        Bytes.setId(bytes, WireField.GOSSIP_NODE.offset(layout), id);
        return this;
    }

    /**
     * Sets the node's address.
     *
     * @param ip IPv4 or IPv6 text of at most 45 bytes, empty if unknown
     * @return this
     */
    public GossipTemplate ip(CharSequence ip) {
        Bytes.setPaddedText(bytes, WireField.GOSSIP_IP, layout, ip);
        return this;
    }

    /**
     * Sets the node's client port.
     *
     * @param port 0..65535
     * @return this
     */
    public GossipTemplate port(int port) {
        return set(WireField.GOSSIP_PORT, port);
    }

    /**
     * Sets the node's bus port. Since V1-4.0.
     *
     * @param port 0..65535
     * @return this
     */
    public GossipTemplate busPort(int port) {
        return set(WireField.GOSSIP_BUS_PORT, port);
    }

    /**
     * Sets the node's second client port. Since V1-6.2.
     *
     * @param port 0..65535, 0 if there is none
     * @return this
     */
    public GossipTemplate otherPort(int port) {
        return set(WireField.GOSSIP_OTHER_PORT, port);
    }

    /** Writes an entry; {@code times} contains {@code ping_sent} and {@code pong_received}. */
    void copyTo(byte[] to, int at, long times, int flags) {
        for (int i = 0; i < GossipEntry.LENGTH; i += Long.BYTES) { // faster than arraycopy for so few bytes
            Bytes.setWord(to, at + i, Bytes.word(bytes, i));
        }
        Bytes.setU64(to, at + TIMES_AT, times);
        Bytes.setU16(to, at + flagsAt, flags);
    }

    private GossipTemplate set(WireField field, long value) {
        Bytes.set(bytes, 0, field, layout, value);
        return this;
    }
}

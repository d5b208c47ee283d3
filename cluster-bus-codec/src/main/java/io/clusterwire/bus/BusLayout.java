package io.clusterwire.bus;

/**
 * The header layouts of the releases, from the one with the fewest fields to the one with the most. The table of their
 * fields is on the {@linkplain io.clusterwire.bus package page}.
 *
 * <p>The three V1 layouts share one geometry and differ only in which reserved bytes have a meaning. The bytes of a V1
 * frame do not show which of them its sender uses, so the reader chooses; {@link #V1_7_0} reads all fields.
 */
public enum BusLayout {
    /**
     * Valkey 8.0 and later: a header of 16 bytes without sender, for published messages and module messages on an
     * established link.
     */
    LIGHT("LIGHT", 1, 16, BusMessageType.PUBLISHSHARD),
    /** Redis 3.0 and 3.2: version 0, a header of 2208 bytes. */
    V0("V0", 0, 2208, BusMessageType.MFSTART),
    /** Redis 4.0.0 to 6.2.1: version 1, a header of 2256 bytes with the sender's address and bus port. */
    V1_4_0("V1-4.0", 1, 2256, BusMessageType.MODULE),
    /** Redis 6.2.2 and later 6.2: adds the second client port. */
    V1_6_2("V1-6.2", 1, 2256, BusMessageType.MODULE),
    /** Redis 7.0 and later, all releases of Valkey: adds the number of ping extensions. */
    V1_7_0("V1-7.0", 1, 2256, BusMessageType.PUBLISHSHARD);

    static final int SIGNATURE = 0x52436d62; // RCmb
    static final int NODE_ID_LENGTH = 40;
    /** Bytes that show version and type, and with them the layout; the same in all layouts. */
    static final int PREFIX_LENGTH = 14;

    private final String label;
    private final int version;
    private final int headerLength;
    private final int lastType;

    BusLayout(String label, int version, int headerLength, int lastType) {
        this.label = label;
        this.version = version;
        this.headerLength = headerLength;
        this.lastType = lastType;
    }

    /**
     * {@return the name in documents and on the command line: {@code V0}, {@code V1-4.0}, {@code V1-6.2},
     * {@code V1-7.0} or {@code LIGHT}}
     */
    public String label() {
        return label;
    }

    /** {@return the header's version field, 0 or 1} */
    public int version() {
        return version;
    }

    /** {@return the length of the header in bytes} */
    public int headerLength() {
        return headerLength;
    }

    /**
     * {@return whether the header describes its sender: id, epochs, slots, flags and port; true for all but
     * {@link #LIGHT}}
     */
    public boolean hasSender() {
        return this != LIGHT;
    }

    /**
     * Returns whether there is a bus port in header and gossip entries, and the sender's address in the header.
     *
     * @return true from V1-4.0 on
     */
    public boolean hasBusPort() {
        return WireField.HEADER_BUS_PORT.isIn(this);
    }

    /** {@return whether header and gossip entries contain a second client port; true from V1-6.2 on} */
    public boolean hasOtherPort() {
        return WireField.HEADER_OTHER_PORT.isIn(this);
    }

    /** {@return whether PING, PONG and MEET can contain extensions; true for V1-7.0} */
    public boolean hasExtensions() {
        return WireField.HEADER_EXTENSIONS.isIn(this);
    }

    /**
     * Returns whether all servers of this layout know a message type. A frame of another type is accepted with any body. That includes
     * {@link BusMessageType#FAILOVER_AUTH_NACK}, for which there is {@link BusBody#isRefusedVote}.
     *
     * @param messageType a number of {@link BusMessageType}, without the light bit
     * @return true if the body has a known form
     */
    public boolean knows(int messageType) {
        return this == LIGHT
                ? BusMessageType.canBeLight(messageType)
                : messageType >= BusMessageType.PING && messageType <= lastType;
    }
}

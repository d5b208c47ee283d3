package io.clusterwire.bus;

import static io.clusterwire.bus.BusField.Kind.BYTES;
import static io.clusterwire.bus.BusField.Kind.NUMBER;
import static io.clusterwire.bus.BusField.Kind.SLOTS;
import static io.clusterwire.bus.BusField.Kind.TEXT;
import static io.clusterwire.bus.BusLayout.LIGHT;
import static io.clusterwire.bus.BusLayout.V0;
import static io.clusterwire.bus.BusLayout.V1_4_0;
import static io.clusterwire.bus.BusLayout.V1_6_2;
import static io.clusterwire.bus.BusLayout.V1_7_0;

/**
 * The fields that have a fixed place: part, name, kind, width in bytes, first layout and offset in the part (in V0 too,
 * if it differs). Reader, writer, hex dump and the table on the package page follow these lines. A new field of the
 * header is a line here, an accessor in {@link BusFrame} and a setter in {@link HeaderTemplate}.
 */
enum WireField {
    HEADER_SIGNATURE("", "sig", TEXT, 4, LIGHT, 0),
    HEADER_TOTAL_LENGTH("", "totlen", NUMBER, 4, LIGHT, 4),
    HEADER_VERSION("", "ver", NUMBER, 2, LIGHT, 8),
    HEADER_PORT("", "port", NUMBER, 2, V0, 10, 2200),
    HEADER_TYPE("", "type", NUMBER, 2, LIGHT, 12),
    HEADER_COUNT("", "count", NUMBER, 2, V0, 14),
    HEADER_CURRENT_EPOCH("", "currentEpoch", NUMBER, 8, V0, 16),
    HEADER_CONFIG_EPOCH("", "configEpoch", NUMBER, 8, V0, 24),
    HEADER_OFFSET("", "offset", NUMBER, 8, V0, 32),
    HEADER_SENDER("", "sender", TEXT, 40, V0, 40),
    HEADER_SLOTS("", "myslots", SLOTS, 2048, V0, 80),
    HEADER_REPLICA_OF("", "replicaof", TEXT, 40, V0, 2128),
    HEADER_IP("", "myip", TEXT, 46, V1_4_0, 2168),
    HEADER_EXTENSIONS("", "extensions", NUMBER, 2, V1_7_0, 2214),
    HEADER_OTHER_PORT("", "pport", NUMBER, 2, V1_6_2, 2246),
    HEADER_BUS_PORT("", "cport", NUMBER, 2, V1_4_0, 2248),
    HEADER_FLAGS("", "flags", NUMBER, 2, V0, 2250, 2202),
    HEADER_STATE("", "state", NUMBER, 1, V0, 2252, 2204),
    HEADER_MESSAGE_FLAGS("", "mflags", NUMBER, 3, V0, 2253, 2205),

    GOSSIP_NODE("gossip", "nodename", TEXT, 40, V0, 0),
    GOSSIP_PING_SENT("gossip", "ping_sent", NUMBER, 4, V0, 40),
    GOSSIP_PONG_RECEIVED("gossip", "pong_received", NUMBER, 4, V0, 44),
    GOSSIP_IP("gossip", "ip", TEXT, 46, V0, 48),
    GOSSIP_PORT("gossip", "port", NUMBER, 2, V0, 94),
    GOSSIP_BUS_PORT("gossip", "cport", NUMBER, 2, V1_4_0, 96),
    GOSSIP_FLAGS("gossip", "flags", NUMBER, 2, V0, 98, 96),
    GOSSIP_OTHER_PORT("gossip", "pport", NUMBER, 2, V1_6_2, 100),

    EXTENSION_LENGTH("ext", "length", NUMBER, 4, V1_7_0, 0),
    EXTENSION_TYPE("ext", "type", NUMBER, 2, V1_7_0, 4),

    FAIL_NODE("fail", "nodename", TEXT, 40, V0, 0),

    UPDATE_EPOCH("update", "configEpoch", NUMBER, 8, V0, 0),
    UPDATE_NODE("update", "nodename", TEXT, 40, V0, 8),
    UPDATE_SLOTS("update", "slots", SLOTS, 2048, V0, 48),

    PUBLISH_CHANNEL_LENGTH("publish", "channel_len", NUMBER, 4, LIGHT, 0),
    PUBLISH_MESSAGE_LENGTH("publish", "message_len", NUMBER, 4, LIGHT, 4),

    MODULE_ID("module", "id", BYTES, 8, LIGHT, 0),
    MODULE_LENGTH("module", "len", NUMBER, 4, LIGHT, 8),
    MODULE_TYPE("module", "type", NUMBER, 1, LIGHT, 12),

    REFUSAL_EPOCH("nack", "epoch", NUMBER, 8, V1_7_0, 0),
    REFUSAL_REASON("nack", "reason", NUMBER, 1, V1_7_0, 8);

    final String part;
    final String wireName;
    final BusField.Kind kind;
    final int width;
    private final BusLayout since;
    private final int offset;
    private final int offsetInV0;

    WireField(String part, String wireName, BusField.Kind kind, int width, BusLayout since, int offset) {
        this(part, wireName, kind, width, since, offset, offset);
    }

    WireField(
            String part, String wireName, BusField.Kind kind, int width, BusLayout since, int offset, int offsetInV0) {
        this.part = part;
        this.wireName = wireName;
        this.kind = kind;
        this.width = width;
        this.since = since;
        this.offset = offset;
        this.offsetInV0 = offsetInV0;
    }

    boolean isIn(BusLayout layout) {
        return layout.compareTo(since) >= 0;
    }

    /**
     * The offset in the part that the field belongs to.
     *
     * @throws IllegalStateException if the layout has no such field
     */
    int offset(BusLayout layout) {
        if (!isIn(layout)) {
            throw new IllegalStateException(
                    (part + " " + wireName).strip() + ": no such field in layout " + layout.label());
        }
        return layout == V0 ? offsetInV0 : offset;
    }

    /** The offset after the field, in layouts other than V0. */
    int end() {
        return offset + width;
    }
}

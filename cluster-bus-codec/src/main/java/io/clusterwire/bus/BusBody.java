package io.clusterwire.bus;

import static io.clusterwire.bus.WireField.FAIL_NODE;
import static io.clusterwire.bus.WireField.MODULE_ID;
import static io.clusterwire.bus.WireField.MODULE_TYPE;
import static io.clusterwire.bus.WireField.PUBLISH_CHANNEL_LENGTH;
import static io.clusterwire.bus.WireField.PUBLISH_MESSAGE_LENGTH;
import static io.clusterwire.bus.WireField.UPDATE_EPOCH;
import static io.clusterwire.bus.WireField.UPDATE_NODE;
import static io.clusterwire.bus.WireField.UPDATE_SLOTS;

import org.jspecify.annotations.Nullable;

/**
 * The body of a FAIL, UPDATE, PUBLISH, PUBLISHSHARD, MODULE or FAILOVER_AUTH_NACK message; messages of other known types have gossip or no
 * body. A view of a {@link BusFrame}, valid as long as the frame is. An accessor of another message type than the
 * frame's throws {@link IllegalStateException}. Reading allocates nothing. Not thread-safe.
 */
public final class BusBody {
    /** Bytes of an UPDATE. */
    static final int UPDATE_WIDTH = UPDATE_SLOTS.end();
    /** Bytes before the channel. */
    static final int PUBLISH_WIDTH = PUBLISH_MESSAGE_LENGTH.end();
    /** Bytes before the payload of a module message. */
    static final int MODULE_WIDTH = MODULE_TYPE.end();

    /** Bytes of a FAILOVER_AUTH_NACK; the last seven are reserved. */
    static final int REFUSAL_WIDTH = 16;

    /** Characters of a module name that has an id. */
    private static final int MODULE_NAME_LENGTH = 9;

    private static final int CHARACTER_BITS = 6;
    private static final int TRAILING_BITS = 10;
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    private final BusFrame frame;
    private final BusBytes node;
    private final BusBytes channel;
    private final BusBytes content;
    private final BusBytes whole;
    private final SlotBitmap slots;

    BusBody(BusFrame frame) {
        this.frame = frame;
        node = new BusBytes(frame);
        channel = new BusBytes(frame);
        content = new BusBytes(frame);
        whole = new BusBytes(frame);
        slots = new SlotBitmap(frame);
    }

    /**
     * {@return the id of the node that failed; of a FAIL} The object is reused for the next frame. To keep the value,
     * copy it with {@link BusBytes#toNodeId}.
     */
    public BusBytes failedNode() {
        return node.pointId(at(FAIL_NODE));
    }

    /** {@return the config epoch of the owner of {@link #updateSlots}, unsigned; of an UPDATE} */
    public long updateConfigEpoch() {
        return Bytes.u64(frame.bytes, at(UPDATE_EPOCH));
    }

    /**
     * {@return the id of the owner of {@link #updateSlots}; of an UPDATE} The object is reused for the next frame. To
     * keep the value, copy it with {@link BusBytes#toNodeId}.
     */
    public BusBytes updateNode() {
        return node.pointId(at(UPDATE_NODE));
    }

    /**
     * {@return the slots that the node owns; of an UPDATE} The object is reused for the next frame. To keep the value,
     * copy it with {@link SlotBitmap#toSlotSet}.
     */
    public SlotBitmap updateSlots() {
        return slots.point(at(UPDATE_SLOTS));
    }

    /**
     * {@return the channel, any bytes; of a PUBLISH or PUBLISHSHARD} The object is reused for the next frame. To keep
     * the value, copy it with {@link BusBytes#toByteArray}.
     */
    public BusBytes channel() {
        int lengthAt = at(PUBLISH_CHANNEL_LENGTH);
        return channel.point(lengthAt + PUBLISH_WIDTH, Bytes.i32(frame.bytes, lengthAt));
    }

    /**
     * {@return the message, any bytes; of a PUBLISH or PUBLISHSHARD} The object is reused for the next frame. To
     * keep the value, copy it with {@link BusBytes#toByteArray}.
     */
    public BusBytes message() {
        int lengthAt = at(PUBLISH_CHANNEL_LENGTH);
        return rest(lengthAt + PUBLISH_WIDTH + Bytes.i32(frame.bytes, lengthAt));
    }

    /**
     * Returns the id of the sending module. Servers write it in their own byte order; this reads it as little-endian
     * machines write it. For a big-endian sender, apply {@link Long#reverseBytes}.
     *
     * @return the id, see {@link #moduleIdOf}; of a MODULE
     */
    public long moduleId() {
        return Bytes.word(frame.bytes, at(MODULE_ID));
    }

    /** {@return the message type that the module chose, 0..255; of a MODULE} */
    public int moduleType() {
        return frame.bytes[at(MODULE_TYPE)] & 0xff;
    }

    /**
     * {@return the payload, any bytes; of a MODULE} The object is reused for the next frame. To
     * keep the value, copy it with {@link BusBytes#toByteArray}.
     */
    public BusBytes modulePayload() {
        return rest(at(MODULE_ID) + MODULE_WIDTH);
    }

    /**
     * {@return whether the frame is a FAILOVER_AUTH_NACK with a body of 16 bytes} Releases before Valkey 9.2 accept this type with any body, and so do
     * all receivers. Call this method before {@link #refusedEpoch} and {@link #refusalReason}.
     */
    public boolean isRefusedVote() {
        return frame.messageType() == BusMessageType.FAILOVER_AUTH_NACK
                && WireField.REFUSAL_EPOCH.isIn(frame.layout())
                && frame.end() - frame.bodyStart() == REFUSAL_WIDTH;
    }

    /** {@return the epoch of the election that gets no vote, unsigned; of a FAILOVER_AUTH_NACK} The epoch in the header is the voter's, and can be greater. */
    public long refusedEpoch() {
        return Bytes.u64(frame.bytes, at(WireField.REFUSAL_EPOCH));
    }

    /** {@return why the vote is refused: a number of {@link RefusalReason} or an unknown one, 0..255; of a FAILOVER_AUTH_NACK} */
    public int refusalReason() {
        return frame.bytes[at(WireField.REFUSAL_REASON)] & 0xff;
    }

    /**
     * {@return all bytes after the header, of any message type} The object is reused for the next frame. To keep
     * the value, copy it with {@link BusBytes#toByteArray}.
     */
    public BusBytes bytes() {
        return whole.point(frame.bodyStart(), frame.length() - frame.layout.headerLength());
    }

    private BusBytes rest(int start) {
        return content.point(start, frame.end() - start);
    }

    private int at(WireField field) {
        int type = frame.messageType();
        if (!field.part.equals(part())) {
            throw new IllegalStateException(field.part + " " + field.wireName + ": no such field in message type "
                    + type + " of layout " + frame.layout().label());
        }
        return frame.bodyStart() + field.offset(frame.layout());
    }

    /** The part of {@link WireField} that describes this body, or an empty text if none does. */
    String part() {
        int messageType = frame.messageType();
        if (!frame.layout().knows(messageType)) {
            return isRefusedVote() ? WireField.REFUSAL_EPOCH.part : "";
        }
        return switch (messageType) {
            case BusMessageType.FAIL -> FAIL_NODE.part;
            case BusMessageType.UPDATE -> UPDATE_NODE.part;
            case BusMessageType.PUBLISH, BusMessageType.PUBLISHSHARD -> PUBLISH_CHANNEL_LENGTH.part;
            case BusMessageType.MODULE -> MODULE_ID.part;
            default -> "";
        };
    }

    /**
     * Returns the id of a module in MODULE messages: the nine characters of its name with six bits each, the first the most significant, then ten zero bits.
     *
     * @param name the name
     * @return the id, or 0 if the name has none
     */
    public static long moduleIdOf(CharSequence name) {
        if (name.length() != MODULE_NAME_LENGTH) {
            return 0;
        }
        long id = 0;
        for (int i = 0; i < MODULE_NAME_LENGTH; i++) {
            int digit = ALPHABET.indexOf(name.charAt(i));
            if (digit < 0) {
                return 0;
            }
            id = id << CHARACTER_BITS | digit;
        }
        return id << TRAILING_BITS;
    }

    /**
     * Returns the name of a module.
     *
     * @param id an id
     * @return the name of nine characters, or null if the id is not that of a name
     */
    public static @Nullable String moduleNameOf(long id) {
        if (id == 0 || (id & (1 << TRAILING_BITS) - 1) != 0) {
            return null;
        }
        char[] name = new char[MODULE_NAME_LENGTH];
        long rest = id >>> TRAILING_BITS;
        for (int i = MODULE_NAME_LENGTH - 1; i >= 0; i--) {
            name[i] = ALPHABET.charAt((int) rest & (1 << CHARACTER_BITS) - 1);
            rest >>>= CHARACTER_BITS;
        }
        return new String(name);
    }
}

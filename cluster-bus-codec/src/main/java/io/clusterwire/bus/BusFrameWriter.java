package io.clusterwire.bus;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Writes frames to a {@link ByteBuf}: the header from a {@link HeaderTemplate}, the body from values. Fills in type,
 * counts and total length.
 *
 * <pre>{@code
 * PingWriter ping = writer.ping(out, header, BusMessageType.PONG);
 * for (Node node : chosen) {
 *     ping.gossip(node.template, node.pingSent, node.pongReceived, node.flags);
 * }
 * ping.id(ExtensionType.SHARD_ID, shard).end();
 * }</pre>
 *
 * <p>Each method appends one frame at the writer index of {@code out}; {@link #ping} starts a frame that
 * {@link PingWriter#end} completes. If a method throws, the buffer is unchanged. A message type that the layout of the
 * header does not have causes an {@link IllegalArgumentException}. Allocates nothing; the buffer can grow. Not
 * thread-safe.
 *
 * <p>Other threads may read a buffer that is the source of a payload. They must not use the destination, or a slice of
 * it, during a write: like {@link ByteBuf#writeBytes(byte[])}, a write can use its internal NIO view, or grow it.
 *
 * <p>Netty without Unsafe (4.2 on JDK 25) allocates a view to copy a payload of more than 1024 bytes from direct memory.
 */
public final class BusFrameWriter {
    private final PingWriter ping = new PingWriter();
    private final FrameImage frame = ping;

    /** Creates a writer. */
    public BusFrameWriter() {}

    /**
     * Starts a PING, PONG or MEET.
     *
     * @param out the buffer to write to
     * @param header the sender
     * @param type {@link BusMessageType#PING}, {@link BusMessageType#PONG} or {@link BusMessageType#MEET}
     * @return the writer of the body, which is the same object for each call; a frame that was started before and not
     *     ended is forgotten
     */
    public PingWriter ping(ByteBuf out, HeaderTemplate header, int type) {
        expect(BusMessageType.isPing(type), type, "PING, PONG or MEET");
        begin(out, header, type);
        return ping.begin(header.layout);
    }

    /**
     * Writes a message without body. The header contains what a request for votes says.
     *
     * @param out the buffer to write to
     * @param header the sender
     * @param type {@link BusMessageType#FAILOVER_AUTH_REQUEST}, {@link BusMessageType#FAILOVER_AUTH_ACK} or
     *     {@link BusMessageType#MFSTART}
     * @return the length of the frame in bytes
     */
    public int bodiless(ByteBuf out, HeaderTemplate header, int type) {
        boolean bodiless = type == BusMessageType.FAILOVER_AUTH_REQUEST
                || type == BusMessageType.FAILOVER_AUTH_ACK
                || type == BusMessageType.MFSTART;
        expect(bodiless, type, "FAILOVER_AUTH_REQUEST, FAILOVER_AUTH_ACK or MFSTART");
        begin(out, header, type);
        return frame.finish(Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER);
    }

    /**
     * Writes a FAILOVER_AUTH_NACK.
     *
     * @param out the buffer to write to
     * @param header the voter, in the layout {@link BusLayout#V1_7_0}
     * @param epoch the epoch of the request that is refused, unsigned
     * @param reason a {@link RefusalReason}, 0..255
     * @return the length of the frame in bytes
     */
    public int refusedVote(ByteBuf out, HeaderTemplate header, long epoch, int reason) {
        int type = BusMessageType.FAILOVER_AUTH_NACK;
        expect(WireField.REFUSAL_EPOCH.isIn(header.layout), type, "one that the layout of the header has");
        frame.begin(out, header, type);
        int body = frame.append(BusBody.REFUSAL_WIDTH);
        Bytes.setU64(frame.bytes, body + BusBody.REFUSAL_WIDTH - Long.BYTES, 0);
        Bytes.set(frame.bytes, body, WireField.REFUSAL_EPOCH, header.layout, epoch);
        Bytes.set(frame.bytes, body, WireField.REFUSAL_REASON, header.layout, reason);
        return frame.finish(Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER);
    }

    /**
     * Writes a FAIL.
     *
     * @param out the buffer to write to
     * @param header the sender
     * @param failed the id of the node that failed, 40 bytes
     * @return the length of the frame in bytes
     */
    public int fail(ByteBuf out, HeaderTemplate header, NodeId failed) {
        begin(out, header, BusMessageType.FAIL);
        int body = frame.append(BusLayout.NODE_ID_LENGTH);
        Bytes.setId(frame.bytes, body, failed);
        return frame.finish(Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER);
    }

    /**
     * Writes an UPDATE.
     *
     * @param out the buffer to write to
     * @param header the sender
     * @param configEpoch the config epoch of the owner, unsigned
     * @param owner the id of the owner, 40 bytes
     * @param slots the slots of the owner
     * @return the length of the frame in bytes
     */
    public int update(ByteBuf out, HeaderTemplate header, long configEpoch, NodeId owner, SlotSet slots) {
        begin(out, header, BusMessageType.UPDATE);
        BusLayout layout = header.layout;
        int body = frame.append(BusBody.UPDATE_WIDTH);
        Bytes.set(frame.bytes, body, WireField.UPDATE_EPOCH, layout, configEpoch);
        Bytes.setId(frame.bytes, body + WireField.UPDATE_NODE.offset(layout), owner);
        slots.copyBitmap(frame.bytes, body + WireField.UPDATE_SLOTS.offset(layout));
        return frame.finish(Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER);
    }

    /**
     * Writes a PUBLISH or PUBLISHSHARD, with a full or a light header.
     *
     * @param out the buffer to write to
     * @param header the sender; a light header for a light frame
     * @param type {@link BusMessageType#PUBLISH} or {@link BusMessageType#PUBLISHSHARD}
     * @param channel the channel: its readable bytes; its indices do not move
     * @param message the message: its readable bytes; its indices do not move
     * @return the length of the frame in bytes
     */
    public int publish(ByteBuf out, HeaderTemplate header, int type, ByteBuf channel, ByteBuf message) {
        expect(BusMessageType.isPublish(type), type, "PUBLISH or PUBLISHSHARD");
        begin(out, header, type);
        int body = frame.append(BusBody.PUBLISH_WIDTH);
        Bytes.set(frame.bytes, body, WireField.PUBLISH_CHANNEL_LENGTH, header.layout, channel.readableBytes());
        Bytes.set(frame.bytes, body, WireField.PUBLISH_MESSAGE_LENGTH, header.layout, message.readableBytes());
        return frame.finish(channel, message);
    }

    /**
     * Writes a MODULE, with a full or a light header.
     *
     * @param out the buffer to write to
     * @param header the sender; a light header for a light frame
     * @param moduleId the module, see {@link BusBody#moduleIdOf}; written as a little-endian machine writes it
     * @param moduleType the type that the module chose, 0..255
     * @param payload the payload: its readable bytes; its indices do not move
     * @return the length of the frame in bytes
     */
    public int module(ByteBuf out, HeaderTemplate header, long moduleId, int moduleType, ByteBuf payload) {
        begin(out, header, BusMessageType.MODULE);
        int body = frame.append(BusBody.MODULE_WIDTH);
        Bytes.set(frame.bytes, body, WireField.MODULE_ID, header.layout, Long.reverseBytes(moduleId));
        Bytes.set(frame.bytes, body, WireField.MODULE_LENGTH, header.layout, payload.readableBytes());
        Bytes.set(frame.bytes, body, WireField.MODULE_TYPE, header.layout, moduleType);
        return frame.finish(payload, Unpooled.EMPTY_BUFFER);
    }

    /**
     * Writes a message of a type that the layout does not have.
     *
     * @param out the buffer to write to
     * @param header the sender, with a full header
     * @param type the type, 0..65535
     * @param body the body: its readable bytes; its indices do not move
     * @return the length of the frame in bytes
     */
    public int unknown(ByteBuf out, HeaderTemplate header, int type, ByteBuf body) {
        boolean unknown = header.layout != BusLayout.LIGHT && !header.layout.knows(type);
        expect(unknown, type, "one that the layout of the header does not have");
        frame.begin(out, header, type);
        return frame.finish(body, Unpooled.EMPTY_BUFFER);
    }

    private void begin(ByteBuf out, HeaderTemplate header, int type) {
        expect(header.layout.knows(type), type, "one that the layout of the header has");
        frame.begin(out, header, type);
    }

    private static void expect(boolean fits, int type, String expected) {
        if (!fits) {
            throw new IllegalArgumentException("type: " + type + " (expected: " + expected + ")");
        }
    }
}
